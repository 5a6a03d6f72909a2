package starling.media.actor.branch;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.media.actor.command.ConnectionCommand;
import starling.media.port.NodeContext;

/**
 * The notify events of one channel for its members on this node: each is written once, whoever it is about, and waits for
 * {@link #flush} so that lists of tracks go out first. Where many are to be told, events wait a moment for each other, too;
 * newcomers hear of themselves at once. Nothing is written if nobody is to be told. Not thread safe.
 */
final class ChannelEvents {
    /** Between two {@code connection.updated} of one connection. */
    static final Duration UPDATE_INTERVAL = Duration.ofMinutes(1);
    /**
     * In a larger channel a connection's update goes to itself only: the number of frames would grow with the square of
     * the members.
     */
    static final int MAX_MEMBERS_FOR_SHARED_UPDATES = 100;
    /** With more members here, events wait for each other. */
    static final int MAX_MEMBERS_TOLD_AT_ONCE = 100;
    /** So that 2,000 messages a second tell of them, however many members and events there are. */
    static final Duration TIME_FOR_EACH_MEMBER = Duration.ofNanos(500_000);
    static final Duration LONGEST_WAIT = Duration.ofSeconds(1);
    /** At least, between two events that a crowd's audience hears of itself. */
    static final Duration AUDIENCE_INTERVAL = Duration.ofSeconds(1);

    /** @param json written when it is sent: it may be long, and there may be many */
    private record Welcome(ConnectionId newcomer, Supplier<List<String>> json) {}

    private final NodeContext node;
    private final ChannelMembers members;
    private final List<Welcome> welcomes = new ArrayList<>();
    private final EventRound round;
    private final MetadataAllowance allowance = new MetadataAllowance();
    private final UpdateSchedule updates = new UpdateSchedule(UPDATE_INTERVAL);
    /** When the first event came that waits. */
    private long waitingSinceNanos;

    ChannelEvents(NodeContext node, ChannelMembers members) {
        this.node = node;
        this.members = members;
        this.round = new EventRound(node.clocks().nanos());
    }

    /**
     * A member of this node was announced: it is told of everybody else, wherever they are; one of a crowd's audience, of
     * those who may send.
     */
    void createdHere(ChannelMembers.Known newcomer, SessionId session, long nowNanos) {
        updates.add(newcomer.member.connectionId(), 0, nowNanos);
        if (isSilent()) {
            return;
        }
        ChannelCounts counts = members.counts();
        Member member = newcomer.member;
        TransportKind transport = newcomer.transport();
        Collection<ChannelMembers.Known> told = isCrowd() && !member.role().sends()
                ? members.senders()
                : members.announced();
        List<Member> others = told.stream().map(other -> other.member).toList();
        Instant now = node.clocks().instant();
        welcomes.add(new Welcome(member.connectionId(),
                () -> List.of(Notify.createdForNewcomer(member, session, transport, counts, others, now))));
        add(member, Notify.created(allowance.pass(member, nowNanos), session, transport, counts, now), nowNanos);
    }

    /** One has moved here, of whom everybody knows. */
    void arrived(ChannelMembers.Entry entry, long nowNanos) {
        updates.add(entry.member.connectionId(), entry.ageNanos(nowNanos), nowNanos);
    }

    /** One who has moved away is told what waits, and nothing more. */
    void released(ChannelMembers.Entry entry) {
        round.tellLast(entry, isCrowd());
        members.released(entry);
    }

    void createdElsewhere(ChannelMembers.Known newcomer, SessionId session, long nowNanos) {
        updates.add(newcomer.member.connectionId(), newcomer.ageNanos(nowNanos), nowNanos);
        if (!isSilent()) {
            add(newcomer.member, Notify.created(allowance.pass(newcomer.member, nowNanos), session,
                    newcomer.transport(), members.counts(), node.clocks().instant()), nowNanos);
        }
    }

    void destroyed(ChannelMembers.Known gone, SessionId session, long nowNanos) {
        if (!isSilent()) {
            add(gone.member, Notify.destroyed(allowance.pass(gone.member, nowNanos), session, gone.transport(),
                    members.counts(), gone.minutes(nowNanos), node.clocks().instant()), nowNanos);
        }
    }

