package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.ice.IceCredentials;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.SentEncodings;
import starling.core.rtcp.RtcpHeader;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaState;
import starling.media.engine.MediaStats;
import starling.media.engine.session.MediaSession;

/** A session between two nodes: who may speak to its client when, and what is left when it stays. */
class MovedSessionTest extends MovingRoom {
    private Traveller moving;
    private SimulatedClient client;
    private NumberedCamera camera;

    @BeforeEach
    void open() throws IOException {
        open(false);
        moving = traveller(a);
        client = moving.client;
        camera = camera(a.node.join(false));
        client.negotiate(List.of(Tracks.sent(Codec.OPUS)),
                List.of(Tracks.received(camera.client.id, Codec.VP8, SimulatedClient.FIRST_SSRC)));
        client.sendMedia(Tracks.opus(1));
        run(2_000);
    }

    private void say(MovingNode node, String text) {
        node.session(client).send(0, true, text.getBytes(StandardCharsets.UTF_8), node.node.nowNanos());
        run(1);
    }

    @Test
    void shouldKeepTheClientWithItsNodeUntilTheNextOneGoesOn() {
        Move move = new Move(moving, b).pass(1_000).freeze().pass(500);
        assertSame(a.node, client.node());

        move.resume();

        assertSame(b.node, client.node());
    }

    /** Firefox would fail its pending check to the next node if the connection closed before the response. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCloseATcpConnectionLateOnlyAfterAMigration(boolean migrates) throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open()
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel far = SocketChannel.open(server.getLocalAddress());
                SocketChannel near = server.accept()) {
            near.configureBlocking(false);
            a.node.loop().welcome(near, near, (InetSocketAddress) far.getLocalAddress(),
                    FramedWire.framed(client.check(false)));
            run(5_000);

            if (migrates) {
                move(moving, b);
                long dropped = a.node.counters().get(LoopCounter.UNKNOWN_FLOW);
                far.write(ByteBuffer.wrap(FramedWire.framed(Tracks.opus(2))));
                SocketCalls.await("late media is dropped", () -> {
                    a.node.turn();
                    return a.node.counters().get(LoopCounter.UNKNOWN_FLOW) > dropped;
                });
            } else {
                a.node.loop().sessions().close(a.session(client), MediaCloseReason.CLOSED);
            }

            assertEquals(migrates, near.isOpen());
            run(9_000);
            assertEquals(migrates, near.isOpen());
            run(1_500);
            assertFalse(near.isOpen());
        }
    }

    @Test
    void shouldTakeTheNextAttemptOnceTheLoopHasClosedTheSessionOfTheLast() {
        ExpectedMedia expected = await(a.moves.announce(client.id)).orElseThrow();
        b.expect(client, expected);
        b.node.loop().commands().offer(() -> b.node.loop().sessions().leave(b.session(client), 0));

        CompletionStage<?> vacated = b.moves.vacated(client.id);
        assertFalse(vacated.toCompletableFuture().isDone());
        await(vacated);
        new Move(moving, b).freeze().resume();

        assertSame(b.node, client.node());
    }

    @Test
    void shouldSendNothingProtectedOnceItIsFrozenNotEvenItsEnd() {
        Move move = new Move(moving, b).freeze();
        int before = moving.datagrams;

        say(a, "late");
        moving.say("unheard");
        nack(client, NumberedCamera.seen(client).get(90).sequence());
        client.sendMedia(Tracks.opus(5));
        client.restart(a.newAddress()); // another path comes to work
        move.pass(3_000);
        a.node.loop().sessions().leave(a.session(client), 0);
        run(10);

        assertEquals("CLOSED", client.closed());
        assertEquals(before, moving.datagrams);
        assertEquals(List.of("opened"), client.channelEvents);
    }

    @Test
    void shouldGoOnWithRecordsAndReportsOnTheNextNode() {
        say(a, "one");
        move(moving, b);
        client.media.clear();

        say(b, "two");
        moving.say("three");
        client.sendMedia(Tracks.opus(2));
        run(1_500);

        assertEquals(List.of("one", "two"), moving.heard);
        assertEquals(List.of("opened", "0 three"), client.channelEvents);
        assertTrue(client.media.stream().anyMatch(packet -> (packet[1] & 0xFF) == RtcpHeader.RECEIVER_REPORT));
    }

    @Test
    void shouldRefuseWhatTheNodeBeforeHasReceived() {
        byte[] packet = client.sealed(Tracks.opus(2));
        client.send(packet.clone());
        run(1);
        move(moving, b);

        client.send(packet);
        run(1);

        assertEquals(1, b.node.counters().get(LoopCounter.SRTP_REPLAYED));
    }

    @Test
    void shouldAddUpWhatAllItsNodesHaveCounted() {
        new Move(moving, b).freeze().resume().leave().pass(1_500);
        client.sendMedia(Tracks.opus(2));
        run(1);
        new Move(moving, c).freeze().resume().leave().pass(500);
        client.sendMedia(Tracks.opus(3));
        run(1);

        MediaStats stats = c.session(client).stats();
        assertEquals(camera.pictures, stats.value(ConnectionCounter.SENT_PACKETS));
        assertEquals(3, stats.value(ConnectionCounter.RECEIVED_PACKETS));
    }

    @Test
    void shouldGoOnWhereItIsWhenItThawsAndLeaveNothingOnTheOtherNode() {
        Move move = new Move(moving, b).freeze().pass(100);
        assertEquals(1, b.fetchedFrom(a));
        say(a, "waited");

        move.cancel();
        client.media.clear();
        run(100);

        assertEquals(5, NumberedCamera.seen(client).size());
        assertEquals(List.of("waited"), moving.heard);
        assertEquals(0, b.fetchedFrom(a));
        move(moving, c);
        assertSame(c.node, client.node());
    }

    /** By that it sees what it misses, also if nothing follows. */
    @Test
    void shouldRepeatTheLatestPictureWhenItThaws() {
        Move move = new Move(moving, b).freeze().pass(100);
        camera.moves = false;

        move.cancel().pass(1);

        assertEquals(List.of(camera.pictures - 1), NumberedCamera.repeated(client));
    }

