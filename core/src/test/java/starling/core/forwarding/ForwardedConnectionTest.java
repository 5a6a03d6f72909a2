package starling.core.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.forwarding.ForwardedSender.MILLI;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;

class ForwardedConnectionTest {
    private static final long KEY_FRAME_NANOS = 4_000 * MILLI;
    private static final int SOUND_MILLIS = 20;
    private static final int PICTURE_MILLIS = 40;

    private final PlainReceiver receiver = new PlainReceiver();
    private ForwardedConnection forwarded = connection(Codec.OPUS, Codec.VP8);
    private final ForwardedSender audio = new ForwardedSender(MediaKind.AUDIO, 65_500, 4_294_967_000L);
    private final ForwardedSender video = new ForwardedSender(MediaKind.VIDEO, 70_000, 1_000);
    /** When the sender was asked for key frames, milliseconds; it makes one with the next picture. */
    private final List<Long> asked = new ArrayList<>();
    private boolean keyFrameWanted;
    private boolean microphone = true;
    private boolean camera = true;
    private long millis;

    private ForwardedConnection connection(Codec... codecs) {
        return new ForwardedConnection(ConnectionId.random(new Random(1), 0), List.of(codecs), List.of(),
                KEY_FRAME_NANOS,
                new Random(1), receiver, 0);
    }

    private void clock(ForwardedSender of) {
        long nanos = millis * MILLI;
        forwarded.onClock(of.kind, ForwardedSender.ntp(nanos), of.rtp(nanos), nanos);
    }

    private void run(int duration) {
        for (long end = millis + duration; millis < end; millis++) {
            if (millis % 100 == 0 && forwarded.onTime(millis * MILLI)) {
                asked.add(millis);
                keyFrameWanted = true;
            }
            if (microphone && millis % SOUND_MILLIS == 0) {
                forwarded.onPacket(MediaKind.AUDIO, audio.packet(millis * MILLI, false, false));
            }
            if (camera && millis % PICTURE_MILLIS == 10) {
                forwarded.onPacket(MediaKind.VIDEO, video.packet(millis * MILLI, keyFrameWanted, false));
                forwarded.onPacket(MediaKind.VIDEO, video.packet(millis * MILLI, false, true));
                keyFrameWanted = false;
            }
        }
    }

    private byte[] first(MediaKind kind) {
        return receiver.rtp.get(kind).get(0);
    }

    @Test
    void shouldBeginSoundAndPictureTogetherEachBehindItsClock() {
        run(1);
        keyFrameWanted = false;
        run(500);
        clock(audio);
        clock(video);
        run(500);

        assertTrue(receiver.seen.toString().startsWith("kKRPPrp"), receiver.seen.toString());
        double apart = receiver.seconds(MediaKind.AUDIO, first(MediaKind.AUDIO))
                - receiver.seconds(MediaKind.VIDEO, first(MediaKind.VIDEO));
        assertEquals(0, apart, 0.02);
        assertEquals(0, first(MediaKind.VIDEO)[RtpHeader.FIXED_SIZE + 4], "a key frame");
    }

    @Test
    void shouldWaitUntilBothClocksAreKnown() {
        clock(video);
        run(2_500);
        assertEquals("", receiver.seen.toString().replaceAll("(?i)k", ""));

        clock(audio);
        run(150);

        assertEquals(List.of(0L, 2_500L), asked, "a key frame is asked for at once");
        assertFalse(receiver.rtp.get(MediaKind.AUDIO).isEmpty());
    }

    @Test
    void shouldSendSoundAloneWhileTheCameraIsOff() {
        camera = false;
        clock(audio);
        run(3_900);
        assertTrue(receiver.rtp.get(MediaKind.AUDIO).isEmpty());

        run(200);

        assertFalse(receiver.rtp.get(MediaKind.AUDIO).isEmpty());
    }

    @Test
    void shouldSendThePictureAloneWhileTheMicrophoneIsOff() {
        microphone = false;
        clock(video);
        run(8_100);

        assertFalse(receiver.rtp.get(MediaKind.VIDEO).isEmpty());
    }

    @Test
    void shouldHaveKeyFramesRegularly() {
        clock(audio);
        clock(video);
        run(2_000);
        keyFrameWanted = true; // for somebody else
        run(8_500);

        assertEquals(List.of(0L, 6_100L, 10_200L), asked);
    }

