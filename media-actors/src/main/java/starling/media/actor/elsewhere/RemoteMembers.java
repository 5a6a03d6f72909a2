package starling.media.actor.elsewhere;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import starling.core.id.ConnectionId;
import starling.core.member.ChannelCounts;
import starling.core.member.MemberFacts;
import starling.media.channel.Audience;
import starling.media.channel.HubNews;
import starling.media.channel.MembersHash;
import starling.media.channel.NodeLife;
import starling.media.move.LatestMoves;

/**
 * Which members of a channel are on which other node, by what the channel's bookkeeping has told. Turns its messages, whole
 * lists among them, into who is new and who is gone, each said once. One who moves is new on the next node, and never gone. Pure; not thread safe.
 */
public final class RemoteMembers {
    /** Lives of nodes that are known to be over; more than a cluster loses while old news may be on its way. */
    private static final int MAX_GONE = 256;

    /**
     * What a message changed.
     *
     * @param metadata JSON text, of members that have other metadata now
     */
    public record Difference(List<MemberFacts> joined, List<ConnectionId> left, Map<ConnectionId, String> metadata) {
        static final Difference NONE = new Difference(List.of(), List.of());

        Difference(List<MemberFacts> joined, List<ConnectionId> left) {
            this(joined, left, Map.of());
        }
    }

    private static final class Node {
        private long incarnation;
        /** With how often each had moved when it came there. */
        private final Map<ConnectionId, Integer> members = new LinkedHashMap<>();
        /** Those named by the pages of a listing so far. */
        private final Set<ConnectionId> listed = new HashSet<>();
    }

    private final long life;
    private final Map<String, Node> nodes = new HashMap<>();
    private final Deque<NodeLife> gone = new ArrayDeque<>();
    /** Nodes with branches, those included that have no members, and such as have ended since the attachment. */
    private final Set<NodeLife> branches = new HashSet<>();
    private long stream;
    private long next;
    private boolean attached;
    /** Whether the bookkeeping had not heard from all nodes at the attachment, nor said since that it has. */
    private boolean pending;
    private long hash;
    private final LatestMoves moves = new LatestMoves();
    private final AudienceElsewhere audience = new AudienceElsewhere();
    /** Nodes whose lists belong to the attachment and are still to come. */
    private final Set<String> expected = new HashSet<>();

    /** Nodes with members that the last attachment did not name: gone only if the next one does not either. */
    private final Set<String> doubted = new HashSet<>();

    /** @param life of the branch */
    public RemoteMembers(long life) {
        this.life = life;
    }

    /** Whether other nodes have members, as far as is known. */
    public boolean isEmpty() {
        return nodes.isEmpty() && audience().counts().connections() == 0;
    }

    /** Members elsewhere that are in no list. */
    public Audience audience() {
        return audience.audience();
    }

    /** Who of them came or went last; told once. */
    public Optional<Audience.Passage> takeLatest() {
        return audience.takeLatest();
    }

    /** Whether there are other branches, even if without members. One that ends says only that it has none: attaching again tells. */
    public boolean hasBranches() {
        return !branches.isEmpty() || !isEmpty();
    }

    /** Whether all that was there at the attachment has been told. */
    public boolean isComplete() {
        return attached && expected.isEmpty();
    }

    /** Whether that was of all nodes, and nothing has been lost since: who is not known then is nowhere. */
    public boolean knowsAll() {
        return isComplete() && !pending;
    }

    /** The nodes with a local channel; empty unless all are known. */
    public Optional<List<String>> nodeNames() {
        return knowsAll() ? Optional.of(branches.stream().map(NodeLife::node).toList()) : Optional.empty();
    }

    /** Whether the lost node has a local channel, and no other one with listed participants has a name before this node's. */
    public boolean isFirstWithout(NodeLife lost, String self) {
        return branches.contains(lost)
                && nodes.keySet().stream().allMatch(other -> other.equals(lost.node()) || other.compareTo(self) > 0);
    }

