package starling.media.actor.branch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.member.MemberFacts;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.channel.NodeLife;
import starling.media.channel.StateMessages;
import starling.media.move.ChannelCopy;
import starling.media.move.Rules;

/** Copies the local channel for the standbys of its connections, and restores it from such a copy. Part of {@link BranchActor}. */
@NullMarked
final class ChannelCopies {
    /** A copy lists so many participants in any case. Those that it leaves out are announced again after a takeover. */
    static final int MIN_PARTICIPANTS = 100;
    /** It lists more as long as their ids and metadata leave room in a checkpoint. */
    private static final int MAX_PARTICIPANTS = 1000;
    private static final int MAX_PARTICIPANT_CHARS = 100_000;
    /** A standby restores the channel from the checkpoints of its first connections, so a change needs new ones only from those. */
    private static final int CARRIERS = 2;

    private final BranchContext branch;
    private final ChannelMembers members;
    private final LocalFeatures features;
    private final BranchSession session;
    private final CoordinatorLink link;
    private final Map<String, Set<ConnectionId>> byStandby = new HashMap<>(0);
    private List<?> version = List.of();
    private @Nullable NodeLife restoredFrom;

    ChannelCopies(BranchContext branch, ChannelMembers members, LocalFeatures features, BranchSession session,
            CoordinatorLink link) {
        this.branch = branch;
        this.members = members;
        this.features = features;
        this.session = session;
        this.link = link;
    }

    void checkpoint(BranchCommand.Checkpoint asked, Migrations migrations) {
        ChannelMembers.Entry entry = members.here(asked.connection());
        if (entry == null || !entry.announced()) {
            asked.reply().completeExceptionally(new IllegalStateException("it is not announced in its channel"));
            return;
        }
        Set<ConnectionId> there = byStandby.computeIfAbsent(asked.standby(), any -> new LinkedHashSet<>());
        there.add(entry.id());
        branch.tally().standbyNodes(byStandby.keySet());
        boolean partial = asked.shared() && !isCarrier(there, entry.id());
        List<MemberFacts> participants = partial
                ? List.of()
                : participants(asked.shared() ? MAX_PARTICIPANTS : MIN_PARTICIPANTS);
        MemberMove.Described described = migrations.copy(entry);
        asked.reply()
                .complete(new BranchCommand.Copied(described.member(), described.belonging(),
                        new ChannelCopy(session.session(),
                                session.gate().terms(), features.states(), participants,
                                session.reports().shortPast(), isAlone(), partial)));
    }

    private static boolean isCarrier(Set<ConnectionId> onStandby, ConnectionId id) {
        return onStandby.stream().limit(CARRIERS).anyMatch(id::equals);
    }

    private List<MemberFacts> participants(int max) {
        Iterator<ChannelMembers.Known> listed = Stream.<ChannelMembers.Known>concat(
                members.senders().stream().filter(sender -> sender.node() == null),
                members.announcedHere().stream().limit(max)
                        .filter(each -> !each.counted && !each.member.role().sends()))
                .limit(max).iterator();
        List<MemberFacts> participants = new ArrayList<>();
        int chars = 0;
        while (listed.hasNext() && (participants.size() < MIN_PARTICIPANTS || chars < MAX_PARTICIPANT_CHARS)) {
            ChannelMembers.Known each = listed.next();
            MemberFacts facts = MemberFacts.of(each.member, each.transport(), each.ageNanos(branch.now()))
                    .moved(each.moves()).brief();
            participants.add(facts);
            chars += facts.connectionId().value().length() + facts.clientId().value().length()
                    + facts.bundleId().value().length() + facts.metadata().length() + facts.authzMetadata().length()
                    + facts.metadataExt().length();
        }
        return participants;
    }

    /** A node without participants may still be the one that reports the session. */
    private boolean isAlone() {
        return link.isAlone() && session.reports().isTeller();
    }

    void released(BranchCommand.StandbyReleased message) {
        ConnectionId id = message.connection();
        if (byStandby.values().stream().anyMatch(connections -> isCarrier(connections, id))) {
            version = List.of(); // it may have been about to carry a change
        }
        byStandby.values().removeIf(connections -> connections.remove(id) && connections.isEmpty());
        branch.tally().standbyNodes(byStandby.keySet());
        afterFlush();
    }

    void afterFlush() {
        if (restoredFrom != null) {
            Map<String, Long> revisions = features.revisions();
            branch.takeovers().enforce(branch.channel(), new Rules(revisions.getOrDefault(StateMessages.FILTERS, 0L),
                    revisions.getOrDefault(StateMessages.MODERATION, 0L)));
        }
        if (byStandby.isEmpty()) {
            return;
        }
        List<?> now = List.of(features.revisions(), session.gate().terms(),
                members.announcements(),
                members.announcedSize(), isAlone());
        if (!now.equals(version)) {
            version = now;
            byStandby.values().forEach(connections -> connections.stream().limit(CARRIERS).forEach(this::changed));
        }
    }

    void changed(ConnectionId id) {
        ChannelMembers.Entry entry = members.here(id);
        if (entry != null && !byStandby.isEmpty()) {
            entry.send(new ConnectionCommand.CheckpointDue());
        }
    }

    /** A local channel that was in the session before knows more than the copy. One in a later session keeps its id and terms. Returns whether the coordinator needs a summary. */
    boolean restore(MemberMove.Takeover takeover, ClusterUpdates updates) {
        ChannelCopy copy = takeover.channel();
        boolean same = copy.session().equals(session.session());
        if (takeover.lost().equals(restoredFrom)
                || (same && updates.stream().isRemoved(takeover.lost()) && session.gate().isOpen())) {
            return false;
        }
        restoredFrom = takeover.lost();
        updates.restore(takeover);
        if (same) {
            features.merge(copy.states());
            session.reports().inherit(copy.past());
            session.restore(copy, takeover.lost());
        } else {
            features.combine(copy.states());
        }
        return true;
    }
}
