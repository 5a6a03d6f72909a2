package starling.media.actor.branch;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.member.Member;
import starling.core.member.MemberFacts;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.roster.AudienceElsewhere;
import starling.media.actor.roster.Roster;
import starling.media.channel.Audience;
import starling.media.channel.NodeLife;
import starling.media.feature.LocalPart;
import starling.media.port.ConnectionEnd;

/** Shows joins and leaves on any node to the clients here, to the webhooks, the features and the media loops. Part of {@link BranchActor}. */
@NullMarked
final class Presence {

    /** The first participants here are announced when those of other nodes are known, or after this time. */
    static final Duration FIRST_LISTINGS = Duration.ofSeconds(1);

    private final BranchContext branch;
    private final Roster roster;
    private final AudienceElsewhere audience;
    private final ChannelMembers members;
    private final BranchBook book;
    private final ChannelEvents events;
    private final ChannelReports reports;
    private final LocalFeatures features;
    private final SenderPlaces places;
    private final Queue<BranchCommand.Connected> held = new ArrayDeque<>(0);
    private final Map<NodeLife, List<ConnectionId>> lost = new LinkedHashMap<>(0);
    private boolean holding;
    private boolean othersChanged;

    /** @param holding whether the channel is on other nodes, so that announcements wait for {@link #announceHeld} */
    Presence(BranchContext branch, Roster roster, AudienceElsewhere audience, ChannelMembers members, BranchBook book,
            ChannelEvents events, ChannelReports reports, LocalFeatures features, boolean holding) {
        this.branch = branch;
        this.roster = roster;
        this.audience = audience;
        this.members = members;
        this.book = book;
        this.events = events;
        this.reports = reports;
        this.features = features;
        this.places = new SenderPlaces(branch.node());
        this.holding = holding;
    }

    void announce(BranchCommand.Connected message) {
        if (holding) {
            held.add(message);
        } else if (roster.connect(message.connection())) {
            long now = branch.now();
            ChannelMembers.Entry entry = members.announce(message.connection(), message.transport(), now);
            events.createdHere(entry, reports.sessionId(), now);
            features.each(part -> part.announced(entry));
            reports.createdHere(entry, now);
            features.each(part -> part.connected(entry));
            book.joined(entry);
            branch.flushLater();
        }
    }

    void announceHeld() {
        holding = false;
        while (!held.isEmpty()) {
            announce(held.remove());
        }
    }

    /** A connection of this node has ended, and is out of {@link ChannelMembers}. */
    void leftHere(ChannelMembers.Entry entry, ConnectionEnd end) {
        roster.leave(entry.id());
        features.each(part -> part.left(entry.id()));
        places.forget(entry.id());
        book.left(entry);
        reports.left(entry, end, branch.now());
        if (entry.announced()) {
            events.destroyed(entry, reports.sessionId(), branch.now());
            branch.flushLater();
        }
    }

    void locatedElsewhere(MemberFacts facts, NodeLife node) {
        ChannelMembers.Known before = members.announced(facts.connectionId());
        Member member = member(facts);
        ChannelMembers.Known known = before != null
                ? members.moved(before, member, node, facts.transport(), facts.moves())
                : members.addElsewhere(member, node, facts.transport(), connectedNanos(facts), facts.moves());
        located(known);
        if (before == null) {
            events.createdElsewhere(known, reports.sessionId(), branch.now());
            features.each(part -> part.announced(known));
            reports.createdElsewhere(known, branch.now());
            othersChanged = true;
        }
        features.each(part -> part.locatedElsewhere(known));
    }

    /** Its media comes from that node now, which may be this one. */
    void located(ChannelMembers.Known known) {
        places.locate(known);
        branch.lost().found(branch.channel(), known.id());
    }

    void leftElsewhere(ConnectionId id) {
        ChannelMembers.Known known = members.removeElsewhere(id);
        if (known != null) {
            places.forget(id);
            events.destroyed(known, reports.sessionId(), branch.now());
            reports.leftElsewhere(known);
            othersChanged = true;
        }
    }

    void lost(ConnectionId id, NodeLife node) {
        lost.computeIfAbsent(node, any -> new ArrayList<>()).add(id);
    }

    /** Applies a message of the coordinator together with its number of viewers. If that has changed, some event must carry it to the clients. */
    void withAudience(Runnable update) {
        boolean changed = countAudience(); // first, because each event has the counts
        update.run();
        Optional<Audience.Passage> viewer = audience.takeLatest()
                .filter(passage -> members.announced(passage.member().connectionId()) == null);
        if (viewer.isPresent()) {
            MemberFacts facts = viewer.get().member();
            ChannelMembers.Known known = ChannelMembers.counted(member(facts), facts.transport(),
                    connectedNanos(facts));
            if (viewer.get().gone()) {
                events.destroyed(known, reports.sessionId(), branch.now());
            } else {
                events.createdElsewhere(known, reports.sessionId(), branch.now());
            }
        } else if (changed && !othersChanged) {
            events.recounted(reports.sessionId(), branch.now());
        }
        othersChanged |= changed || viewer.isPresent();
    }

    /** Takes over the number of viewers on other nodes. Returns whether it has changed. */
    boolean countAudience() {
        Audience viewers = audience.audience();
        reports.putAudienceElsewhere(viewers);
        return members.putAudienceElsewhere(viewers.counts());
    }

    /** After each message, so that the features see a whole listing as one change. */
    void afterMessage() {
        lost.forEach((node, ids) -> branch.node().cluster().lost(node, branch.channel(), reports.sessionId(), ids));
        lost.clear();
        if (othersChanged) {
            othersChanged = false;
            features.each(LocalPart::othersChanged);
            branch.flushLater();
        }
    }

    void close() {
        places.end();
    }

    private Member member(MemberFacts facts) {
        return facts.member(branch.channel(), branch.node().settings().signaling().names());
    }

    private long connectedNanos(MemberFacts facts) {
        return branch.now() - TimeUnit.MILLISECONDS.toNanos(facts.ageMillis());
    }
}
