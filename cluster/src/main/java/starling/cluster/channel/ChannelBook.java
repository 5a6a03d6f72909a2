package starling.cluster.channel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import starling.cluster.membership.NodeRef;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.ChannelCounts;
import starling.core.member.MemberFacts;
import starling.media.channel.Audience;
import starling.media.channel.BranchNews;
import starling.media.channel.MembersHash;
import starling.media.channel.PendingTakeovers;

/**
 * What is known of a channel's branches, one per node: soft state, built from what they tell. Pure; not thread safe; its time
 * is monotonic, in nanoseconds.
 */
final class ChannelBook {

    /** What became of a summary. */
    enum Attachment {
        /** More pages are to come. */
        PARTIAL,
        /** The branch is known as it is. */
        COMPLETE,
        /** Pages were lost: the branch is to begin again. */
        BROKEN
    }

    /** @param sinceNanos when it was announced */
    private record Listed(MemberFacts facts, long sinceNanos) {}

    /** One branch. */
    static final class Held {
        private final NodeRef node;
        private final long life;
        private final SessionId session;
        private final Map<ConnectionId, Listed> members = new LinkedHashMap<>();
        private final Set<ConnectionId> pending;
        private final List<ClientId> pendingClients;
        private long revision;
        private int connections;
        private ChannelCounts counts;
        private Audience audience;
        private long hash;
        private int pages;
        private long heardNanos;

        private Held(NodeRef node, BranchNews.Summary first, long nowNanos) {
            this.node = node;
            this.life = first.life();
            this.session = first.session();
            this.revision = first.revision();
            this.pending = new HashSet<>(first.takeovers().map(PendingTakeovers::connections).orElse(List.of()));
            this.pendingClients = first.takeovers().map(PendingTakeovers::clients).orElse(List.of());
            heard(first.connections(), first.counts(), first.audience(), nowNanos);
        }

        NodeRef node() {
            return node;
        }

        long life() {
            return life;
        }

        /** The branch's own idea of the session when it attached. */
        SessionId session() {
            return session;
        }

        /** Members on its node, at its last word. */
        int connections() {
            return connections;
        }

        ChannelCounts counts() {
            return counts;
        }

        /** Announced members that it does not list, without the latest. */
        Audience audience() {
            return audience;
        }

        /** {@link MembersHash} of its listed members. */
        long hash() {
            return hash;
        }

        long heardNanos() {
            return heardNanos;
        }

        /** Its listed members, oldest first, with their ages of this moment. */
        List<MemberFacts> members(long nowNanos) {
            return members.values().stream().map(listed -> listed.facts()
                    .aged(TimeUnit.NANOSECONDS.toMillis(nowNanos - listed.sinceNanos()))).toList();
        }

        /** Whether somebody has moved there, or of its audience from there. */
        boolean knowsMoves() {
            return audience.away().isPresent() || members.values().stream().anyMatch(each -> each.facts().moves() > 0);
        }

        private void heard(int newConnections, ChannelCounts newCounts, Audience newAudience, long nowNanos) {
            connections = newConnections;
            counts = newCounts;
            audience = newAudience.withoutLatest();
            heardNanos = nowNanos;
        }

        private void add(MemberFacts facts, long nowNanos) {
            long since = nowNanos - TimeUnit.MILLISECONDS.toNanos(facts.ageMillis());
            Listed before = members.putIfAbsent(facts.connectionId(), new Listed(facts, since));
            if (before == null) {
                hash += MembersHash.of(facts.connectionId());
            } else if (facts.moves() > before.facts().moves()) { // it is back before it was released
                members.put(facts.connectionId(), new Listed(facts, since));
            }
        }

        private void remove(ConnectionId id) {
            if (members.remove(id) != null) {
                hash -= MembersHash.of(id);
            }
        }
    }

    /** Lives of branches that are no more, of whose audience it is known how many there were; of the oldest it is forgotten. */
    private static final int MAX_FORMER = 256;

    private final Map<String, Held> branches = new TreeMap<>();
    /** Branches of which not all pages are there. */
    private final Map<String, Held> arriving = new TreeMap<>();
    /** How many there were in the audience of branches that are no more, by their lives. */
    private final Map<Long, Long> former = new LinkedHashMap<>();
    private final MovingAudience moving = new MovingAudience();

    boolean isEmpty() {
        return branches.isEmpty();
    }

    /** In the order of their nodes' names. */
    Collection<Held> branches() {
        return branches.values();
    }

    Optional<Held> branch(NodeRef node) {
        return Optional.ofNullable(branches.get(node.name())).filter(held -> held.node().equals(node));
    }

    /** The process of this node before a restart, if its branch is still here: a summary of the node replaces that. */
    Optional<NodeRef> predecessor(NodeRef node) {
        return Optional.ofNullable(branches.get(node.name())).map(Held::node).filter(other -> !other.equals(node));
    }

    /** The listed member of this id. */
    Optional<MemberFacts> member(ConnectionId id) {
        return branches.values().stream().map(held -> held.members.get(id)).filter(Objects::nonNull).findFirst()
                .map(Listed::facts);
    }

    /** Whom a branch that is no more has listed, but for those who had moved on. */
    List<ConnectionId> lostWith(Held gone) {
        return gone.members.values().stream().map(Listed::facts)
                .filter(facts -> member(facts.connectionId()).filter(other -> other.moves() > facts.moves()).isEmpty())
                .map(MemberFacts::connectionId).toList();
    }

