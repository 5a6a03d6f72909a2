package starling.media.actor.roster;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.member.MemberFacts;
import starling.media.channel.Audience;
import starling.media.channel.HubNews;
import starling.media.channel.MembersHash;
import starling.media.channel.NodeLife;

/**
 * Checks the numbered messages from a channel's coordinator for gaps, and follows which nodes they have covered. Each attachment of a local channel begins
 * a new stream: the names of the other nodes, a listing of each, and then changes. Pure; not thread safe.
 */
@NullMarked
public final class CoordinatorStream {

    /** More removals than a cluster has while an old message is on its way. */
    private static final int MAX_REMOVED = 256;

    /** What to do with a message. After a gap or a wrong hash, the local channel must attach again. */
    public enum Verdict {
        APPLY, IGNORE, ATTACH
    }

    private final AudienceElsewhere audience = new AudienceElsewhere();
    /** Nodes with a local channel. One that has ended since the attachment is still among them. */
    private final Set<NodeLife> nodes = new HashSet<>();
    private final Set<NodeLife> removed = new LinkedHashSet<>();
    /** Nodes whose listing for this attachment is still to come. */
    private final Set<String> awaited = new HashSet<>();
    /** The {@link MembersHash} of what each node lists, to compare with the coordinator's. */
    private final Map<NodeLife, Long> hashes = new HashMap<>();
    private Set<ConnectionId> listing = new HashSet<>(0);
    private long stream;
    private long next;
    private boolean attached;
    /** Whether the coordinator has not heard from all nodes yet. */
    private boolean partial;

    /** Begins a new stream. Returns the names of the nodes that have the channel or may have it. */
    public Set<String> begin(HubNews.Attached message) {
        attached = true;
        stream = message.stream();
        next = 1;
        // A coordinator that counts no viewers never reports that it has heard from all nodes. Nothing migrates in its cluster.
        partial = !message.pending().isEmpty() && message.audience().isPresent();
        audience.attached(message.audience(), message.pending().isEmpty());
        hashes.clear();
        nodes.clear();
        message.others().stream().filter(node -> !isRemoved(node)).forEach(nodes::add);
        awaited.clear();
        nodes.forEach(node -> awaited.add(node.node()));
        return Stream.concat(awaited.stream(), message.pending().stream()).collect(Collectors.toSet());
    }

    public Verdict accept(HubNews.Numbered message) {
        if (message.stream() != stream) {
            return Verdict.ATTACH; // its start was lost, or a removed node's coordinator has answered after its successor
        }
        if (!attached) {
            return Verdict.IGNORE; // it is attaching again already
        }
        attached = message.number() == next++;
        if (!attached || (message instanceof HubNews.Checked checked
                && checked.hash() != hashes.values().stream().mapToLong(Long::longValue).sum())) {
            return Verdict.ATTACH;
        }
        if (message instanceof HubNews.Listing page) {
            return accept(page);
        } else if (message instanceof HubNews.Change change) {
            change.audience().ifPresent(this::count);
            if (isRemoved(change.node())) {
                return Verdict.IGNORE;
            }
            change.left().forEach(id -> hashes.merge(change.node(), -MembersHash.of(id), Long::sum));
            add(change.node(), change.joined());
        } else if (message instanceof HubNews.Checked checked) {
            checked.audience().ifPresent(this::count);
        }
        return Verdict.APPLY;
    }

    private Verdict accept(HubNews.Listing page) {
        if (page.part().last()) {
            awaited.remove(page.node().node());
        }
        if (isRemoved(page.node())) {
            return Verdict.IGNORE;
        }
        if (page.part().first()) {
            hashes.keySet().removeIf(node -> node.node().equals(page.node().node()));
            listing.clear();
        }
        nodes.add(page.node());
        add(page.node(), page.members());
        page.members().forEach(member -> listing.add(member.connectionId()));
        return Verdict.APPLY;
    }

    /** One that returns before its node has released it is added twice. The next check notices that. */
    private void add(NodeLife node, List<MemberFacts> members) {
        members.forEach(member -> hashes.merge(node, MembersHash.of(member.connectionId()), Long::sum));
    }

    /** The coordinator counts viewers only when it has heard from all nodes. */
    private void count(Audience viewers) {
        partial = false;
        audience.count(viewers);
    }

    /** The participants on all pages of the listing that has just ended. */
    public Set<ConnectionId> takeListing() {
        Set<ConnectionId> ids = listing;
        listing = new HashSet<>(0);
        return ids;
    }

    /** Whatever the coordinator still reports of this node is ignored from now on. */
    public void nodeRemoved(NodeLife node) {
        if (removed.add(node) && removed.size() > MAX_REMOVED) {
            removed.remove(removed.iterator().next());
        }
        nodes.remove(node);
        hashes.remove(node);
        awaited.remove(node.node());
    }

    /** Ignores the rest of this stream. The caller attaches again. */
    public void discard() {
        attached = false;
    }

    public boolean isRemoved(NodeLife node) {
        return removed.contains(node);
    }

    /** Whether the listings of all nodes that the coordinator has named are here. */
    public boolean isComplete() {
        return attached && awaited.isEmpty();
    }

    /** Whether those are all nodes of the channel, and no message has been lost since. */
    public boolean knowsAllNodes() {
        return isComplete() && !partial;
    }

    /** The other nodes with a local channel, as far as they are known. */
    public Set<NodeLife> nodes() {
        return Collections.unmodifiableSet(nodes);
    }

    public Optional<NodeLife> node(String name) {
        return nodes.stream().filter(node -> node.node().equals(name)).findAny();
    }

    /** The viewers that other nodes only count. */
    public AudienceElsewhere audience() {
        return audience;
    }
}
