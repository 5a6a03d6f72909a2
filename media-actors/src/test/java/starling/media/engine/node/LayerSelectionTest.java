package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.PacketBuffer;
import starling.core.load.VideoShedding;
import starling.core.media.Codec;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.WantedEncodings;
import starling.core.rtcp.RtcpKind;
import starling.core.rtcp.RtcpReader;
import starling.core.rtp.RtpHeader;
import starling.core.rtp.Rtx;
import starling.media.engine.ReceivedVideo;
import starling.media.engine.layer.FrameStamp;
import starling.media.engine.layer.LayeredEncoder;
import starling.media.engine.layer.ModelDecoder;

/** A sender with spatial and temporal layers, and what a model of the decoder makes of the packets that each receiver gets. */
@Tag("slow")
class LayerSelectionTest extends MovingRoom {
    private static final int FRAME_MILLIS = 33;
    private static final int[] FRAME_RATES = {8, 15, 0};

    private Codec codec;
    private LayeredEncoder encoder;
    private SimulatedClient sender;
    private final Random random = new Random(58);
    /** The share of the sender's packets that arrive some frames late, as after a retransmission. */
    private double late;
    /** Whether the first two packets of the next key frame change places. */
    private boolean reordersKeyFrame;
    private int millis;
    private final List<byte[]> underWay = new ArrayList<>();

    private void send(Codec of, String mode) throws IOException {
        open(true);
        codec = of;
        encoder = new LayeredEncoder(of, Tracks.payloadType(of), mode);
        sender = a.node.join(false);
        sender.negotiate(List.of(Tracks.limitable(of)), List.of());
        habits.add(this::onMillisecond);
    }

    private SimulatedClient watch(SimulatedClient viewer, SendTrack track) {
        viewer.negotiate(List.of(), List.of(track));
        network.settle();
        return viewer;
    }

    /** Without RTX, so that a retransmission has to be the same packet. */
    private SimulatedClient watch(SimulatedClient viewer) {
        SendTrack track = Tracks.received(sender.id, codec, SimulatedClient.FIRST_SSRC);
        return watch(viewer,
                new SendTrack(track.source(), "1", codec, track.media(), RtpStream.NONE, true, track.extensionBits()));
    }

    private SimulatedClient weakViewer() {
        SimulatedClient viewer = watch(a.node.join(false),
                Tracks.numbered(sender.id, codec, SimulatedClient.FIRST_SSRC));
        new ThinLine(a.node, viewer, 320, 400);
        habits.add(() -> {
            if (millis % 100 == 0) {
                askForMissing(viewer);
            }
        });
        return viewer;
    }

    private void askForMissing(SimulatedClient viewer) {
        TreeSet<Integer> got = new TreeSet<>();
        video(viewer).forEach(packet -> got.add(RtpHeader.sequenceNumber(packet, 0)));
        if (!got.isEmpty()) {
            IntStream.range(Math.max(got.first(), got.last() - 100), got.last()).filter(number -> !got.contains(number))
                    .forEach(number -> nack(viewer, number));
        }
    }

    private void want(SimulatedClient viewer, int size, int maxFrameRate) {
        viewer.session().orders().want(new WantedEncodings(size, Map.of(), Map.of(), maxFrameRate, Map.of()),
                a.node.nowNanos());
    }

    private void play(int frames) {
        run(frames * FRAME_MILLIS);
    }

    private void onMillisecond() {
        if (millis++ % FRAME_MILLIS != 0) {
            return;
        }
        obeyFeedback();
        List<byte[]> due = new ArrayList<>();
        underWay.removeIf(packet -> (late == 0 || random.nextInt(3) == 0) && due.add(packet));
        int keyFrames = encoder.keyFrames;
        encoder.next().forEach(packet -> (random.nextDouble() < late ? underWay : due).add(packet));
        if (reordersKeyFrame && encoder.keyFrames > keyFrames) {
            Collections.swap(due, 0, 1);
        }
        due.forEach(sender::sendMedia);
    }

