package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.MediaKind;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaState;
import starling.media.engine.node.NumberedCamera.Seen;

/** What a client gets while it moves to another node. */
class MovedReceiverTest extends MovingRoom {
    private Traveller receiver;
    private NumberedCamera camera;

    /** A receiver on the first node has had a second of pictures. */
    private void watch(MovingNode sender) {
        watch(sender, id -> Tracks.received(id, Codec.VP8, SimulatedClient.FIRST_SSRC));
    }

    private void watch(MovingNode sender, Function<ConnectionId, SendTrack> track) {
        receiver = traveller(a);
        camera = camera(sender.node.join(false));
        receiver.client.negotiate(List.of(), List.of(track.apply(camera.client.id)));
        network.settle();
        run(1_000);
    }

    private Seen latest() {
        List<Seen> seen = NumberedCamera.seen(receiver.client);
        return seen.get(seen.size() - 1);
    }

    @ParameterizedTest
    @CsvSource({"0,false", "1,false", "2,false", "0,true", "1,true", "2,true"})
    void shouldGetEveryPictureWithoutAKeyFrameWhereverItsSenderIs(int sender, boolean twoLoops) throws IOException {
        open(twoLoops);
        watch(List.of(a, b, c).get(sender));

        move(receiver, b);
        run(1_500);
        move(receiver, a);
        run(500);

        assertWhole(camera, receiver.client);
        assertEquals(0, b.fetchedFrom(a) + b.fetchedFrom(c));
    }

    @Test
    void shouldGoOnWithAKeyFrameIfTheNextNodeHasNothingOfThePicture() throws IOException {
        open(false);
        watch(a);
        network.lose(datagram -> true);
        Move move = new Move(receiver, b).freeze().pass(100).resume().leave();
        Seen last = latest();
        receiver.client.media.clear();
        network.lose(datagram -> false);
        move.pass(1_000);
        assertEquals(List.of(), NumberedCamera.seen(receiver.client));

        camera.answers = true;
        run(1_500);

        Seen first = NumberedCamera.seen(receiver.client).get(0);
        assertTrue(first.keyFrame());
        assertEquals(last.sequence() + 1, first.sequence());
        assertTrue(first.timestamp() > last.timestamp());
        assertEquals(camera.pictures - 1, latest().picture());
    }

    @Test
    void shouldGoOnWithAKeyFrameIfTheSenderBeginsAnewMeanwhile() throws IOException {
        open(false);
        watch(a);
        Move move = new Move(receiver, b).freeze();
        Seen last = latest();
        receiver.client.media.clear();
        camera.restart(20);
        camera.answers = true;

        move.pass(1_500).resume().leave().pass(1_000);

        Seen first = NumberedCamera.seen(receiver.client).get(0);
        assertTrue(first.keyFrame());
        assertEquals(last.sequence() + 1, first.sequence());
        assertEquals(camera.pictures - 1, latest().picture());
    }

    @Test
    void shouldSeeTheNextStrokeOfAPictureThatStoodStill() throws IOException {
        open(false);
        watch(a);
        camera.moves = false;
        run(5_000);

        move(receiver, b);
        run(1_000);
        camera.moves = true;
        run(100);

        List<Seen> seen = NumberedCamera.seen(receiver.client);
        List<Seen> since = seen.subList(seen.size() - camera.pictures, seen.size());
        assertEquals(SimulatedClient.upTo(camera.pictures), since.stream().map(Seen::picture).toList());
        assertEquals(SimulatedClient.upTo(seen.size()), receiver.client.numbers());
    }

    @Test
    void shouldRepeatWhatTheNodeBeforeHasSentUnderNewRtxNumbers() throws IOException {
        open(false);
        watch(b);
        Seen lost = latest();
        nack(receiver.client, lost.sequence() - 1);
        run(1);

        move(receiver, b);
        nack(receiver.client, lost.sequence());
        run(1);

        assertEquals(List.of(lost.picture() - 1, lost.picture()), NumberedCamera.repeated(receiver.client));
    }

    /** The next node got the sender's past in a hurry, so its copies have other timestamps: other bytes under an index that is used. */
    @Test
    void shouldNotRepeatWithoutRtxWhatTheNodeBeforeHasSent() throws IOException {
        open(false);
        watch(a, id -> new SendTrack(new TrackKey(id, MediaKind.VIDEO), "1", Codec.VP8,
                new RtpStream(Tracks.VIDEO_PT, SimulatedClient.FIRST_SSRC), RtpStream.NONE, true, 0));
        a.node.loop().sources().subscribe(SourceKey.of(new TrackKey(camera.client.id, MediaKind.VIDEO))).keepPictures();
        Seen lost = latest();

        new Move(receiver, b).freeze().resume().leave().pass(500);
        assertWhole(camera, receiver.client);
        nack(receiver.client, lost.sequence());
        run(1);

        assertEquals(List.of(), receiver.usedTwice());
    }

    @Test
    void shouldGoOnWithTheEstimateAndTransportWideNumbersThoughTheNextNodeIsBehind() throws IOException {
        open(false);
        receiver = traveller(a);
        new ThinLine(a.node, receiver.client, 5_000, 300);
        camera = camera(a.node.join(false));
        receiver.client.negotiate(List.of(),
                List.of(Tracks.numbered(camera.client.id, Codec.VP8, SimulatedClient.FIRST_SSRC)));
        run(3_000);
        Move move = new Move(receiver, b);
        List<byte[]> late = new ArrayList<>();
        network.lose(late::add);
        move.pass(100).freeze().resume().leave();
        network.lose(datagram -> false);
        late.forEach(datagram -> network.deliver(b.node, datagram));
        run(1_100);

        List<Long> numbers = receiver.client.media.stream()
                .filter(packet -> RtpHeader.payloadType(packet, 0) >= Tracks.VIDEO_PT)
                .map(packet -> RtpExtensions.unsigned(packet, 0, HeaderExtension.TRANSPORT_CC.id())).toList();
        assertEquals(LongStream.range(0, numbers.size()).boxed().toList(), numbers);
        assertTrue(numbers.size() > camera.pictures - 2);
        assertTrue(await(b.moves.freeze(receiver.client.id)).tracks().line().orElseThrow().estimate()
                .targetBps() > 300_000);
    }

    @Test
    void shouldKeepToAThinLineWithWhatItHasMissed() throws IOException {
        open(false);
        receiver = traveller(a);
        new ThinLine(a.node, receiver.client, 300, 300);
        camera = camera(b.node.join(false));
        camera.answers = true;
        receiver.client.negotiate(List.of(),
                List.of(Tracks.numbered(camera.client.id, Codec.VP8, SimulatedClient.FIRST_SSRC)));
        run(10_000);
        Move move = new Move(receiver, b);
        for (int i = 0; i < 5_000 && (move.freeze().state.tracks().outgoing().get(0).encoding() < 0); i += 50) {
            a.moves.thaw(receiver.client.id); // it has left out pictures, and waits for a key frame
            run(50);
        }
        MediaState.Line before = move.state.tracks().line().orElseThrow();
        assertTrue(before.thin());

        move.pass(400).resume();

        long atOnce = b.node.counters().get(LoopCounter.SENT_SRTP);
        assertTrue(atOnce >= 1 && atOnce <= 3, "sent at once: " + atOnce);
        MediaState.Line after = await(b.moves.freeze(receiver.client.id)).tracks().line().orElseThrow();
        assertTrue(after.thin());
        assertEquals(before.estimate().targetBps(), after.estimate().targetBps(), 1_000);
    }
}
