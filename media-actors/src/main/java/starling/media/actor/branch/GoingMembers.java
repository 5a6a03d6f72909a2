package starling.media.actor.branch;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.media.actor.command.MemberMove;
import starling.media.actor.elsewhere.Onward;
import starling.media.channel.FeatureState;
import starling.media.channel.NodeLife;
import starling.media.feature.MigrationEvents;
import starling.media.move.Belonging;
import starling.media.move.ChannelTies;
import starling.media.move.SessionPast;
import starling.media.port.MovedConnection;

/**
 * Members that move from this branch to other nodes. For those here such a one is elsewhere at once. It stays listed, and keeps its seat, until
 * the bookkeeping says that the next node has it: so every other branch has heard that before it hears that it is not here. Bounded by how many
 * can move in {@link #PATIENCE}. Part of {@link BranchActor}.
 */
final class GoingMembers {
    /** For a listed member to turn up; a bookkeeping that died is replaced by then. */
    static final Duration PATIENCE = Duration.ofSeconds(18);
    /** That one of the audience has arrived is said once, and nothing is lost if it is not heard. */
    static final Duration AUDIENCE_PATIENCE = Duration.ofSeconds(3);

    /** @param to where it went; the number of that node's life is 0 if it is not known */
    private record Departed(ChannelMembers.Entry entry, NodeLife to, int moves, long untilNanos) {}

    private final BranchContext branch;
    private final BranchParts parts;
    private final ChannelMembers members;
    private final BranchSession session;
    private final Onward onward;
    /** Since when. */
    private final Map<ConnectionId, Long> described = new HashMap<>();
    private final Map<ConnectionId, Departed> departed = new LinkedHashMap<>();
    /** Who is told so when the bookkeeping has been. */
    private final List<ChannelMembers.Entry> released = new ArrayList<>();
    /** Who takes along the numbers of those who are gone. */
    private Optional<ConnectionId> bearer = Optional.empty();

    GoingMembers(BranchContext branch, BranchParts parts, Onward onward) {
        this.branch = branch;
        this.parts = parts;
        this.members = parts.members();
        this.session = parts.session();
        this.onward = onward;
    }

    void describe(ConnectionId id) {
        ChannelMembers.Entry entry = members.here(id);
        if (entry != null && !entry.announced()) {
            parts.hearing().announceEarly();
        }
        if (entry == null || !entry.announced()) {
            return;
        }
        long now = branch.now();
        described.put(id, now);
        bearer = bearer.filter(described::containsKey).or(() -> Optional.of(id));
        entry.actor
                .tell(describe(entry, branch.tally().share(bearer.equals(Optional.of(id))), session.reports().past(now),
                        branch.node().events().luggage(id), parts.features().freezing(id)));
    }

    /** Describes a participant that stays, for its standby. */
    MemberMove.Described copy(ChannelMembers.Entry entry) {
        MemberMove.Described copy = describe(entry, branch.tally().share(false), Optional.empty(),
                branch.node().events().checkpointState(entry.id()), List.of());
        if (!described.containsKey(entry.id())) { // a migration that is under way goes on
            parts.features().each(part -> part.stayed(entry.id()));
        }
        return copy;
    }

    private MemberMove.Described describe(ChannelMembers.Entry entry, ChannelTies.Share share,
            Optional<SessionPast> past, Map<String, String> luggage, List<FeatureState> states) {
        ConnectionId id = entry.id();
        onward.watch(id);
        ChannelTies ties = new ChannelTies(entry.counted,
                session.reports().createdAt(id).map(Instant::toString).orElse(""),
                entry.tracks().stream().map(track -> track.source().connection()).distinct().toList(),
                ChannelTies.NONE.withheld(), share, parts.hearing().remote().forgotten(), past,
                ChannelTies.NONE.moderation(), states);
        MigrationEvents.Snapshot snapshot = parts.features().export(entry.member, ties);
        return new MemberMove.Described(snapshot.member(),
                new Belonging(branch.node().cluster().nodeName(), entry.moves() + 1, session.session(),
                        TimeUnit.NANOSECONDS.toMillis(entry.ageNanos(branch.now())), luggage, snapshot.ties()));
    }

    void stay(ConnectionId id) {
        described.remove(id);
        parts.features().each(part -> part.stayed(id));
    }

    void depart(MovedConnection moved) {
        ChannelMembers.Entry entry = members.here(moved.member().connectionId());
        if (entry != null && entry.announced()) {
            depart(entry, parts.hearing().remote().branchOn(moved.to()).orElse(new NodeLife(moved.to(), 0)),
                    moved.belonging().moves(), moved.transport());
        }
    }