    /** The participants that standbys may still take over. */
    Stream<ConnectionId> pending() {
        return branches.values().stream().flatMap(held -> held.pending.stream());
    }

    Stream<ClientId> pendingClients() {
        return branches.values().stream().filter(held -> !held.pending.isEmpty())
                .flatMap(held -> held.pendingClients.stream());
    }

    MovingAudience moving() {
        return moving;
    }

    /** The branch with most members; of several, the first by name. */
    Optional<Held> largest() {
        Held largest = null;
        for (Held held : branches.values()) {
            largest = largest == null || held.connections() > largest.connections() ? held : largest;
        }
        return Optional.ofNullable(largest);
    }

    /** Announced members of all branches. */
    ChannelCounts counts() {
        return branches.values().stream().map(Held::counts).reduce(ChannelCounts.NONE, ChannelCounts::plus);
    }

    /** The audience of all branches on these nodes, among its total those of branches that are no more. */
    Audience audience(Predicate<NodeRef> nodes) {
        Audience all = new Audience(moving.counts(), former.values().stream().mapToLong(Long::longValue).sum(),
                Optional.empty());
        for (Held held : branches.values()) {
            all = nodes.test(held.node()) ? all.plus(held.audience) : all;
        }
        return all;
    }

    private Held forget(Held held) {
        branches.remove(held.node().name(), held); // another one may be there already
        if (branches.isEmpty()) {
            former.clear();
            moving.forget();
        } else if (held.audience.total() != 0) { // less than none if it has listed who came from another audience
            former.put(held.life, held.audience.total());
            former.keySet().removeIf(life -> former.size() > MAX_FORMER);
        }
        return held;
    }

    /** A page of a branch's summary; with the last one it replaces what was known of that node. */
    Attachment attach(NodeRef node, BranchNews.Summary page, long nowNanos) {
        if (page.part().first()) {
            arriving.put(node.name(), new Held(node, page, nowNanos));
        }
        Held held = arriving.get(node.name());
        if (held == null || !held.node().equals(node) || held.life != page.life() || held.revision != page.revision()
                || held.pages != page.part().page()) {
            arriving.remove(node.name());
            return Attachment.BROKEN;
        }
        held.pages++;
        page.members().forEach(member -> held.add(member, nowNanos));
        if (!page.part().last()) {
            return Attachment.PARTIAL;
        }
        arriving.remove(node.name());
        Held before = branches.put(node.name(), held);
        if (before != null) {
            forget(before);
            if (before.life == held.life) {
                moving.heard(before.audience, held.audience, nowNanos);
            }
        }
        former.remove(held.life);
        return Attachment.COMPLETE;
    }

    /** False: the branch must attach again. */
    boolean change(NodeRef node, BranchNews.Change change, long nowNanos) {
        Optional<Held> held = branch(node).filter(
                known -> known.life == change.life() && known.revision + 1 == change.revision());
        held.ifPresent(known -> {
            known.revision++;
            moving.heard(known.audience, change.audience(), nowNanos);
            known.heard(change.connections(), change.counts(), change.audience(), nowNanos);
            change.arrived().forEach(each -> known.pending.remove(each.connection()));
            change.left().forEach(known::remove);
            change.joined().forEach(member -> known.add(member, nowNanos));
        });
        return held.isPresent();
    }

    /** False: the branch must attach again. */
    boolean metadata(NodeRef node, BranchNews.Metadata news, long nowNanos) {
        Optional<Held> held = branch(node).filter(
                known -> known.life == news.life() && known.revision + 1 == news.revision());
        held.ifPresent(known -> {
            known.revision++;
            known.heardNanos = nowNanos;
            known.members.computeIfPresent(news.connection(), (id, listed) -> new Listed(
                    listed.facts().withMetadataExt(news.metadata()), listed.sinceNanos()));
        });
        return held.isPresent();
    }

    /** False: the branch must attach again. */
    boolean check(NodeRef node, BranchNews.Check check, long nowNanos) {
        Optional<Held> held = branch(node).filter(known -> known.life == check.life()
                && known.revision == check.revision() && known.hash == check.hash());
        held.ifPresent(known -> {
            moving.heard(known.audience, check.audience(), nowNanos);
            known.heard(check.connections(), check.counts(), check.audience(), nowNanos);
        });
        return held.isPresent();
    }

    /** Forgets a branch, in this life of its. */
    Optional<Held> close(NodeRef node, long life) {
        return branch(node).filter(held -> held.life == life).map(this::forget);
    }

    /** Forgets whatever branch a node has. */
    Optional<Held> close(NodeRef node) {
        return branch(node).map(this::forget);
    }

    /** Forgets the branches of nodes that are gone, and says what they held. */
    List<Held> removeGone(Predicate<NodeRef> gone) {
        arriving.values().removeIf(held -> gone.test(held.node()));
        List<Held> lost = new ArrayList<>();
        for (Held held : branches.values()) {
            if (gone.test(held.node())) {
                lost.add(held);
            }
        }
        lost.forEach(this::forget);
        if (lost.stream().anyMatch(held -> held.connections > 0)) {
            moving.forget(); // it may have had something to say of those on their way
        }
        return lost;
    }

    /** {@link MembersHash} of the branches on these nodes. */
    long hash(Predicate<NodeRef> nodes) {
        long hash = 0;
        for (Held held : branches.values()) {
            hash += nodes.test(held.node()) ? held.hash : 0;
        }
        return hash;
    }
}
