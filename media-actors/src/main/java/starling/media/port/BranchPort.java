package starling.media.port;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import starling.core.id.ChannelId;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;

/**
 * What the clustered half of a node may ask of the local half. Answers at once, from any thread; no reference to a local
 * actor passes through it.
 */
public interface BranchPort {

    /** The branch of a channel here, if there is one. */
    Optional<Branch> branch(ChannelId channel);

    /** All branches here. */
    List<Branch> branches();

    /**
     * Lets a branch send its summary.
     *
     * @return false if there is no such branch
     */
    boolean attach(ChannelId channel);

    /** Lets all branches send their summaries: the clustered half has begun another life. */
    void attachAll();

    /** For the branch of this channel, if it still is. */
    void tell(ChannelId channel, HubNews news);

    /** A node has left the cluster, or was removed from it: its members are gone from every channel. */
    void nodeGone(NodeLife node);

    /**
     * Whether this node has standbys in the channel that no local channel reports yet, although their owner was removed.
     *
     * @param memberships the incarnations of the members that the asking node knows; empty from an older release
     */
    default boolean awaitsRestore(ChannelId channel, Set<Long> memberships) {
        return false;
    }

    /** Somebody needs the channel. If its restore waits in the queue of takeovers, that starts now. */
    default void expediteRestore(ChannelId channel) {}

    /** Another node has started or stopped blocking new connections. */
    default void drainChanged() {}
}
