package starling.cluster.membership;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import starling.cluster.formation.ViewedMember;
import starling.cluster.node.NodeMembership;
import starling.cluster.node.NodePlaces;
import starling.cluster.node.ProtocolLevel;
import starling.cluster.placement.KeptTotal;
import starling.cluster.placement.NodeLoad;
import starling.cluster.placement.PendingPlacements;

/**
 * What one life of the clustered half knows about the cluster. The node actor writes; placement, API and health read,
 * from any thread.
 */
public final class ClusterView {
    /** Another node may learn of a removal this much later. */
    private static final Duration GOSSIP = Duration.ofSeconds(1);

    private final LocalNode local;
    private final NodeRef self;
    private final long epoch;
    private final LongSupplier nanoClock;
    private final PendingPlacements pending = new PendingPlacements();
    private final KeptTotal total = new KeptTotal();
    private volatile Optional<Supplier<List<String>>> registered = Optional.empty();
    private volatile NodeTable table = NodeTable.EMPTY;
    private volatile Instant memberSince = Instant.EPOCH;
    private volatile long removedAtNanos;
    private volatile boolean removedAny;
    /** What this node has told the others of itself last. */
    private volatile NodePlaces told = new NodePlaces(0, 0, 0);
    private volatile List<ViewedMember> members = List.of();
    private final CountDownLatch membership = new CountDownLatch(1);

    /** @param epoch how often this node has become a member, the coming time included */
    public ClusterView(LocalNode local, NodeRef self, long epoch, LongSupplier nanoClock) {
        this.local = local;
        this.self = self;
        this.epoch = epoch;
        this.nanoClock = nanoClock;
    }

    public LocalNode local() {
        return local;
    }

    public NodeRef self() {
        return self;
    }

    public NodeTable table() {
        return table;
    }

    /** Whether this node is an accepted member. */
    public boolean member() {
        return table.byRef(self).filter(MemberNode::serving).isPresent();
    }

    /** Whether this node has been a member in this life. */
    public boolean everMember() {
        return membership.getCount() == 0;
    }