    private void obeyFeedback() {
        RtcpReader reader = new RtcpReader();
        for (byte[] packet : sender.media) {
            for (reader.reset(packet, 0, packet.length); reader.next();) {
                if (reader.kind() == RtcpKind.PLI) {
                    encoder.requestKeyFrame();
                } else if (reader.kind() == RtcpKind.REMB) {
                    encoder.kbps = (int) Math.min(570, reader.rembBitrateBps() / 1_000);
                }
            }
        }
        sender.media.clear();
    }

    private List<byte[]> video(SimulatedClient viewer) {
        return viewer.media.stream().map(this::unwrapped)
                .filter(packet -> RtpHeader.payloadType(packet, 0) == Tracks.payloadType(codec))
                .toList();
    }

    private byte[] unwrapped(byte[] packet) {
        if (RtpHeader.payloadType(packet, 0) != Tracks.RTX_PT) {
            return packet;
        }
        PacketBuffer buffer = new PacketBuffer();
        System.arraycopy(packet, 0, buffer.bytes, buffer.offset, packet.length);
        buffer.length = packet.length;
        Rtx.unwrap(buffer, Tracks.payloadType(codec), SimulatedClient.FIRST_SSRC);
        return Arrays.copyOfRange(buffer.bytes, buffer.offset, buffer.offset + buffer.length);
    }

    private ModelDecoder decoded(SimulatedClient viewer) {
        ModelDecoder decoder = new ModelDecoder(codec, video(viewer));
        assertEquals(List.of(), decoder.errors);
        return decoder;
    }

    private void shed(int percent) {
        VideoShedding shedding = new VideoShedding();
        a.node.loop().sessions().addVideoTo(shedding);
        shedding.apply(percent);
        play(8);
    }

    @Test
    void shouldDropLayersUnderOverloadWithoutAKeyFrame() throws IOException {
        send(Codec.VP9, "L3T3");
        SimulatedClient viewer = watch(a.node.join(false));
        want(viewer, 2, 0);
        play(60);
        int keyFrames = encoder.keyFrames;
        List<String> shown = new ArrayList<>();
        for (int step = 0; step < 4; step++) {
            shed(99);
            shown.add(next(viewer, 20));
        }
        assertEquals(List.of("20 of [1]", "20 of [0]", "10 of [0]", "5 of [0]"), shown);
        assertEquals(keyFrames, encoder.keyFrames);
        shed(99);
        assertEquals("0 of []", next(viewer, 20));

        for (int step = 0; step < 5; step++) {
            shed(101);
        }
        play(90);
        assertEquals("20 of [2]", next(viewer, 20));
    }

