package starling.cluster.channel;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import starling.cluster.journal.LostSessions;
import starling.cluster.membership.MembershipEvents;
import starling.cluster.membership.NodeRef;
import starling.core.id.ChannelId;
import starling.core.terms.ClientDefaults;
import starling.media.channel.NodeLife;
import starling.media.feature.ChannelFeature;
import starling.media.port.BranchPort;

/** What is on this node of the cluster's channels, in all lives of its clustered half. Thread safe. */
public final class ChannelsHere implements MembershipEvents {
    private final BranchPort branches;
    private final List<ChannelFeature> features;
    private final ClientDefaults settings;
    private final LostSessions lost = new LostSessions();
    private final Set<ChannelId> kept = ConcurrentHashMap.newKeySet();
    private volatile Runnable onJoined = () -> {};

    /** @param features run in the coordinators on this node, with these {@code settings} */
    public ChannelsHere(BranchPort branches, List<ChannelFeature> features, ClientDefaults settings) {
        this.branches = branches;
        this.features = features;
        this.settings = settings;
    }

    List<ChannelFeature> features() {
        return features;
    }

    ClientDefaults settings() {
        return settings;
    }

    /** The requests that these features answer, apart from those of the first release. */
    public Stream<ChannelFeature.RequestType> requestTypes() {
        return features.stream().flatMap(feature -> feature.requests().stream());
    }

    /** Their members on this node. */
    public BranchPort branches() {
        return branches;
    }

    /** What is known here of nodes that are gone. */
    public LostSessions lost() {
        return lost;
    }

    /** Whether the bookkeeping of this channel is on this node. */
    public boolean keeps(ChannelId channel) {
        return kept.contains(channel);
    }

    /** The bookkeeping of a channel begins, or ends, on this node. */
    void keeps(ChannelId channel, boolean begins) {
        if (begins) {
            kept.add(channel);
        } else {
            kept.remove(channel);
        }
    }

    /** Another life of the clustered half has begun: every branch tells its bookkeeping what it has. */
    @Override
    public void joined() {
        onJoined.run();
        branches.attachAll();
    }

    /** Replaces the task of the previous life of the clustered half. */
    public void whenJoined(Runnable task) {
        onJoined = task;
    }

    @Override
    public void gone(NodeRef node) {
        branches.nodeGone(new NodeLife(node.name(), node.incarnation()));
    }

    @Override
    public void drainChanged() {
        branches.drainChanged();
    }
}