    @Test
    void shouldTellTheClockEverySecond() {
        clock(audio);
        clock(video);
        run(10_050);

        assertEquals(11, receiver.seen.chars().filter(c -> c == 'r').count());
        assertEquals(11, receiver.seen.chars().filter(c -> c == 'R').count());
    }

    @Test
    void shouldBeginWhenSomebodyListens() {
        clock(audio);
        clock(video);
        receiver.listens = false;
        run(60_000);
        assertEquals(List.of(0L), asked, "nobody needs key frames");

        receiver.listens = true;
        run(2_000);

        assertEquals(2, asked.size());
        String seen = receiver.seen.toString().replaceAll("(?i)k|^r+", "");
        assertTrue(seen.matches("(?i)R+PPr?p.*"), seen);
        assertEquals(receiver.seconds(MediaKind.VIDEO, first(MediaKind.VIDEO)),
                receiver.seconds(MediaKind.AUDIO, first(MediaKind.AUDIO)), 0.02);
    }

    @Test
    void shouldBeginAnewForAReceiverThatWasStartedAnew() {
        clock(audio);
        clock(video);
        run(1_000);
        receiver.listens = false;
        run(1_000);
        receiver.rtp.values().forEach(List::clear);
        receiver.listens = true;
        run(2_000);

        assertEquals(0, first(MediaKind.VIDEO)[RtpHeader.FIXED_SIZE + 4], "a key frame");
        assertEquals(receiver.seconds(MediaKind.VIDEO, first(MediaKind.VIDEO)),
                receiver.seconds(MediaKind.AUDIO, first(MediaKind.AUDIO)), 0.02);
    }

    @Test
    void shouldSayGoodbyeForBoth() {
        clock(audio);
        clock(video);
        run(1_000);
        receiver.seen.setLength(0);

        forwarded.end(millis * MILLI);

        assertEquals("rbRB", receiver.seen.toString());
    }

    /** Whatever the sender does, a receiver sees one stream of each kind, and a hole only where a packet was lost. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldLeaveHolesOnlyForRealLosses(long seed) {
        Random random = new Random(seed);
        run(1);
        clock(video);
        clock(audio);
        List<PacketBuffer> late = new ArrayList<>();
        int holes = 0;
        int latePadding = 0;
        boolean keyFrame = true;
        for (int i = 0; i < 20_000; i++) {
            millis += 3;
            if (random.nextInt(1_000) == 0) { // another encoding, or the sender begins anew
                holes += late.size() + 1; // half a picture is told from the next one by a hole
                late.clear();
                video.restart(65_536 + random.nextInt(65_536), random.nextInt());
                video.encoding = random.nextInt(3);
                if (random.nextBoolean()) {
                    clock(video);
                }
                keyFrame = true;
            }
            PacketBuffer p = random.nextInt(20) == 0
                    ? video.padding(millis * MILLI)
                    : video.packet(millis * MILLI, keyFrame, random.nextInt(3) == 0);
            keyFrame &= p.isEmpty();
            int fate = p.keyFrame ? 9 : random.nextInt(50);
            if (fate == 0) {
                holes++;
            } else if (fate == 1) {
                late.add(p);
                latePadding += p.isEmpty() ? 1 : 0;
            } else {
                forwarded.onPacket(MediaKind.VIDEO, p);
            }
            if (!late.isEmpty() && random.nextInt(10) == 0) {
                forwarded.onPacket(MediaKind.VIDEO, late.remove(0));
            }
        }

        assertOneStream(seed, holes + late.size(), latePadding);
    }

    private void assertOneStream(long seed, int mostHoles, int latePadding) {
        List<byte[]> packets = receiver.rtp.get(MediaKind.VIDEO);
        assertTrue(packets.size() > 15_000, "seed " + seed + ": " + packets.size());
        long ssrc = RtpHeader.ssrc(packets.get(0), 0);
        long lowest = RtpHeader.sequenceNumber(packets.get(0), 0);
        long highest = lowest;
        byte[][] byNumber = new byte[1 << 17][];
        for (byte[] packet : packets) {
            assertEquals(0x80, packet[0] & 0xFF, "seed " + seed + ": no extension, no padding");
            assertEquals(120, RtpHeader.payloadType(packet, 0));
            assertEquals(ssrc, RtpHeader.ssrc(packet, 0));
            int number = (int) (highest + (short) (RtpHeader.sequenceNumber(packet, 0) - highest));
            assertNull(byNumber[number], "seed " + seed + ": number " + number + " twice");
            byNumber[number] = packet;
            highest = Math.max(highest, number);
        }
        int holes = 0;
        int empty = 0;
        int name = 0;
        for (int number = (int) lowest; number <= highest; number++) {
            byte[] packet = byNumber[number];
            holes += packet == null ? 1 : 0;
            empty += packet != null && packet.length == RtpHeader.FIXED_SIZE ? 1 : 0;
            if (packet != null && packet.length > RtpHeader.FIXED_SIZE) {
                assertTrue(ForwardedSender.name(packet) > name, "seed " + seed + ": order");
                name = ForwardedSender.name(packet);
            }
        }
        assertTrue(holes <= mostHoles, "seed " + seed + ": " + holes + " holes (expected: <= " + mostHoles + ")");
        assertTrue(empty <= latePadding, "seed " + seed + ": " + empty + " without media");
    }

    @Test
    void shouldAllocateNothingPerPacket() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ForwardedConnection quiet = new ForwardedConnection(ConnectionId.random(new Random(1), 0),
                List.of(Codec.OPUS, Codec.VP8), List.of(), KEY_FRAME_NANOS, new Random(1),
                new ForwardedConnection.Output() {
                    @Override
                    public boolean sendRtp(MediaKind kind, byte[] packet, int length) {
                        return true;
                    }

                    @Override
                    public void sendRtcp(MediaKind kind, byte[] packet, int length) {}
                }, 0);
        quiet.onClock(MediaKind.AUDIO, 1L << 40, 1, 0);
        quiet.onClock(MediaKind.VIDEO, 1L << 40, 1, 0);
        PacketBuffer p = video.packet(0, true, true);
        quiet.onPacket(MediaKind.VIDEO, p);
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 5 && least > 0; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 50_000; i++) {
                p.sequence++;
                p.arrivalNanos += MILLI;
                quiet.onPacket(MediaKind.VIDEO, p);
                quiet.onTime(p.arrivalNanos);
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }

        assertEquals(0, least);
    }

    /** Has it flow, and go on on another node, which has heard its position 200 ms before the end. Returns how many packets came before. */
    private Map<MediaKind, Integer> move() {
        clock(audio);
        clock(video);
        run(1_000);
        List<TrackPosition> positions = forwarded.positions();
        run(200);
        millis += 300;
        forwarded = new ForwardedConnection(ConnectionId.random(new Random(1), 0), List.of(Codec.OPUS, Codec.VP8),
                positions,
                KEY_FRAME_NANOS, new Random(millis), receiver, millis * MILLI);
        return Map.of(MediaKind.AUDIO, receiver.rtp.get(MediaKind.AUDIO).size(), MediaKind.VIDEO,
                receiver.rtp.get(MediaKind.VIDEO).size());
    }