    /** Of the next frames: "frames shown, their spatial layers". */
    private String next(SimulatedClient viewer, int frames) {
        int from = encoder.frames();
        play(frames);
        List<FrameStamp> shown = decoded(viewer).shownFrom(from);
        return shown.size() + " of " + shown.stream().map(FrameStamp::spatial).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource({"VP8,L1T3,0", "VP8,L1T3,0.1", "VP9,L1T3,0.1", "H264,L1T3,0.1", "VP9,L3T3,0", "VP9,L3T3_KEY,0.1",
            "AV1,L2T3,0.1",
            "AV1,L3T3_KEY,0"})
    void shouldStayDecodableHoweverTheTargetChanges(Codec of, String mode, double lateShare) throws IOException {
        send(of, mode);
        encoder.kbps = 300;
        SimulatedClient viewer = watch(b.node.join(false));
        SimulatedClient other = watch(a.node.join(false));
        play(12);
        int keyFrames = encoder.keyFrames;

        late = lateShare;
        for (int i = 0; i < Integer.getInteger("layers.switches", 25); i++) {
            want(viewer, random.nextInt(3), FRAME_RATES[random.nextInt(3)]);
            play(1 + random.nextInt(10));
            List<byte[]> got = video(viewer);
            nack(viewer, RtpHeader.sequenceNumber(got.get(got.size() - 1), 0) - random.nextInt(10));
        }
        late = 0;
        play(1);

        ModelDecoder decoder = decoded(viewer);
        assertTrue(decoder.shown.size() < encoder.frames() * 0.8, "frames were dropped");
        assertEquals(encoder.frames(), decoded(other).shown.size());
        assertTrue(lateShare > 0 || decoder.missingPictureIds == 0);
        assertTrue(encoder.activeLayers > 1 || encoder.keyFrames == keyFrames, "temporal switches need no key frame");
        want(viewer, 2, 0);
        play(48);
        assertEquals("8 of [" + (encoder.activeLayers - 1) + "]", next(viewer, 8));
    }

    @ParameterizedTest
    @CsvSource({"VP9,L3T3", "AV1,L3T3_KEY"})
    void shouldGiveTheSizeAndFrameRateThatAreAskedFor(Codec of, String mode) throws IOException {
        send(of, mode);
        encoder.kbps = 200;
        SimulatedClient viewer = watch(b.node.join(false));
        play(48);
        int keyFrames = encoder.keyFrames;

        want(viewer, 1, 15);
        assertEquals("4 of [1]", next(viewer, 8));
        want(viewer, 0, 8);
        assertEquals("2 of [0]", next(viewer, 8));
        assertEquals(keyFrames, encoder.keyFrames, "none on the way down");
        ReceivedVideo video = viewer.session().videos().get(0);
        assertEquals("true 0 1 asked",
                video.simulcast() + " " + video.current() + " " + video.temporalLayers() + " " + video.reason().text());
        want(viewer, 2, 0);
        play(16);

        assertEquals("8 of [2]", next(viewer, 8));
        assertEquals(keyFrames + 1, encoder.keyFrames);
        assertEquals(List.of("2 > 1 by receiver", "1 > 0 by receiver", "0 > 2 by receiver"),
                viewer.switches);

        viewer.switches.clear();
        want(viewer, WantedEncodings.NONE, 0);
        want(viewer, 0, 0);
        play(40);
        assertEquals(List.of("2 > 0 by receiver"), viewer.switches);
    }

    @Test
    void shouldGiveOnlyTheSelectedLayerOfVp9BetweenKeyFrames() throws IOException {
        send(Codec.VP9, "L2T3_KEY");
        encoder.skipsTopLayer = true;
        SimulatedClient viewer = watch(a.node.join(false));
        play(16);

        assertEquals("14 of [1]", next(viewer, 16));
        want(viewer, 0, 0);
        play(16);
        assertEquals("16 of [0]", next(viewer, 16));
    }

    @Test
    void shouldDropTheLowerLayerOfVp9AgainAfterAReorderedKeyFrame() throws IOException {
        send(Codec.VP9, "L2T3_KEY");
        encoder.kbps = 1_500;
        SimulatedClient viewer = watch(a.node.join(false));
        play(20);

        reordersKeyFrame = true;
        encoder.requestKeyFrame();
        play(8);
        viewer.media.clear();
        play(8);

        assertEquals(Set.of(1),
                video(viewer).stream().map(packet -> FrameStamp.of(packet).spatial()).collect(Collectors.toSet()));
    }

    @Test
    void shouldGiveAllLayersToAReceiverWithoutTwccThatLosesNothing() throws IOException {
        send(Codec.VP8, "L1T3");
        encoder.kbps = 2_500;
        watch(a.node.join(false));
        SimulatedClient viewer = watch(a.node.join(false));
        play(100);

        assertEquals("8 of [0]", next(viewer, 8));
    }

    @Test
    void shouldNotLetASenderFloodItsReceiversWithChangesOfItsLayers() throws IOException {
        send(Codec.VP9, "L1T3");
        habits.clear();
        SimulatedClient viewer = watch(a.node.join(false));

        for (int i = 0; i < 1_000; i++) {
            byte[] packet = new byte[60];
            RtpHeader.writeFixed(packet, 0, Tracks.payloadType(codec), true, i, 90_000L * i, Tracks.SSRC);
            System.arraycopy(
                    new byte[]{(byte) (i == 0 ? 0xAC : 0xEC), (byte) 0x80, (byte) i, (byte) (i % 3 == 2 ? 4 : 0)}, 0,
                    packet, 12, 4);
            sender.sendMedia(packet);
            run(1);
        }

        assertTrue(viewer.switches.size() <= 6, viewer.switches.size() + " in a second");
    }

    @ParameterizedTest
    @CsvSource({"VP9,L2T3,0", "VP9,L2T3_KEY,1", "AV1,L2T3_KEY,0"})
    void shouldFollowASenderThatStopsItsTopLayer(Codec of, String mode, int keyFramesForIt) throws IOException {
        send(of, mode);
        encoder.kbps = 200;
        SimulatedClient viewer = watch(a.node.join(false));
        play(16);
        int keyFrames = encoder.keyFrames;

        encoder.activeLayers = 1;
        play(12 * keyFramesForIt);
        assertEquals("64 of [0]", next(viewer, 64));
        assertEquals("1 > 0 by sender", viewer.switches.get(viewer.switches.size() - 1));
        encoder.activeLayers = 2;
        encoder.requestKeyFrame();

        assertEquals("16 of [1]", next(viewer, 16));
        assertEquals(keyFrames + keyFramesForIt + 1, encoder.keyFrames);
    }

    @ParameterizedTest
    @CsvSource({"VP8,L1T3", "AV1,L2T3_KEY"})
    void shouldKeepAWeakViewerMovingWithoutKeyFrames(Codec of, String mode) throws IOException {
        send(of, mode);
        SimulatedClient good = watch(a.node.join(false));
        SimulatedClient weak = weakViewer();
        play(4);
        int keyFrames = encoder.keyFrames;

        play(450);

        List<FrameStamp> shown = new ModelDecoder(codec, video(weak)).shown;
        assertEquals(keyFrames, encoder.keyFrames);
        assertEquals(570, encoder.kbps);
        assertEquals(encoder.frames(), decoded(good).shown.size());
        assertEquals(Set.of(), SimulatedClient.upTo(440).stream().filter(frame -> shown.stream()
                .noneMatch(stamp -> stamp.frame() >= frame && stamp.frame() < frame + 8)).collect(Collectors.toSet()),
                "frozen at");
    }

    @Test
    void shouldReturnToTheFullFrameRateWhenTheSenderSlowsDownForItsOnlyViewer() throws IOException {
        send(Codec.VP8, "L1T3");
        SimulatedClient weak = weakViewer();

        play(450);

        assertTrue(encoder.kbps < 350, encoder.kbps + " kbit/s");
        int shown = new ModelDecoder(codec, video(weak)).shownFrom(300).size();
        assertTrue(shown > 120, shown + " of 150 frames");
    }

    @ParameterizedTest
    @CsvSource({"VP8,L1T3,8,1", "VP8,L1T3,0,0", "VP9,L2T3,0,0", "VP9,L2T3_KEY,0,1", "AV1,L1T3,15,1"})
    void shouldGoOnAfterAMigration(Codec of, String mode, int maxFrameRate, int keyFramesForIt) throws IOException {
        send(of, mode);
        encoder.kbps = 200;
        watch(c.node.join(false)); // a node that begins to fetch a track asks for a key frame in any case
        Traveller traveller = traveller(b);
        SimulatedClient viewer = watch(traveller.client);
        want(viewer, 2, 8);
        play(24);
        want(viewer, 2, maxFrameRate);
        play(24);
        int keyFrames = encoder.keyFrames;

        Move move = new Move(traveller, c);
        play(3);
        move.freeze();
        play(2);
        move.resume().leave().tell();
        play(32);

        assertEquals((maxFrameRate == 0 ? 16 : maxFrameRate == 8 ? 4 : 8) + " of [" + (encoder.activeLayers - 1) + "]",
                next(viewer, 16));
        assertEquals(keyFrames + keyFramesForIt, encoder.keyFrames);
        assertEquals(0, decoded(viewer).missingPictureIds);
    }
}
