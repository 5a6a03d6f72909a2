package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.core.datachannel.DataChannels;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.RemoteTransport;
import starling.core.media.TransportKind;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.MediaCheckpoint;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaMoves;
import starling.media.engine.MediaState;
import starling.media.engine.MediaStats;
import starling.media.move.RecordedMoves;

/** What a {@link ScriptedMediaNode} does when connections move: writes it down there, and answers at once unless the test has it wait. */
final class ScriptedMoves implements MediaMoves {
    private static final ExpectedMedia EXPECTED = new ExpectedMedia(
            new RemoteTransport("ufrag", "password", "sha-256", "AB", 5000, DataChannels.MAX_MESSAGE_BYTES), List.of(),
            Optional.empty(), List.of(), 0, 0);
    private static final MediaState STATE = RecordedMoves.handover().media();

    CompletableFuture<Optional<ExpectedMedia>> announced = CompletableFuture.completedFuture(Optional.of(EXPECTED));
    CompletableFuture<Boolean> vacated = CompletableFuture.completedFuture(true);
    CompletableFuture<TransportKind> reached = CompletableFuture.completedFuture(TransportKind.DIRECT_UDP);
    CompletableFuture<MediaState> frozen = CompletableFuture.completedFuture(STATE);
    /** Whether it was frozen, and not thawed since. */
    boolean silent;
    /** The client's network in use; on a standby, the one on which it answers. */
    int network = 1;
    MediaState checkpointed = STATE;
    /** Whether SRTP indices were left to a standby, and not released since. */
    boolean indicesLimited;
    private final ScriptedMediaNode node;
    private final String name;

    /** @param name of the node, which its ICE credentials have, too */
    ScriptedMoves(ScriptedMediaNode node, String name) {
        this.node = node;
        this.name = name;
        node.moves = Optional.of(this);
    }

    @Override
    public CompletionStage<Optional<ExpectedMedia>> announce(ConnectionId connection) {
        return announced;
    }

    @Override
    public CompletionStage<?> vacated(ConnectionId connection) {
        return vacated;
    }

    @Override
    public LocalTransport expect(ConnectionId connection, ChannelId channel, ExpectedMedia expected,
            MediaEvents events) {
        if (node.events(connection) != null) {
            throw new IllegalStateException("it has a media session here already");
        }
        silent = false;
        return node.open(connection, channel, events).named(new IceCredentials(name, "thePasswordOfTheNextNode"));
    }

    @Override
    public CompletionStage<TransportKind> reach(ConnectionId connection, IceCredentials client) {
        node.accept("reach " + client.ufrag());
        return reached;
    }

    @Override
    public CompletionStage<MediaState> freeze(ConnectionId connection) {
        silent = true;
        return frozen;
    }

    @Override
    public void thaw(ConnectionId connection) {
        silent = false;
    }

    @Override
    public void resume(ConnectionId connection, MediaState state) {
        assertArrayEquals(STATE.dtls().sending().key(), state.dtls().sending().key());
        node.accept("resume");
    }

    @Override
    public void leave(ConnectionId connection, int nodeKey) {
        MediaEvents events = node.events(connection);
        node.accept("leave " + nodeKey);
        node.forget(connection);
        if (events != null) {
            events.closed(MediaCloseReason.CLOSED, MediaStats.EMPTY);
        }
    }

    @Override
    public CompletionStage<MediaCheckpoint> checkpoint(ConnectionId connection, int generation) {
        indicesLimited |= generation > 0;
        return CompletableFuture.completedStage(new MediaCheckpoint(
                new ExpectedMedia(EXPECTED.remote(), List.of(), Optional.empty(), List.of(), 0, network),
                checkpointed));
    }

    @Override
    public LocalTransport standBy(ConnectionId connection, ChannelId channel, int turnPort, int network,
            IceCredentials server,
            IceCredentials client, MediaEvents events) {
        this.network = network;
        return expect(connection, channel, EXPECTED, events).named(server);
    }

    @Override
    public void takeOver(ConnectionId connection, MediaCheckpoint checkpoint, IceCredentials client, long ageNanos) {
        node.accept("take over");
    }

    @Override
    public void confirmCheckpoint(ConnectionId connection) {}

    @Override
    public void releaseIndices(ConnectionId connection) {
        indicesLimited = false;
    }

    @Override
    public void promote(ConnectionId connection, ExpectedMedia expected) {
        node.accept("promote");
    }

    @Override
    public void resumeEarly(ConnectionId connection) {
        node.accept("resume early");
    }

    @Override
    public void suspend(ConnectionId connection) {
        node.accept("suspend");
    }

    @Override
    public void dismiss(ConnectionId connection) {
        node.forget(connection);
    }
}