    @Test
    void shouldNotMoveWhileItsPathIsNew() {
        new Move(moving, b).freeze().resume().leave();
        assertEquals(Optional.empty(), await(b.moves.announce(client.id)));
        run(1_000);
        assertTrue(await(b.moves.announce(client.id)).isPresent());
    }

    @Test
    void shouldMoveInTheEndIfItNeverTakesUpNewCredentials() {
        Random random = new Random(1);
        a.session(client).restart(IceCredentials.random(random), IceCredentials.random(random));
        run(4_000);
        assertEquals(Optional.empty(), await(a.moves.announce(client.id)));
        run(1_000);
        assertTrue(await(a.moves.announce(client.id)).isPresent());
    }

    @Test
    void shouldNotMindThatAMoveIsCalledOffThatCouldNotBegin() {
        MediaSession plain = camera.client.session();

        assertEquals(Optional.empty(), plain.move().announce(a.node.nowNanos()));
        plain.move().thaw(a.node.nowNanos());
    }

    @Test
    void shouldEndWhatCannotGoOnWithItsState() {
        Move move = new Move(moving, b).freeze();
        MediaState state = move.state;
        MediaState.Incoming withoutEncodings = new MediaState.Incoming(MediaKind.AUDIO, List.of(), SentEncodings.SINGLE,
                Optional.empty());
        move.state = new MediaState(state.dtls(), state.srtp(), state.dataChannels(), state.orders(),
                new MediaState.Tracks(List.of(withoutEncodings), List.of(), Optional.empty()), state.counted());

        move.resume();

        assertEquals("DTLS_FAILED", client.closed());
        assertEquals(0, b.fetchedFrom(a));
    }
}