    /** The node of this name, in the life in which it has a branch. */
    public Optional<NodeLife> branchOn(String node) {
        return branches.stream().filter(each -> each.node().equals(node)).findAny();
    }

    /** To be told of the members that this branch knows more of than the bookkeeping has said. */
    public LatestMoves moves() {
        return moves;
    }

    /** How many there were in the audience of branches that are no more, of which the bookkeeping has never heard. */
    public long forgotten() {
        return audience.forgotten();
    }

    /** At least so many. */
    public void forgotten(long total) {
        audience.forgotten(total);
    }

    /** See {@link Audience#away}. */
    public void away(ChannelCounts counts) {
        audience.away(counts);
    }

    /** Whether the branch should attach once more, because a node was not named that has members as far as was known. */
    public boolean isInDoubt() {
        return !doubted.isEmpty();
    }

    /**
     * Begins the new stream. Those on nodes that have no branch, the second time in a row, are gone: a bookkeeping that has
     * just begun may not know of every node yet. Empty: not for this branch.
     */
    public Optional<Difference> attached(HubNews.Attached news) {
        if (news.life() != life) {
            return Optional.empty();
        }
        attached = true;
        stream = news.stream();
        next = 1;
        // One that counts no audience never says that it has heard from all. Nobody moves in its cluster.
        pending = !news.pending().isEmpty() && news.audience().isPresent();
        Set<String> kept = new HashSet<>(news.pending());
        expected.clear();
        branches.clear();
        for (NodeLife other : news.others()) {
            if (!gone.contains(other)) {
                branches.add(other);
                kept.add(other.node());
                expected.add(other.node());
            }
        }
        List<ConnectionId> left = new ArrayList<>();
        for (String name : List.copyOf(nodes.keySet())) {
            if (kept.contains(name)) {
                doubted.remove(name);
            } else if (!doubted.add(name)) {
                left.addAll(removeNode(name));
            }
        }
        nodes.values().forEach(node -> node.listed.clear());
        audience.attached(news.audience(), news.pending().isEmpty());
        return Optional.of(new Difference(List.of(), left));
    }

    /** Empty: something was lost, the branch must attach again. */
    public Optional<Difference> listing(HubNews.Listing news) {
        if (isForeign(news.stream())) {
            return skip(news.stream());
        }
        if (!inOrder(news.number())) {
            return Optional.empty();
        }
        if (news.part().last()) {
            expected.remove(news.node().node());
        }
        if (gone.contains(news.node())) {
            return Optional.of(Difference.NONE);
        }
        branches.add(news.node());
        Node node = nodes.computeIfAbsent(news.node().node(), name -> new Node());
        node.incarnation = news.node().incarnation();
        if (news.part().first()) {
            node.listed.clear();
        }
        List<MemberFacts> joined = new ArrayList<>();
        Map<ConnectionId, String> metadata = new HashMap<>();
        for (MemberFacts member : news.members()) {
            node.listed.add(member.connectionId());
            if (add(node, member)) {
                joined.add(member);
            } else if (!member.metadataExt().isEmpty() && has(node, member.connectionId())) {
                metadata.put(member.connectionId(), member.metadataExt());
            }
        }
        List<ConnectionId> left = new ArrayList<>();
        if (news.part().last()) {
            for (ConnectionId id : List.copyOf(node.members.keySet())) {
                if (!node.listed.contains(id) && remove(node, id)) {
                    left.add(id);
                }
            }
            node.listed.clear();
            dropIfEmpty(news.node().node(), node);
        }
        return Optional.of(new Difference(joined, left, metadata));
    }

    /** As {@link #listing}. */
    public Optional<Difference> changed(HubNews.Change news) {
        if (isForeign(news.stream())) {
            return skip(news.stream());
        }
        if (!inOrder(news.number())) {
            return Optional.empty();
        }
        news.audience().ifPresent(this::count); // of all others, whoever has changed
        if (gone.contains(news.node())) {
            return Optional.of(Difference.NONE);
        }
        Node node = nodes.computeIfAbsent(news.node().node(), name -> new Node());
        node.incarnation = news.node().incarnation();
        List<ConnectionId> left = news.left().stream().filter(id -> remove(node, id)).toList();
        List<MemberFacts> joined = news.joined().stream().filter(member -> add(node, member)).toList();
        dropIfEmpty(news.node().node(), node);
        return Optional.of(new Difference(joined, left));
    }