    /** A connection has ended here. True: another node had taken it over without saying so in time, and tells its end. */
    boolean goesOnElsewhere(ConnectionId id) {
        ChannelMembers.Entry entry = members.here(id);
        if (entry == null) {
            return false;
        }
        Optional<Onward.Heard> heard = onward.after(id, entry.moves());
        if (heard.isPresent()) {
            depart(entry, heard.get().node(), heard.get().moves(), entry.transport());
        } else {
            described.remove(id);
            onward.forget(id);
        }
        return heard.isPresent();
    }

    private void depart(ChannelMembers.Entry entry, NodeLife to, int moves, TransportKind transport) {
        session.reports().movedAway(entry, branch.now());
        ConnectionId id = entry.member.connectionId();
        Optional<Onward.Heard> heard = onward.after(id, entry.moves());
        described.remove(id);
        onward.watch(id);
        parts.features().each(part -> part.departed(id));
        parts.book().departed(entry);
        if (entry.counted) {
            members.remove(id);
            session.reports().departed(entry);
            parts.hearing().away(parts.book().away());
        } else {
            ChannelMembers.Known known = members.moved(entry, entry.member, heard.map(Onward.Heard::node).orElse(to),
                    transport, heard.map(Onward.Heard::moves).orElse(moves));
            parts.hearing().moved(id, known.moves());
            parts.places().locate(known);
            heard.ifPresent(there -> parts.features().each(part -> part.locatedElsewhere(known)));
            heard.filter(Onward.Heard::ended).ifPresent(there -> parts.hearing().vanished(id, there.moves()));
        }
        members.departed(entry);
        departed.put(id, new Departed(entry, to, moves,
                branch.now() + (entry.counted ? AUDIENCE_PATIENCE : PATIENCE).toNanos()));
        session.gate().moveBegins();
        session.register();
    }

    /** One who may not have been released yet is back: it is listed anew, and keeps its seat. */
    void returned(ConnectionId id) {
        Optional.ofNullable(departed.get(id)).ifPresent(this::release);
    }

    /** Who went to a node that is gone, and was not heard of there, is lost with it. */
    void nodeGone(NodeLife life) {
        List<Departed> lost = departed.values().stream().filter(each -> each.to().equals(life) && !isHeardOf(each))
                .toList();
        lost.forEach(this::giveUp);
        if (!lost.isEmpty()) {
            parts.hearing().lost(life, lost.stream().map(each -> each.entry().member.connectionId()).toList());
        }
    }

    /** Lets go of those who have been heard of, or will not be. To be followed by {@link #changesTold}. */
    void settle() {
        long now = branch.now();
        for (Departed each : List.copyOf(departed.values())) {
            if (isHeardOf(each)) {
                unlist(each);
            } else if (now - each.untilNanos() >= 0) {
                giveUp(each);
            }
        }
    }

    /** Who was described long ago has stayed. */
    void expire() {
        described.entrySet().stream().filter(each -> branch.now() - each.getValue() >= MemberMove.DESCRIBED.toNanos())
                .map(Map.Entry::getKey).toList().forEach(this::stay);
    }

    /** The bookkeeping has been told who is not here any more. */
    void changesTold() {
        if (!released.isEmpty()) {
            idleIfEmpty();
        }
        for (ChannelMembers.Entry entry : released) {
            parts.events().released(entry);
            entry.actor.tell(new MemberMove.Released());
        }
        released.clear();
    }

    /** Nobody may be left. A branch whose last member has moved away ends as soon as another one tells of the session. */
    private void idleIfEmpty() {
        session.idleIfEmpty();
        if (members.isEmpty() && !session.gate().isBusy() && !parts.hearing().isAlone()) {
            session.vacate();
            parts.hearing().idle();
        }
    }

    /** Who may have fallen silent here, and is not known to have arrived. */
    Stream<Member> underWay() {
        return Stream.concat(described.keySet().stream().map(members::here).filter(Objects::nonNull),
                departed.values().stream().map(Departed::entry)).map(entry -> entry.member);
    }

    /** Whether it is not known yet that everybody has arrived. */
    boolean isWaiting() {
        return !departed.isEmpty();
    }

    /** The channel is no more here. */
    void end() {
        List.copyOf(departed.values()).forEach(this::release);
        released.forEach(entry -> entry.actor.tell(new MemberMove.Released()));
    }

    private boolean isHeardOf(Departed member) {
        return onward.after(member.entry().member.connectionId(), member.entry().moves()).isPresent();
    }

    private void giveUp(Departed member) {
        if (!member.entry().counted) {
            parts.hearing().vanished(member.entry().member.connectionId(), member.moves());
        }
        unlist(member);
    }

    private void unlist(Departed member) {
        ConnectionId id = member.entry().member.connectionId();
        parts.book().left(id);
        session.gate().left(id);
        release(member);
    }

    private void release(Departed member) {
        ConnectionId id = member.entry().member.connectionId();
        departed.remove(id);
        onward.forget(id);
        session.gate().moveOver();
        released.add(member.entry());
    }
}
