package starling.media.members;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.rights.Transfer;
import starling.media.move.MovePort;
import starling.media.move.StandbyPort;
import starling.media.port.RecorderPort;
import starling.media.port.ResourceAnswer;
import starling.media.port.ResourceRequest;
import starling.media.streaming.AudioStreamingPort;

/** What operations may do with the members of this node's channels. Answers at once, from any thread. */
public interface MemberPort {

    /** Whether the channel is on this node, or about to be restored here. */
    boolean hasBranch(ChannelId channel);

    /** Somebody needs the channel. If its restore waits in the queue of takeovers, that starts now. */
    default void expediteRestore(ChannelId channel) {}

    /** As {@link #expediteRestore}, and waits a moment for it. Completes with false if the channel is not restored by then. */
    default CompletionStage<Boolean> restore(ChannelId channel) {
        return CompletableFuture.completedStage(true);
    }

    /** The channel of a connection here; empty if it is not here, or in no channel yet. */
    Optional<ChannelId> channelOf(ConnectionId connection);

    /** Completes at once, unless the connection is being handed to another node: then when it has gone or stayed, or after a few seconds. */
    CompletionStage<?> afterMove(ConnectionId connection);

    /** Members here that are selected, those on their way in included. */
    int count(MemberSelection selection);

    /**
     * Ends the selected connections here as {@code DISCONNECTED-API}.
     *
     * @param reason what the caller gave as {@code reason}, as JSON text; empty = nothing
     * @return how many
     */
    int disconnect(MemberSelection selection, String reason);

    /**
     * Sends a message to the selected members here.
     *
     * @param json the complete message, {@code type} included
     * @return how many
     */
    int push(MemberSelection selection, String json);

    /** Returns how many of the selected connections were told to go to another channel. */
    CompletionStage<Integer> transfer(MemberSelection selection, Transfer transfer);

    /**
     * Ends a session here at once, and all its connections as {@code DISCONNECTED-API}.
     *
     * @return false: the channel has no such session here
     */
    boolean endSession(ChannelId channel, SessionId session);

    /**
     * Established connections here, ordered by id.
     *
     * @param channel the only one; empty = all
     * @param after of a larger id than this
     */
    List<ListedConnection> connections(Optional<ChannelId> channel, Optional<ConnectionId> after, int limit);

    /**
     * The statistics of established connections here, ordered by id; the loops are asked, and go on meanwhile. Those that end
     * meanwhile are left out.
     *
     * @param channel the only one; empty = all
     * @param client the only one; empty = all
     * @param after of a larger id than this
     */
    CompletionStage<List<ConnectionStats>> statistics(Optional<ChannelId> channel, Optional<ClientId> client,
            Optional<ConnectionId> after, int limit);

    /**
     * What is wrong with the media of a channel's members here, those on their way in included. Takes up to three seconds, as clients are asked
     * how it is for them.
     *
     * @param secondsAgo how it was then; 0: now
     */
    CompletionStage<ExaminedChannel> examine(ChannelId channel, int secondsAgo);

    /** What flowed over the line of a connection here lately. */
    CompletionStage<ConnectionHistory> history(ConnectionId connection);

    /**
     * What the clients of established connections here have told of themselves last, ordered by id; the first two parameters are
     * as with {@link #connections}.
     *
     * @param maxBytes the most that the items of a page take, packed; one item fits in any case
     */
    RtcStatsPage rtcStats(Optional<ChannelId> channel, Optional<ConnectionId> after, long maxBytes);

    /** What notify events tell of the established connections of a channel here, ordered by id. */
    List<MemberMetadata> metadata(ChannelId channel, Optional<ConnectionId> after, int limit);

    /** Asks a feature of a channel here. Fails with a {@code TimeoutException} after a few seconds. */
    <R> CompletionStage<R> ask(ChannelId channel, LocalRequest<?, R> request);

    OrderPort orders();

    /** Empty without {@code cluster_standby}. */
    Optional<StandbyPort> standbys();

    /** Records the members here. */
    RecorderPort recorder();

    /** Has a receiver here get other encodings; answers within a few seconds. */
    CompletionStage<EncodingWish.Outcome> wish(PictureWish wish);

    /** Changes or tells what a receiver here takes; answers within a few seconds. */
    CompletionStage<ChoiceCall.Outcome> choose(ChoiceCall call);

    /** Asks a connection here for its client. */
    CompletionStage<ResourceAnswer> ask(ResourceRequest request);

    /** The sessions here, ordered by channel; the parameters are as with {@link #connections}. */
    List<ListedSession> sessions(Optional<ChannelId> channel, Optional<ChannelId> after, int limit);

    /** Shows what members here send and get. */
    CapturePort captures();

    /** Knows who of the members here wants the results of audio streaming. */
    AudioStreamingPort streams();

    /** Hands members here to other nodes, and takes theirs. */
    MovePort moves();

    /** See {@link StandbyPort#hasBacklog}; false without standbys. */
    default boolean hasTakeoverBacklog() {
        return standbys().filter(StandbyPort::hasBacklog).isPresent();
    }
}
