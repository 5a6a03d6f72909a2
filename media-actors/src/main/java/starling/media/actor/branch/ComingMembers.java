package starling.media.actor.branch;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import starling.core.id.ConnectionId;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.move.Belonging;
import starling.media.move.ChannelTies;

/** Members that move to this branch from other nodes. Bounded by the node's limit of connections. Part of {@link BranchActor}. */
final class ComingMembers {
    /** How long a member waits for this channel. Longer than the source node's timeout, because that node retries after a timeout but not after a refusal. */
    static final Duration PATIENCE = Duration.ofSeconds(7);

    private record Waiting(MemberMove.Expect member, long sinceNanos) {}

    private final BranchContext branch;
    private final BranchParts parts;
    private final BranchSession session;
    private final Map<ConnectionId, ActorRef<ConnectionCommand>> expected = new HashMap<>();
    /** Those of them who have no answer yet. */
    private final Map<ConnectionId, Waiting> waiting = new LinkedHashMap<>();
    /** Who is here and has not been told its tracks. */
    private final Set<ChannelMembers.Entry> arrived = new LinkedHashSet<>();

    ComingMembers(BranchContext branch, BranchParts parts) {
        this.branch = branch;
        this.parts = parts;
        this.session = parts.session();
    }

    void expect(MemberMove.Expect member) {
        session.expect();
        if (expected.put(member.id(), member.connection()) != null) {
            session.gate().moveOver(); // an attempt before this one
        }
        waiting.put(member.id(), new Waiting(member, branch.now()));
        answer();
    }

    void forget(ConnectionId id) {
        if (take(id)) {
            session.leftOutside();
        }
    }

    private boolean take(ConnectionId id) {
        waiting.remove(id);
        boolean was = expected.remove(id) != null;
        if (was) {
            session.gate().moveOver();
        }
        return was;
    }

    boolean isWaitedFor() {
        return !waiting.isEmpty();
    }

    /** The branch may be ready now, or somebody has waited long enough. */
    void answer() {
        boolean ready = session.gate().isOpen() && parts.hearing().remote().knowsAll();
        for (Waiting each : List.copyOf(waiting.values())) {
            MemberMove.Expect member = each.member();
            boolean restored = session.gate().isOpen()
                    && member.takeover().filter(from -> ready || from.channel().alone()).isPresent();
            if (restored || (ready && member.session().equals(session.session()))) {
                waiting.remove(member.id());
                member.connection().tell(new MemberMove.Expected());
            } else if (member.takeover().isEmpty() // its standby has its own deadline
                    && (ready || branch.now() - each.sinceNanos() >= PATIENCE.toNanos())) {
                refuse(member.connection());
                forget(member.id());
            }
        }
    }

    /** @return whether the members here have other tracks by that: only if they had been told that it is gone */
    boolean arrive(MemberMove.Arrive arrival) {
        Member member = arrival.moved().member();
        ConnectionId id = member.connectionId();
        if (waiting.containsKey(id) || !take(id) || parts.members().here(id) != null) {
            refuse(arrival.connection());
            return false;
        }
        Belonging belonging = arrival.moved().belonging();
        ChannelTies ties = belonging.ties();
        long now = branch.now();
        parts.hearing().forgotten(ties.forgotten());
        ChannelMembers.Entry entry = new ChannelMembers.Entry(member, arrival.connection(), arrival.meter());
        boolean known = parts.members().arrive(entry, arrival.moved().transport(),
                now - TimeUnit.MILLISECONDS.toNanos(belonging.ageMillis()), belonging.moves(), ties.senders());
        boolean listed = known || !ties.counted();
        parts.places().locate(entry);
        parts.book().arrived(entry, listed, belonging.from());
        session.arrived(id);
        if (session.reports().arrived(entry, ties, now)) {
            session.gate().report();
        }
        if (listed) {
            parts.hearing().moved(id, entry.moves());
        } else {
            parts.hearing().away(parts.book().away());
        }
        if (listed && !known) {
            parts.events().createdElsewhere(entry, session.session(), now);
            parts.features().each(part -> part.announced(entry));
        }
        parts.events().arrived(entry, now);
        parts.features().each(part -> part.imported(entry, ties));
        session.register();
        arrived.add(entry);
        entry.actor.tell(new ConnectionCommand.Joined(branch.self(), session.session()));
        parts.features().each(part -> part.arrived(entry));
        return !known && !member.tracks().isEmpty();
    }

    /** The members here have been told what they are to get, if anything: who has come is told also if that is nothing. */
    void tracksTold() {
        arrived.stream().filter(entry -> entry.tracks().isEmpty())
                .forEach(entry -> entry.actor.tell(new ConnectionCommand.PeersChanged(List.of())));
        arrived.clear();
    }

    /** The channel is no more here. */
    void end() {
        expected.values().forEach(ComingMembers::refuse);
    }

    private static void refuse(ActorRef<ConnectionCommand> connection) {
        connection.tell(new ConnectionCommand.Ended(CloseReason.CHANNEL_UNAVAILABLE));
    }
}