    private void assertGoesOn(MediaKind kind, int from) {
        byte[] last = receiver.rtp.get(kind).get(from - 1);
        byte[] next = receiver.rtp.get(kind).get(from);
        int numbers = (short) (RtpHeader.sequenceNumber(next, 0) - RtpHeader.sequenceNumber(last, 0));

        assertEquals(RtpHeader.ssrc(last, 0), RtpHeader.ssrc(next, 0));
        assertTrue(numbers > 0 && numbers < 3_000, "ahead by " + numbers);
        assertEquals(0.34, receiver.seconds(kind, next) - receiver.seconds(kind, last), 0.021,
                "the pause, and a frame or two");
    }

    @Test
    void shouldGoOnAtOnceAsTheSameSenderOnAnotherNode() {
        for (int i = 0; i < 70; i++) { // until the numbers have wrapped
            Map<MediaKind, Integer> before = move();
            run(100);

            before.forEach(this::assertGoesOn);
            assertEquals(0,
                    receiver.rtp.get(MediaKind.VIDEO).get(before.get(MediaKind.VIDEO))[RtpHeader.FIXED_SIZE + 4],
                    "a key frame");
        }
    }

    @Test
    void shouldGoOnInTimeWhereTheOtherNodeHasAnotherEncoding() {
        int before = move().get(MediaKind.VIDEO);
        video.restart(5, 90_000);
        video.encoding = 1;
        run(100);
        assertGoesOn(MediaKind.VIDEO, before);
        double told = receiver.seconds(MediaKind.VIDEO, receiver.rtp.get(MediaKind.VIDEO).get(before));

        clock(video);
        run(1_000);

        assertEquals(told, receiver.seconds(MediaKind.VIDEO, receiver.rtp.get(MediaKind.VIDEO).get(before)), 0.001,
                "the new reports agree");
    }
}