    /** As {@link #listing}. */
    public Optional<Difference> metadata(HubNews.Metadata news) {
        if (isForeign(news.stream())) {
            return skip(news.stream());
        }
        if (!inOrder(news.number())) {
            return Optional.empty();
        }
        Node node = nodes.get(news.node().node());
        boolean known = node != null && has(node, news.connection());
        return Optional.of(known
                ? new Difference(List.of(), List.of(), Map.of(news.connection(), news.metadata()))
                : Difference.NONE);
    }

    /** Whether all has arrived and agrees; false: the branch must attach again. */
    public boolean checked(HubNews.Checked news) {
        if (isForeign(news.stream())) {
            return skip(news.stream()).isPresent();
        }
        boolean agrees = inOrder(news.number()) && news.hash() == hash;
        if (agrees) {
            news.audience().ifPresent(this::count);
        }
        return agrees;
    }

    /** A node's life is over: whatever is still said of it is old. */
    public List<ConnectionId> nodeGone(NodeLife life) {
        if (gone.size() == MAX_GONE) {
            gone.removeFirst();
        }
        gone.addLast(life);
        branches.remove(life);
        expected.remove(life.node());
        Node node = nodes.get(life.node());
        List<ConnectionId> lost = node == null || node.incarnation != life.incarnation()
                ? List.of()
                : removeNode(life.node());
        // A client that never followed its takeover is still on its former node, whose next listing must count as news.
        lost.forEach(id -> {
            moves.forget(id);
            nodes.values().forEach(former -> remove(former, id));
        });
        nodes.values().removeIf(former -> former.members.isEmpty());
        doubted.retainAll(nodes.keySet());
        return lost;
    }

    public boolean isGone(NodeLife life) {
        return gone.contains(life);
    }

    private boolean isForeign(long ofStream) {
        return !attached || ofStream != stream;
    }

    /**
     * After a gap, the local channel is already attaching again. A different stream requires that too: its start was lost, or a removed
     * node's coordinator has answered after its successor.
     */
    private Optional<Difference> skip(long ofStream) {
        return ofStream == stream ? Optional.of(Difference.NONE) : Optional.empty();
    }

    private boolean inOrder(long number) {
        if (number != next) {
            attached = false;
            return false;
        }
        next++;
        return true;
    }

    /** The bookkeeping counts when it has heard from all nodes. */
    private void count(Audience others) {
        pending = false;
        audience.count(others);
    }

    private boolean has(Node node, ConnectionId id) {
        Integer number = node.members.get(id);
        return number != null && moves.isLatest(id, number);
    }

    /** Whether it is news that the member is there. */
    private boolean add(Node node, MemberFacts member) {
        ConnectionId id = member.connectionId();
        Integer before = node.members.get(id);
        if (before != null && before >= member.moves()) {
            return false;
        }
        node.members.put(id, member.moves());
        hash += before == null ? MembersHash.of(id) : 0;
        return moves.came(id, member.moves());
    }

    /** Whether the member is gone with that. */
    private boolean remove(Node node, ConnectionId id) {
        Integer number = node.members.remove(id);
        hash -= number == null ? 0 : MembersHash.of(id);
        return number != null && moves.left(id, number);
    }

    private List<ConnectionId> removeNode(String name) {
        Node node = nodes.remove(name);
        doubted.remove(name);
        return node == null
                ? List.of()
                : List.copyOf(node.members.keySet()).stream().filter(id -> remove(node, id)).toList();
    }

    private void dropIfEmpty(String name, Node node) {
        doubted.remove(name);
        if (node.members.isEmpty()) {
            nodes.remove(name);
        }
    }
}
