package starling.media.actor.branch;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.roster.CoordinatorStream;
import starling.media.actor.roster.Deadline;
import starling.media.actor.roster.Roster;
import starling.media.channel.FeatureState;
import starling.media.channel.NodeLife;
import starling.media.feature.MigrationEvents;
import starling.media.move.Belonging;
import starling.media.move.ChannelTies;
import starling.media.move.SessionPast;
import starling.media.port.MovedConnection;

/** Carries out the steps of participants that leave this node, or arrive by a migration or a takeover. Clients see neither. Part of {@link BranchActor}. */
@NullMarked
final class Migrations {

    private static final ConnectionCommand UNAVAILABLE = new ConnectionCommand.Ended(CloseReason.CHANNEL_UNAVAILABLE);

    private final BranchContext branch;
    private final Roster roster;
    private final CoordinatorStream stream;
    private final ChannelMembers members;
    private final BranchBook book;
    private final ChannelEvents events;
    private final LocalFeatures features;
    private final BranchSession session;
    private final CoordinatorLink link;
    private final Presence presence;
    /** Both are answered by the next flush. */
    private final List<ChannelMembers.Entry> arrived = new ArrayList<>(0);
    private final List<ChannelMembers.Entry> released = new ArrayList<>(0);
    /** The one frozen participant that takes along the session's counts of ended connections. */
    private @Nullable ConnectionId carrier;

    Migrations(BranchContext branch, Roster roster, CoordinatorStream stream, ChannelMembers members, BranchBook book,
            ChannelEvents events, LocalFeatures features, BranchSession session, CoordinatorLink link,
            Presence presence) {
        this.branch = branch;
        this.roster = roster;
        this.stream = stream;
        this.members = members;
        this.book = book;
        this.events = events;
        this.features = features;
        this.session = session;
        this.link = link;
        this.presence = presence;
    }

    void onStep(MemberMove step) {
        if (step instanceof MemberMove.Expect expect) {
            roster.expectArrival(expect);
            session.expect();
            answer(expect);
        } else if (step instanceof MemberMove.Forget forget) {
            if (roster.cancelArrival(forget.id())) {
                session.notArriving();
            }
        } else if (step instanceof MemberMove.Arrive arrive) {
            arrive(arrive);
        } else if (step instanceof MemberMove.Describe describe) {
            freeze(describe.id());
        } else if (step instanceof MemberMove.Stay stay) {
            roster.stay(stay.id());
            features.each(part -> part.stayed(stay.id()));
        } else if (step instanceof MemberMove.Depart depart) {
            MovedConnection moved = depart.moved();
            NodeLife target = stream.node(moved.to()).orElse(new NodeLife(moved.to(), 0));
            depart(moved.member().connectionId(), new Roster.Location(target, moved.belonging().moves()),
                    moved.transport());
        }
    }

    /** A connection may arrive once this node is in its session and knows all senders. A channel that was on one node has no others to wait for. */
    void answer(MemberMove.Expect arrival) {
        boolean open = session.gate().isOpen();
        boolean ready = open && stream.knowsAllNodes();
        if (arrival.takeover().map(takeover -> ready || (open && takeover.channel().alone()))
                .orElse(ready && arrival.session().equals(session.session()))) {
            roster.acceptArrival(arrival.id());
            arrival.connection().tell(new MemberMove.Expected());
        } else if (ready) {
            roster.cancelArrival(arrival.id());
            refuse(arrival.connection());
        }
    }

    void refuse(ActorRef<ConnectionCommand> connection) {
        connection.tell(UNAVAILABLE);
        session.notArriving();
    }

    private void arrive(MemberMove.Arrive arrival) {
        ConnectionId id = arrival.moved().member().connectionId();
        if (!roster.mayArrive(id)) {
            roster.cancelArrival(id);
            refuse(arrival.connection());
            return;
        }
        Belonging state = arrival.moved().belonging();
        ChannelTies ties = state.ties();
        long now = branch.now();
        ChannelMembers.Entry entry = new ChannelMembers.Entry(arrival.moved().member(), arrival.connection(),
                arrival.meter());
        boolean known = members.arrive(entry, arrival.moved().transport(),
                now - TimeUnit.MILLISECONDS.toNanos(state.ageMillis()), state.moves(), ties.senders());
        boolean listed = known || !ties.counted();
        roster.arrive(id, state.moves());
        link.onArrival(id);
        presence.located(entry);
        book.arrived(entry, listed, state.from());
        session.arrived(id);
        if (session.reports().arrived(entry, ties, now)) {
            session.gate().report();
        }
        stream.audience().forgotten(ties.forgotten());
        countAudience();
        if (listed && !known) {
            events.createdElsewhere(entry, session.session(), now);
            features.each(part -> part.announced(entry));
        }
        events.arrived(entry, now);
        features.each(part -> part.imported(entry, ties));
        session.register();
        arrived.add(entry);
        entry.send(new ConnectionCommand.Joined(branch.self(), session.session()));
        features.each(part -> part.arrived(entry));
    }