    /** Waits until this node is a member; false if the time is over. */
    public boolean awaitMember(Duration limit) throws InterruptedException {
        return membership.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** All memberships, also those on their way in or out. */
    public List<ViewedMember> members() {
        return members;
    }

    /** This node's own report. */
    public NodeFacts ownFacts() {
        return new NodeFacts(self.name(),
                new NodeMembership(self.incarnation(), epoch, memberSince, local.temporary(), local.region()),
                local.mode(), local.places(), local.urls(), local.version(),
                new NodeFacts.Sharing(local.relay(), local.settings().rule(), local.hosts(), ProtocolLevel.CURRENT),
                local.settings().told());
    }

    /** The last report of a member; this node's is of this moment. */
    public Optional<NodeFacts> facts(MemberNode node) {
        return node.ref().equals(self) ? Optional.of(ownFacts()) : node.facts();
    }

    /** Until its first report, a member counts as the oldest build of the previous release. It would log an error for each message above its level. */
    public boolean speaks(MemberNode node, ProtocolLevel level) {
        return node.ref().equals(self)
                || node.facts().map(NodeFacts::protocol).orElse(ProtocolLevel.EPOCHS).includes(level);
    }

    /** For messages to sharded entities, which any member may host. */
    public boolean allSpeak(ProtocolLevel level) {
        return level == ProtocolLevel.BASIC || table.nodes().stream().allMatch(node -> speaks(node, level));
    }

    /** Empty if the node has none, or has not reported yet. */
    public String regionOf(String node) {
        return node.equals(self.name())
                ? local.region()
                : table.byName(node).flatMap(MemberNode::facts).map(facts -> facts.membership().region()).orElse("");
    }

    /** Whether a node exchanges media with others. One that has not reported yet is taken to do as this one. */
    public boolean relays(NodeRef node) {
        Optional<NodeFacts> reported = node.equals(self)
                ? Optional.empty()
                : table.byRef(node).flatMap(MemberNode::facts);
        return reported.map(facts -> facts.sharing().rule()).orElse(local.settings().rule()).spreads();
    }

    /**
     * The figures for a placement: every serving member that has reported. This node's connections are those it has told the
     * others, too: known sooner than theirs, they would make it seem more loaded than it is while many come.
     */
    public List<NodeLoad> loads() {
        long now = nanoClock.getAsLong();
        ToIntFunction<NodeFacts> limits = limits();
        List<NodeLoad> loads = new ArrayList<>();
        for (MemberNode node : table.nodes()) {
            Optional<NodeFacts> facts = node.serving() ? facts(node) : Optional.empty();
            facts.ifPresent(known -> loads.add(load(node, known, limits.applyAsInt(known), now)));
        }
        return loads;
    }

    /**
     * From now on members take over the connections of registered nodes that are down.
     *
     * @param names of the registered nodes
     */
    public void keepTotal(Supplier<List<String>> names) {
        registered = Optional.of(names);
    }

    /** What this node takes at this moment. */
    int ownLimit() {
        return limits().applyAsInt(ownFacts());
    }

    private ToIntFunction<NodeFacts> limits() {
        if (registered.isEmpty()) {
            return facts -> facts.places().maxConnections();
        }
        synchronized (total) {
            Map<String, Integer> alive = new HashMap<>();
            table.nodes().stream().filter(MemberNode::serving).map(this::facts).flatMap(Optional::stream)
                    .forEach(facts -> alive.put(facts.nodeName(), facts.places().maxConnections()));
            total.update(registered.get().get(), alive);
        }
        return facts -> {
            synchronized (total) {
                return total.limit(facts.nodeName(), facts.places().maxConnections());
            }
        };
    }

    /** A client has been sent to this node. */
    public void placed(String node) {
        synchronized (pending) {
            pending.placed(node, nanoClock.getAsLong());
        }
    }

    /** This node has told the others this of itself. */
    void ownReported(NodeFacts facts) {
        told = facts.places();
        reported(facts.nodeName());
    }

    void reported(String node) {
        synchronized (pending) {
            pending.reported(node, nanoClock.getAsLong());
        }
    }

    /** The incarnations of the members that are up. A node that is downed is not among them, although it is not removed yet. */
    public Set<Long> servingMemberships() {
        return table().nodes().stream().filter(MemberNode::serving).map(member -> member.ref().incarnation())
                .collect(Collectors.toSet());
    }

    /** Whether a standby may not have seen its owner's removal yet. */
    public boolean isRemoving() {
        return hasFailedMember() || removedWithin(GOSSIP.toNanos());
    }

    /** Whether a failed node awaits its removal. One whose process has exited is downed before it counts as unreachable. */
    public boolean hasFailedMember() {
        return table.nodes().stream().anyMatch(node -> !node.serving() && (!node.reachable()
                || members.stream().noneMatch(alive -> alive.incarnation() == node.ref().incarnation())));
    }

    /** Whether a membership has ended not longer ago than this. */
    public boolean removedWithin(long nanos) {
        return removedAny && nanoClock.getAsLong() - removedAtNanos <= nanos;
    }

    void removed() {
        removedAtNanos = nanoClock.getAsLong();
        removedAny = true;
    }

    void publish(NodeTable newTable) {
        table = newTable;
    }

    void publish(NodeTable newTable, List<ViewedMember> newMembers) {
        members = List.copyOf(newMembers);
        table = newTable;
    }

    void becameMember(Instant time) {
        memberSince = time;
        membership.countDown();
    }

    private NodeLoad load(MemberNode node, NodeFacts facts, int limit, long now) {
        NodePlaces known = node.ref().equals(self) ? told : facts.places();
        NodePlaces places = new NodePlaces(known.connections(), known.displaceable(), limit, known.cpu());
        synchronized (pending) {
            return new NodeLoad(facts.nodeName(), places, pending.count(facts.nodeName(), now),
                    pending.unsettled(facts.nodeName(), now), facts.mode(), node.reachable(), facts.sharing().rule(),
                    facts.membership().region());
        }
    }
}
