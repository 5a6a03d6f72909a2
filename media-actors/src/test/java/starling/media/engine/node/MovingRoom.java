package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import starling.core.ice.IceCredentials;
import starling.core.id.ConnectionId;
import starling.core.media.Codec;
import starling.core.rtcp.RtcpWriter;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaState;
import starling.media.engine.node.NumberedCamera.Seen;

/** For tests of clients that move: three nodes, and the steps that their actors would take. */
@Timeout(60)
abstract class MovingRoom {
    final SimulatedRelayNetwork network = new SimulatedRelayNetwork();
    MovingNode a;
    MovingNode b;
    MovingNode c;
    /** What clients do each millisecond. */
    final List<Runnable> habits = new ArrayList<>();
    private final List<Traveller> travellers = new ArrayList<>();

    /** @param twoLoops whether a node's clients are on another loop than its relay port */
    final void open(boolean twoLoops) throws IOException {
        open(twoLoops, "", "");
    }

    /** With one region for the first node, and one for the others. */
    final void open(boolean twoLoops, String firstRegion, String secondRegion) throws IOException {
        network.region = firstRegion;
        a = new MovingNode(network, 100, twoLoops);
        network.region = secondRegion;
        b = new MovingNode(network, 200, twoLoops);
        c = new MovingNode(network, 300, twoLoops);
        network.introduce();
    }

    @AfterEach
    void close() throws IOException {
        network.close();
        travellers.forEach(traveller -> assertEquals(List.of(), traveller.usedTwice(), "numbers that were used twice"));
        for (MovingNode each : List.of(a, b, c)) {
            assertEquals(0, each.node.counters().get(LoopCounter.HANDLER_FAILED));
        }
    }

    final Traveller traveller(MovingNode at) {
        Traveller traveller = at.join();
        travellers.add(traveller);
        habits.add(traveller::onTime);
        return traveller;
    }

    final NumberedCamera camera(SimulatedClient client) {
        NumberedCamera camera = new NumberedCamera(client);
        habits.add(camera::onTime);
        return camera;
    }

    final SimulatedClient viewer(MovingNode at, SimulatedClient of) {
        return at.node.join(false).receives(of, Codec.VP8);
    }

    final void run(int millis) {
        for (int i = 0; i < millis; i++) {
            habits.forEach(Runnable::run);
            network.run(1);
        }
    }

    final <T> T await(CompletionStage<T> answer) {
        CompletableFuture<T> future = answer.toCompletableFuture();
        network.settle();
        for (int i = 0; i < 3_000 && !future.isDone(); i++) {
            run(1);
        }
        assertTrue(future.isDone(), "no answer within 3 s");
        return future.join();
    }

    /** All steps, with time for a few pictures in between. */
    final void move(Traveller who, MovingNode to) {
        new Move(who, to).freeze().pass(70).resume().pass(30).leave().pass(50).tell();
    }

    /** The receiver has every picture once, under numbers without a gap, in a time that goes on. */
    final void assertWhole(NumberedCamera camera, SimulatedClient receiver) {
        List<Seen> seen = NumberedCamera.seen(receiver);
        List<Integer> pictures = seen.stream().map(Seen::picture).toList();
        assertEquals(List.of(),
                SimulatedClient.upTo(camera.pictures).stream().filter(picture -> !pictures.contains(picture)).toList(),
                "missing");
        assertEquals(SimulatedClient.upTo(camera.pictures), pictures);
        assertEquals(SimulatedClient.upTo(camera.pictures), receiver.numbers());
        for (int i = 1; i < seen.size(); i++) {
            assertTrue((int) (seen.get(i).timestamp() - seen.get(i - 1).timestamp()) > 0, "time of picture " + i);
        }
    }

    /** The receiver asks for one packet. */
    static void nack(SimulatedClient receiver, int sequence) {
        byte[] nack = new byte[16];
        RtcpWriter.nack(nack, 0, nack.length, 1, SimulatedClient.FIRST_SSRC, new long[]{sequence}, 0, 1);
        receiver.sendMedia(nack);
    }

    /** Begins with the steps up to the moment at which the next node has reached the client. */
    final class Move {
        MediaState state;
        private final Traveller who;
        private final ConnectionId id;
        private final MovingNode from;
        private final MovingNode to;

        Move(Traveller who, MovingNode to) {
            this.who = who;
            this.id = who.client.id;
            this.from = who.at;
            this.to = to;
            ExpectedMedia expected = await(from.moves.announce(id)).orElseThrow();
            IceCredentials server = to.expect(who.client, expected).ice();
            await(to.moves.reach(id, who.client.follow(to.node, server, to.newAddress())));
        }

        Move pass(int millis) {
            run(millis);
            return this;
        }

        Move freeze() {
            state = await(from.moves.freeze(id));
            return this;
        }

        Move resume() {
            to.moves.resume(id, state);
            who.at = to;
            network.settle();
            return this;
        }

        Move leave() {
            from.moves.leave(id, to.key);
            network.settle();
            return this;
        }

        /** The channel tells every node. */
        Move tell() {
            List.of(a, b, c).forEach(node -> node.locate(who.client, to));
            network.settle();
            return this;
        }

        Move cancel() {
            to.node.loop().sessions().leave(to.session(who.client), 0);
            from.moves.thaw(id);
            network.settle();
            return this;
        }
    }
}