    /** For one member here, behind its welcome. */
    void toOne(ConnectionId id, List<String> told) {
        if (!told.isEmpty() && !isSilent()) {
            welcomes.add(new Welcome(id, () -> told));
        }
    }

    void toOthers(Member about, String json, EventRound.Kind kind) {
        if (!isSilent()) {
            add(new EventRound.Event(about, members.announcements(), json, kind), node.clocks().nanos());
        }
    }

    /** Tells of those who have been there for another minute. */
    void update(SessionId session, long nowNanos) {
        boolean shared = members.announcedSize() <= MAX_MEMBERS_FOR_SHARED_UPDATES;
        updates.due(id -> members.announced(id) != null, nowNanos)
                .forEach(id -> updated(requireNonNull(members.announced(id)), shared, session, nowNanos));
    }

    /** There are more or fewer members, and no event tells of whom: one about somebody here has the new counts. */
    void recounted(SessionId session, long nowNanos) {
        visibleHere().filter(entry -> !entry.member.role().sends()).findFirst().or(() -> visibleHere().findFirst())
                .ifPresent(entry -> updated(entry, true, session, nowNanos));
    }

    private Stream<ChannelMembers.Entry> visibleHere() {
        return members.announcedHere().stream().filter(entry -> !entry.member.rights().hidden());
    }

    /** How long until {@link #update} or {@link #flush} has something to tell; {@link Long#MAX_VALUE}: they have not. */
    long waitNanos(long nowNanos) {
        return Math.min(updates.waitNanos(nowNanos), roundWaitNanos(nowNanos));
    }

    /** Sends what need not wait any longer. */
    void flush(long nowNanos) {
        for (Welcome welcome : welcomes) {
            ChannelMembers.Entry newcomer = members.here(welcome.newcomer());
            if (newcomer != null) {
                newcomer.actor.tell(new ConnectionCommand.Notified(welcome.json().get()));
            }
        }
        welcomes.clear();
        if (roundWaitNanos(nowNanos) > 0) {
            return;
        }
        if (isCrowd()) {
            round.tellCrowd(members.listeners(), Math.max(AUDIENCE_INTERVAL.toNanos(), toTellAllNanos()),
                    nowNanos);
        } else {
            round.tell(members.listeners());
        }
    }

    private long roundWaitNanos(long nowNanos) {
        long longest = members.announcedHere().size() <= MAX_MEMBERS_TOLD_AT_ONCE
                ? 0
                : Math.min(LONGEST_WAIT.toNanos(), toTellAllNanos());
        return Math.min(round.waitNanos(nowNanos), round.isEmpty()
                ? Long.MAX_VALUE
                : Math.max(0, waitingSinceNanos + longest - nowNanos));
    }

    private long toTellAllNanos() {
        return TIME_FOR_EACH_MEMBER.multipliedBy(members.announcedHere().size()).toNanos();
    }

    private void add(Member about, String json, long nowNanos) {
        add(new EventRound.Event(about, members.announcements(), json, EventRound.Kind.CONNECTION), nowNanos);
    }

    private void add(EventRound.Event event, long nowNanos) {
        if (event.about().rights().hidden()) {
            return;
        }
        if (round.isEmpty()) {
            waitingSinceNanos = nowNanos;
        }
        round.add(event);
    }

    /** @param shared whether others are told, too */
    private void updated(ChannelMembers.Known member, boolean shared, SessionId session, long nowNanos) {
        if (isSilent() || !shared && !(member instanceof ChannelMembers.Entry)) {
            return;
        }
        String json = Notify.updated(member.member, session, member.transport(), members.counts(),
                member.minutes(nowNanos), node.clocks().instant());
        if (shared) {
            add(member.member, json, nowNanos);
        }
        if (member instanceof ChannelMembers.Entry entry) { // whom an event is about, the round does not tell
            entry.actor.tell(new ConnectionCommand.Notified(json));
        }
    }

    private boolean isCrowd() {
        return members.announcedSize() > node.settings().signaling().notifyAudience();
    }

    private boolean isSilent() {
        return !node.settings().signaling().notifies() || members.listeners().isEmpty();
    }
}
