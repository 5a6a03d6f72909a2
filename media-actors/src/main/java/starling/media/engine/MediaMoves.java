package starling.media.engine;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;

/**
 * How the media of a connection goes from one node to another, whose steps these are in their order. Any thread; never blocks. What is answered
 * later completes on the loop's thread, with a failure if the session is gone or its loop does not keep up.
 */
public interface MediaMoves {
    /** On its node: it may move soon. Empty: not now, as its path or its data channels are not at rest. */
    CompletionStage<Optional<ExpectedMedia>> announce(ConnectionId connection);

    /**
     * On the next node: completes when the loop has run the commands already queued for this connection, such as closing the session of an
     * earlier attempt. Completes at once if the loop's queue is full.
     */
    CompletionStage<?> vacated(ConnectionId connection);

    /**
     * On the next node: opens a session that sends nothing but checks, and answers none.
     *
     * @throws IllegalStateException if the connection has one here, or the loop does not keep up: nothing was opened
     */
    LocalTransport expect(ConnectionId connection, ChannelId channel, ExpectedMedia expected, MediaEvents events);

    /** There: completes when a path to the client works, and all that it is to get arrives here. */
    CompletionStage<TransportKind> reach(ConnectionId connection, IceCredentials client);

    /** On its node: the session sends nothing any more, and takes nothing by DTLS. What the client sends is still forwarded. */
    CompletionStage<MediaState> freeze(ConnectionId connection);

    /** It stays after all, frozen or only announced; only if no other node has used its state, or will. */
    void thaw(ConnectionId connection);

    /** On the next node: the session goes on from there, and the client is answered. It ends if it cannot. */
    void resume(ConnectionId connection, MediaState state);

    /** On the node that it has left: ends the frozen session without a word to the client; its tracks come from the node with this key. */
    void leave(ConnectionId connection, int nodeKey);

    /**
     * On its node: copies the session for its standby, and leaves SRTP indices to that, unless the generation is 0. {@link MediaEvents#checkpointDue}
     * follows when the copy is getting too old.
     */
    CompletionStage<MediaCheckpoint> checkpoint(ConnectionId connection, int generation);

    /** There: the standby holds the latest checkpoint, so the indices that earlier ones left to it are free. Without effect if the loop's queue is full. */
    void confirmCheckpoint(ConnectionId connection);

    /** There, likewise: no standby has used or will use any index. */
    void releaseIndices(ConnectionId connection);

    /**
     * On the standby: opens a session that only answers the client's ICE checks.
     *
     * @throws IllegalStateException as {@link #expect} does
     */
    LocalTransport standBy(ConnectionId connection, ChannelId channel, int turnPort, int network, IceCredentials server,
            IceCredentials client, MediaEvents events);

    /** There: turns the session into one that {@linkplain #expect expects} the client, on the path that it has. */
    void promote(ConnectionId connection, ExpectedMedia expected);

    /** There: nominates the path and continues the data channels. Media continues with the next {@link MediaNode#negotiate}; without one the session ends. */
    void takeOver(ConnectionId connection, MediaCheckpoint checkpoint, IceCredentials client, long ageNanos);

    /** After {@link #takeOver}: the checkpoint's tracks continue as soon as the client has left its former owner. */
    void resumeEarly(ConnectionId connection);

    /** Undoes {@link #resumeEarly}: nothing is forwarded from or to the client until the next {@link MediaNode#negotiate}. */
    void suspend(ConnectionId connection);

    /** There: ends the session, also if the loop's queue is full. It has no timeout of its own. */
    void dismiss(ConnectionId connection);
}
