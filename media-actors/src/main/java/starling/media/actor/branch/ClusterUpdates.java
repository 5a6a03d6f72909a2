package starling.media.actor.branch;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.core.member.NotifyMetadata;
import starling.media.actor.command.MemberMove;
import starling.media.actor.roster.CoordinatorStream;
import starling.media.actor.roster.Roster;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.members.EndOrder;

/** Feeds the roster and the session with messages from the coordinator, removals of nodes and API calls. Part of {@link BranchActor}. */
@NullMarked
record ClusterUpdates(BranchContext branch, Roster roster, CoordinatorStream stream, ChannelMembers members,
        BranchSession session, CoordinatorLink link, Presence presence) {

    void onMessage(HubNews news) {
        if (news instanceof HubNews.Attached attached && attached.life() == branch.life()) {
            onAttached(attached);
        } else if (news instanceof HubNews.Numbered numbered) {
            onNumbered(numbered);
        } else if (news instanceof HubNews.AttachAgain again && again.life() == branch.life()) {
            link.attach();
        } else if (news instanceof HubNews.OfSession ofSession) {
            session.gate().heard(ofSession);
        }
        if (stream.knowsAllNodes()) {
            roster.allNodesKnown();
        }
        link.adjustTimers();
        session.onOtherNodes(link.isAlone(), stream);
        branch.tally().otherNodes(Optional.of(stream.nodes()).filter(all -> stream.knowsAllNodes())
                .map(all -> all.stream().map(NodeLife::node).toList()));
    }

    private void onAttached(HubNews.Attached attached) {
        Set<String> nodes = stream.begin(attached);
        link.onAttached(attached.audience().isPresent());
        session.adopt(attached.session());
        presence.withAudience(() -> roster.named(nodes));
        // A coordinator that still lists a removed node may mean that one as the reporter of the session.
        session.heardOfOthers(!attached.others().isEmpty() || !attached.pending().isEmpty(),
                attached.told() && attached.others().stream().noneMatch(stream::isRemoved));
    }

    private void onNumbered(HubNews.Numbered message) {
        switch (stream.accept(message)) {
            case APPLY -> presence.withAudience(() -> apply(message));
            case IGNORE -> presence.withAudience(() -> {}); // its number of viewers still counts
            case ATTACH -> link.attach();
        }
        if (message instanceof HubNews.Listing listing && listing.members().isEmpty() && session.isStaying()) {
            link.askToEnd();
        }
    }

    private void apply(HubNews.Numbered message) {
        if (message instanceof HubNews.Listing page) {
            if (page.part().last()) {
                roster.listedAll(page.node(), stream.takeListing(), stream.knowsAllNodes());
            }
            for (MemberFacts facts : page.members()) {
                if (roster.listed(page.node(), facts) && !facts.metadataExt().isEmpty()) {
                    putMetadata(page.node(), facts.connectionId(), facts.metadataExt());
                }
            }
        } else if (message instanceof HubNews.Change change) {
            change.left().forEach(id -> roster.unlisted(change.node(), id));
            change.joined().forEach(facts -> roster.listed(change.node(), facts));
            // For a listed participant only the listing counts, because its end is reported there too.
            change.arrived().stream().filter(each -> !members.isListed(each.connection()))
                    .forEach(each -> roster.counted(change.node(), each.connection(), each.moves()));
        } else if (message instanceof HubNews.Metadata metadata) {
            putMetadata(metadata.node(), metadata.connection(), metadata.metadata());
        } else if (message instanceof HubNews.Checked checked && stream.knowsAllNodes()) {
            checked.takeovers().ifPresent(elsewhere -> roster.pendingTakeovers(
                    Stream.concat(elsewhere.stream(), link.pendingHere().stream()).collect(Collectors.toSet())));
        }
    }

    private void putMetadata(NodeLife node, ConnectionId id, String json) {
        if (roster.isListedBy(node, id)) {
            members.putMetadata(id, NotifyMetadata.read(json));
        }
    }

    void onNodeRemoved(NodeLife node) {
        boolean wasAlone = link.isAlone();
        String self = branch.node().cluster().nodeName();
        if (stream.nodes().contains(node)
                && roster.nodes().allMatch(other -> other.equals(node.node()) || other.compareTo(self) > 0)) {
            session.standIn();
        }
        boolean attaches = orphan(node, branch.node().settings().signaling().standby());
        if (attaches) {
            stream.discard();
            link.attach();
        }
        if (stream.knowsAllNodes()) {
            roster.allNodesKnown();
        }
        // The coordinator may have been on that node, and its successor should learn of this one soon.
        if (session.isStaying()) {
            link.askToEnd();
        } else if (!wasAlone && !attaches) {
            link.sendCheck();
        }
    }

    /** Takes the participants of a removed node from a standby's copy. Sends nothing, because the state is not restored yet. */
    void restore(MemberMove.Takeover takeover) {
        takeover.channel().participants().forEach(facts -> roster.restore(takeover.lost(), facts));
        orphan(takeover.lost(), true);
        takeover.missed().forEach(order -> onOrder(new EndOrder.Aged(order, 0)));
    }

    /** See {@link Roster#nodeRemoved}. */
    private boolean orphan(NodeLife node, boolean standbys) {
        List<Member> lost = members.announced().stream().filter(known -> node.equals(known.node()))
                .map(known -> known.member).toList();
        if (!lost.isEmpty()) {
            branch.lost().add(lost, session.session(), node, branch.now());
            branch.node().cluster().hasExited(node).thenAccept(exited -> {
                if (exited) {
                    branch.lost().exited(branch.channel(), node);
                }
            });
        }
        stream.nodeRemoved(node);
        link.startPolling();
        return roster.nodeRemoved(node, standbys);
    }

    /** Only senders matter here: their media must stop even if their node has missed the order. */
    void onOrder(EndOrder.Aged aged) {
        for (ChannelMembers.Known sender : List.copyOf(members.senders())) {
            NodeLife node = sender.node();
            if (node != null && aged.order().selects(sender.member, session.session())
                    && sender.ageNanos(branch.now()) >= TimeUnit.MILLISECONDS.toNanos(aged.ageMillis())) {
                roster.ordered(sender.id(), stream.isRemoved(node));
            }
        }
    }
}
