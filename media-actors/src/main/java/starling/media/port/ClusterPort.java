package starling.media.port;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.signaling.Placement;
import starling.media.channel.BranchNews;
import starling.media.channel.NodeLife;
import starling.media.move.StandbyNodes;

/**
 * What the local half of a node asks of the clustered half. Any thread; never blocks; works, with a refusal as the
 * answer, also while the clustered half is down.
 */
public interface ClusterPort {

    /**
     * Finds the node that would serve a client that nobody has let in yet. Nothing is begun for a channel that is not in use.
     *
     * @param redirected whether another node sent the client here
     * @return as {@link #place}, to be cancelled likewise; without a session the client must be placed when it may enter
     */
    CompletionStage<Placement> find(ChannelId channel, boolean redirected);

    /**
     * Finds the node that serves a client of this channel.
     *
     * @param redirected whether another node sent the client here
     * @param gathered whether it goes where the channel's clients gather, even if any node may serve it
     * @param regions those that it may use; empty if all
     * @return completes normally, within 25 s; to be cancelled if the client leaves before
     */
    CompletionStage<Placement> place(ChannelId channel, boolean redirected, boolean gathered, List<String> regions);

    /**
     * Whether newcomers may be accepted at this very moment: time has passed since the placement, and a process that was
     * stopped meanwhile does not know how much.
     */
    boolean serves();

    /** Whether this process has lately been stopped for seconds, so that what it reads now may be older than its removal. */
    default boolean hasHung() {
        return false;
    }

    /** Why this node takes no connection of another one at this moment, for operators; empty: it does. */
    default Optional<String> refusesMoves() {
        return serves() ? Optional.empty() : Optional.of("it serves nobody at the moment");
    }

    /** False while the cluster has an older node, which would drop the attributes from the activity that it passes on. */
    default boolean carriesAttributes() {
        return true;
    }

    /** Whether an operator drains this node, or has blocked new connections in another way. */
    default boolean isDraining() {
        return false;
    }

    /** Whether the versions of all nodes know the channel request with this tag. Otherwise its operations fail. */
    default boolean allKnow(String requestTag) {
        return true;
    }

    /** Empty while this node is no member of a cluster. */
    default Optional<StandbyNodes> standbys() {
        return Optional.empty();
    }

    /** Whether the process of a removed member has ended for certain. Completes normally, within a few seconds. */
    default CompletionStage<Boolean> hasExited(NodeLife gone) {
        return CompletableFuture.completedStage(false);
    }

    /** By which the other nodes know this one. */
    default String nodeName() {
        return "";
    }

    /** For the channel's bookkeeping. Lost while the clustered half is down: it asks for summaries when it is back. */
    void tell(BranchNews news);

    /** A node is gone that had these members of a channel; should it be purged, somebody has to tell of their end. */
    default void lost(NodeLife gone, ChannelId channel, SessionId session, List<ConnectionId> connections) {}
}
