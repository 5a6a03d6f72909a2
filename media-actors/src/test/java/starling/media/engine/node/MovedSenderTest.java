package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntBinaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.id.ChannelId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.SpeechOrder;
import starling.media.engine.node.NumberedCamera.Seen;

/** What others get of a client that moves to another node. */
@Tag("slow")
class MovedSenderTest extends MovingRoom {
    private Traveller sender;
    private NumberedCamera camera;
    /** One on each node. */
    private List<SimulatedClient> viewers;

    /** Everybody has had a second of pictures from the first node. */
    private void show(boolean twoLoops) throws IOException {
        open(twoLoops);
        show(a, b, c);
    }

    private void show(MovingNode... watching) {
        sender = traveller(a);
        camera = camera(sender.client);
        viewers = Stream.of(watching).map(node -> viewer(node, sender.client)).toList();
        network.settle();
        run(1_000);
        camera.asked = 0;
    }

    private void assertAllWhole() {
        viewers.forEach(viewer -> assertWhole(camera, viewer));
    }

    @Test
    void shouldBuildTheRelayTreeAnewAtEachNodeOfTheSender() throws IOException {
        open(true, "tokyo", "frankfurt");
        show(a, b, c);
        IntBinaryOperator delay = (from, to) -> from == a.key || to == a.key ? 100 : 1;

        for (MovingNode next : List.of(c, b, a)) {
            // Before the second migration the distant node misses a frame, which the old node will not repair any more.
            network.delay((from, to) -> next == b && to == a.key ? -1 : delay.applyAsInt(from, to));
            Move move = new Move(sender, next).pass(20);
            network.delay(delay);
            // The migration state takes as long over a link as media does.
            move.pass(40).freeze().pass(next == b ? 70 : 110).resume().pass(30).leave().pass(50).tell();
            run(1_500);
        }
        camera.moves = false;
        run(200);

        assertAllWhole();
        assertEquals(1, b.fetchedFrom(a) + c.fetchedFrom(a));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShowEveryPictureOnEveryNodeWithoutAKeyFrameThereAndBack(boolean twoLoops) throws IOException {
        show(twoLoops);

        for (MovingNode next : List.of(b, c, a)) {
            move(sender, next);
            run(1_500);
        }

        assertAllWhole();
        assertEquals(0, camera.asked);
        assertEquals(List.of(0L, 1L, 0L, 1L, 0L, 0L), List.of(a.fetchedFrom(b), b.fetchedFrom(a), b.fetchedFrom(c),
                c.fetchedFrom(a), c.fetchedFrom(b), a.fetchedFrom(c)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShowEveryPictureIfTheChannelIsQuickerThanTheLoops(boolean twoLoops) throws IOException {
        show(twoLoops);

        new Move(sender, b).freeze().pass(30).tell().pass(30).resume().pass(30).leave().pass(500);

        assertAllWhole();
    }

    /** The next node's word that it has taken over got lost, and the channel has heard of it first. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFetchItWhereItIsWhenItsFormerSessionJustEnds(boolean twoLoops) throws IOException {
        show(twoLoops);

        new Move(sender, b).freeze().resume().tell().pass(100);
        a.node.loop().sessions().leave(a.session(sender.client), 0);
        run(500);

        assertAllWhole();
    }

    @Test
    void shouldServeWhoIsHereWhateverTheChannelStillBelieves() throws IOException {
        show(true);
        new Move(sender, b).freeze().resume().leave();

        c.locate(sender.client, b);
        b.locate(sender.client, a);
        run(4_000);

        assertAllWhole();
    }

    @Test
    void shouldForgetWhereItIsOnceItHasEndedThoughNoChannelSaysSo() throws IOException {
        open(false);
        show();
        new Move(sender, b).freeze().resume().leave();
        assertTrue(a.node.relay().isRemote(sender.client.id));
        assertFalse(b.node.relay().isRemote(sender.client.id));

        b.node.loop().sessions().close(b.session(sender.client), MediaCloseReason.CLOSED);
        a.node.pass(TimeUnit.MINUTES.toNanos(1));
        run(1);

        assertFalse(a.node.relay().isRemote(sender.client.id));
        assertTrue(b.node.relay().isRemote(sender.client.id));
    }

    @Test
    void shouldAskItForWhatNoNodeHasGot() throws IOException {
        show(false);

        new Move(sender, b).freeze().leave().pass(100).resume().tell().pass(500);

        assertAllWhole();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShowEveryPictureIfItsReceiverMovesAtTheSameTime(boolean twoLoops) throws IOException {
        open(twoLoops);
        Traveller receiver = traveller(a);
        sender = traveller(a);
        camera = camera(sender.client);
        receiver.client.receives(sender.client, Codec.VP8);
        run(1_000);

        Move ofReceiver = new Move(receiver, c);
        Move ofSender = new Move(sender, b);
        ofReceiver.freeze().pass(30);
        ofSender.freeze().pass(30).resume().pass(30).leave();
        ofReceiver.resume().pass(30).leave();
        ofSender.tell().pass(500);

        assertWhole(camera, receiver.client);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShowTheLastStrokesToANodeThatHearsOfTheMoveLaterAndLosesThemOnce(boolean twoLoops) throws IOException {
        open(twoLoops);
        show(c);

        Move move = new Move(sender, b).freeze().resume().leave();
        network.lose(datagram -> true);
        run(100);
        camera.moves = false;
        network.lose(datagram -> RelayHeader.kind(datagram, 0) == RelayBody.MEDIA);
        move.tell();
        network.lose(datagram -> false);
        run(900);

        assertAllWhole();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShowAPictureThatStandsStillToWhoComesAfterTheMove(boolean twoLoops) throws IOException {
        open(twoLoops);
        show();
        run(1_000);
        camera.moves = false;
        run(5_000);

        new Move(sender, b).freeze().resume().leave().tell().pass(2_000);
        SimulatedClient late = viewer(c, sender.client);
        run(3_000);

        assertWhole(camera, late);
    }

    /** Such a sender's past is kept, and sent in a hurry to each node that comes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotSendThePastOfADeafSenderToWhoHasIt(boolean twoLoops) throws IOException {
        show(twoLoops);
        a.node.loop().sources().subscribe(SourceKey.of(new TrackKey(sender.client.id, MediaKind.VIDEO))).keepPictures();
        run(4_000);

        move(sender, b);
        run(100);

        assertAllWhole();
        assertEquals(camera.pictures, a.session(viewers.get(0)).stats().value(ConnectionCounter.SENT_PACKETS));
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 30_000, 60_000})
    void shouldGoOnWithAKeyFrameIfItBeginsAnewBeforeANodeHasHeardOfTheMove(int firstSequence) throws IOException {
        show(true);
        camera.answers = true;
        Move move = new Move(sender, b).freeze().resume();
        camera.restart(firstSequence);

        move.pass(1_500).leave().tell().pass(2_000);

        for (SimulatedClient viewer : viewers) {
            List<Seen> seen = NumberedCamera.seen(viewer);
            assertEquals(camera.pictures - 1, seen.get(seen.size() - 1).picture());
            assertEquals(SimulatedClient.upTo(seen.size()), viewer.numbers());
        }
    }

    @Test
    void shouldGoOnIfTheNextNodeHasMissedThatItBeganAnew() throws IOException {
        show(false);
        camera.answers = true;
        network.lose(datagram -> true);
        camera.restart(100);
        run(1_500);

        move(sender, b);
        run(1_000);

        List<Seen> seen = NumberedCamera.seen(viewers.get(1));
        assertEquals(camera.pictures - 1, seen.get(seen.size() - 1).picture());
    }

    /** With spotlight the first node has left out its silence, so the next one numbers its sound otherwise. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBeHeardOnEveryNodeUnderNumbersThatGoOn(boolean twoLoops) throws IOException {
        open(twoLoops);
        sender = traveller(a);
        sender.client.sends(Codec.OPUS);
        a.node.loop().sessions().speech().order(new ChannelId("room"),
                Optional.of(new SpeechOrder(3, List.of(), Set.of(), new SpeechLog())));
        viewers = Stream.of(a, b, c).map(node -> node.node.join(false).receives(sender.client, Codec.OPUS)).toList();
        int[] millis = {0};
        habits.add(() -> {
            if (millis[0]++ % 20 == 0) {
                boolean silent = millis[0] > 500 && millis[0] < 5_000;
                sender.client.sendMedia(Tracks.opus(millis[0] / 20, silent ? 127 : 20));
            }
        });
        run(6_000);

        move(sender, b);
        List<Integer> before = viewers.stream().map(viewer -> viewer.numbers().size()).toList();
        run(1_000);

        for (int i = 0; i < viewers.size(); i++) {
            assertTrue(before.get(i) < 250, "its silence was heard");
            assertEquals(SimulatedClient.upTo(before.get(i) + 50), viewers.get(i).numbers());
        }
    }

}