    /** A viewer that migrates counts on its new node before the coordinator reports that. */
    private void countAudience() {
        stream.audience().away(book.away().orElse(ChannelCounts.NONE));
        presence.countAudience();
    }

    private void freeze(ConnectionId id) {
        if (roster.state(id) == Roster.State.JOINING) {
            presence.announceHeld();
        }
        ChannelMembers.Entry entry = members.here(id);
        if (entry == null || !entry.announced()) {
            return;
        }
        if (carrier == null || members.here(carrier) == null || roster.state(carrier) == Roster.State.LOCAL) {
            carrier = id;
        }
        roster.freeze(id);
        entry.send(describe(entry, branch.tally().share(id.equals(carrier)), session.reports().past(branch.now()),
                branch.node().events().luggage(id), features.freezing(id)));
    }

    /** Describes a participant that stays, for its standby. */
    MemberMove.Described copy(ChannelMembers.Entry entry) {
        MemberMove.Described copy = describe(entry, branch.tally().share(false), Optional.empty(),
                branch.node().events().checkpointState(entry.id()), List.of());
        if (roster.state(entry.id()) != Roster.State.FROZEN) {
            features.each(part -> part.stayed(entry.id()));
        }
        return copy;
    }

    private MemberMove.Described describe(ChannelMembers.Entry entry, ChannelTies.Share share,
            Optional<SessionPast> past, Map<String, String> nodeState, List<FeatureState> states) {
        ChannelTies ties = new ChannelTies(entry.counted,
                session.reports().createdAt(entry.id()).map(Instant::toString).orElse(""),
                entry.tracks().stream().map(track -> track.source().connection()).distinct().toList(),
                ChannelTies.NONE.withheld(), share, stream.audience().forgotten(), past,
                ChannelTies.NONE.moderation(), states);
        MigrationEvents.Snapshot snapshot = features.export(entry.member, ties);
        return new MemberMove.Described(snapshot.member(),
                new Belonging(branch.node().cluster().nodeName(), entry.moves() + 1, session.session(),
                        TimeUnit.NANOSECONDS.toMillis(entry.ageNanos(branch.now())), nodeState, snapshot.ties()));
    }

    /** The participant continues on the target, unless the roster knows of a later node already. */
    void depart(ConnectionId id, Roster.Location target, TransportKind transport) {
        ChannelMembers.Entry entry = members.here(id);
        if (entry == null || !entry.announced()) {
            return;
        }
        session.reports().movedAway(entry, branch.now());
        features.each(part -> part.departed(id));
        book.departed(entry);
        if (entry.counted) {
            members.remove(id);
            session.reports().departed(entry);
            countAudience();
        } else {
            Optional<Roster.Location> successor = roster.successor(id);
            Roster.Location there = successor.orElse(target);
            ChannelMembers.Known known = members.moved(entry, entry.member, there.node(), transport, there.epoch());
            presence.located(known);
            successor.ifPresent(any -> features.each(part -> part.locatedElsewhere(known)));
        }
        members.departed(entry);
        roster.depart(id, target, entry.counted ? Deadline.VIEWER_HANDOVER : Deadline.HANDOVER);
        session.register();
    }

    /** One that has come back meanwhile keeps its seat, and is listed with its new epoch. */
    void release(ConnectionId id) {
        if (members.here(id) == null) {
            book.unlist(id);
            session.gate().left(id);
        }
        released.add(requireNonNull(members.leaving(id)));
    }

    /** Those whose state may have been copied, and whose target has not listed them yet. */
    Stream<Member> underWay() {
        return Stream.concat(roster.waitingIn(Roster.State.FROZEN).map(members::here),
                roster.waitingIn(Roster.State.LEAVING).map(members::leaving))
                .map(entry -> requireNonNull(entry).member);
    }

    /** The connections have got their tracks. One that has arrived waits for that list even if it is empty. */
    void afterTracks() {
        arrived.stream().filter(entry -> entry.tracks().isEmpty())
                .forEach(entry -> entry.send(new ConnectionCommand.PeersChanged(List.of())));
        arrived.clear();
    }

    /** The coordinator has been sent the departures. If the last participant has gone, another node takes the session over, and this one can stop. */
    void afterChanges() {
        if (released.isEmpty()) {
            return;
        }
        session.idleIfEmpty();
        if (members.isEmpty() && !session.gate().isBusy() && !link.isAlone()) {
            session.vacate();
            link.askToEnd();
        }
        for (ChannelMembers.Entry entry : released) {
            events.released(entry);
            entry.send(new MemberMove.Released());
        }
        released.clear();
    }

    void close() {
        roster.expected().forEach(arrival -> arrival.connection().tell(UNAVAILABLE));
        Stream.concat(released.stream(), roster.waitingIn(Roster.State.LEAVING).map(members::leaving))
                .forEach(entry -> requireNonNull(entry).send(new MemberMove.Released()));
    }
}
