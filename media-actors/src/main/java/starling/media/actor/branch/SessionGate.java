package starling.media.actor.branch;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.SessionTerms;
import starling.core.rights.Identity;
import starling.core.rights.Moderation;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.roster.Roster;
import starling.media.channel.BranchNews;
import starling.media.channel.BranchNews.SessionPhase;
import starling.media.channel.HubNews;
import starling.media.port.NodeContext;
import starling.media.port.SessionPort;

/**
 * The way into a channel's session on this node: holds those who want to enter until the session has begun, which the first of
 * them brings about, and, if it has a limit, until they are given seats. Of a channel on several nodes its bookkeeping says which
 * branch begins the session and gives the seats; a channel on one node decides here. Bounded by the node's limit of connections.
 * Part of {@link BranchActor}, whose timers it uses.
 */
final class SessionGate {
    /** So often the bookkeeping is asked again while somebody waits. */
    static final Duration RETRY = Duration.ofSeconds(2);
    /** A bookkeeping that says nothing for so long is not going to; longer than one that died takes to be replaced. */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Behind the gate. */
    interface Door {
        /** What ends the connection of one who may not enter; empty: he may. */
        Optional<ConnectionCommand> refusal(Member member, Identity identity);

        /** Whether it has to stay in the waiting room. */
        boolean holds(BranchCommand.Join join);

        /** One that was held is gone. */
        void leftOutside(ConnectionId id);

        void enter(BranchCommand.Join join);

        /** The channel's session is this one. */
        void adopt(SessionId session);

        /**
         * The session has begun.
         *
         * @param here whether this branch began it
         */
        void opened(SessionTerms terms, boolean here);

        /** It goes on with these. */
        void changed(SessionTerms terms);

        /** The session has not begun, and nobody waits for it any more. */
        void abandoned();
    }

    /** Who was asked whether the session may begin has answered; empty: it may not. */
    record Answered(Optional<SessionTerms> terms) implements BranchCommand {}

    record Retry() implements BranchCommand {}

    private final BranchContext branch;
    private final NodeContext node;
    private final boolean shared;
    private final ChannelMembers members;
    private final ChannelReports reports;
    private final Roster roster;
    private final Door door;
    private final Map<ConnectionId, BranchCommand.Join> waiting = new LinkedHashMap<>();
    /** Those in the waiting room. They need no seat, and get no answer from the coordinator. */
    private final Map<ConnectionId, BranchCommand.Join> held = new LinkedHashMap<>(0);
    private final SessionSeats seats;
    private SessionPhase phase = SessionPhase.IDLE;
    private SessionTerms terms = SessionTerms.NONE;
    /** The first participant that still waits. It contributes to the terms if the session begins here. */
    private Optional<Member> first = Optional.empty();
    private boolean firstIsGuest;
    private CompletionStage<Optional<SessionTerms>> asked;
    private long heardNanos;
    /** Whether this branch has failed to begin the session, and has not heard of the next one. */
    private boolean failed;

    /** @param shared whether other nodes may have branches */
    SessionGate(BranchContext branch, boolean shared, ChannelMembers members, ChannelReports reports, Roster roster,
            Door door) {
        this.branch = branch;
        this.node = branch.node();
        this.seats = new SessionSeats(branch);
        this.shared = shared;
        this.members = members;
        this.reports = reports;
        this.roster = roster;
        this.door = door;
    }

    /** Whether the session has begun. */
    boolean isOpen() {
        return phase == SessionPhase.OPEN;
    }

    SessionTerms terms() {
        return terms;
    }

    /** The session began on a node that has died. The next summary reports it. */
    void restore(SessionTerms known) {
        if (phase == SessionPhase.IDLE) {
            phase = SessionPhase.OPEN;
            terms = known;
            door.opened(known, false);
        } else if (phase == SessionPhase.WAITING) {
            open(known, false);
        }
    }

    /** Whether the channel may not end yet: somebody waits or moves, or an answer is to come. */
    boolean isBusy() {
        return !waiting.isEmpty() || roster.has(Roster.State.WAITING) || phase == SessionPhase.ASKING
                || roster.hasMigrations();
    }

    void join(BranchCommand.Join join) {
        ConnectionId id = join.member().connectionId();
        heardNanos = waiting.isEmpty() ? branch.now() : heardNanos;
        waiting.put(id, join);
        if (phase == SessionPhase.IDLE) {
            begin();
        } else if (phase == SessionPhase.OPEN && fits(join)) {
            if (terms.limited() && shared) {
                want(List.of(id));
            } else {
                enterOrRefuse(id);
            }
        }
    }

    /** A participant is about to arrive, so the session has begun on another node. */
    void expect() {
        if (phase == SessionPhase.IDLE && shared) {
            begin();
        }
    }

    /** An expected participant does not arrive. */
    void notArriving() {
        if (!isBusy() && phase == SessionPhase.WAITING) {
            phase = SessionPhase.IDLE;
            report();
            door.abandoned();
        }
    }

    /** Who has moved here keeps his seat; the bookkeeping hears of that with his arrival. */
    void arrived(ConnectionId id) {
        if (shared && terms.limited()) {
            seats.take(id);
        }
    }

    /** Whether the member may be in the session now. If not, it is refused or held. */
    private boolean fits(BranchCommand.Join join) {
        ConnectionId id = join.member().connectionId();
        Optional<ConnectionCommand> refusal = door.refusal(join.member(), join.identity());
        if (refusal.isEmpty() && door.holds(join)) {
            waiting.remove(id);
            held.put(id, join);
            roster.hold(id);
            return false;
        }
        refusal = refusal.or(() -> terms.conflict(join.member()).map(ConnectionCommand.Ended::new));
        refusal.ifPresent(how -> refuse(id, how));
        return refusal.isEmpty();
    }

    /** Decides again about those in the waiting room. */
    void reconsider() {
        for (BranchCommand.Join join : List.copyOf(held.values())) {
            ConnectionId id = join.member().connectionId();
            Optional<ConnectionCommand> refusal = door.refusal(join.member(), join.identity());
            if (refusal.isPresent()) {
                refuse(id, refusal.get());
            } else if (!door.holds(join)) {
                held.remove(id);
                roster.leave(id);
                join(join);
            }
        }
    }

    /** A connection is gone. */
    void left(ConnectionId id) {
        if (held.remove(id) != null) {
            roster.leave(id);
            door.leftOutside(id);
        }
        boolean waited = waiting.remove(id) != null;
        if (seats.has(id) || waited && shared && terms.limited()) {
            seats.free(id);
        }
    }

    /** Tells the bookkeeping what is known here, and again who waits for a seat; a channel on one node reports only if its terms can change. */
    void report() {
        if (!shared && !terms.canChange()) {
            return;
        }
        seats.report(reports.sessionId(), reports.standing(phase, terms));
        if (shared && phase == SessionPhase.OPEN && terms.limited() && !waiting.isEmpty()) {
            want(List.copyOf(waiting.keySet()));
        }
    }

    /** From time to time: seats of those who have left, and of whom the bookkeeping has not heard it, come free. */
    void check() {
        if (terms.limited()) {
            report();
        }
    }

    private void want(List<ConnectionId> connections) {
        seats.want(connections);
        retryLater();
    }

    /** The one who was asked has answered; empty: the session may not begin. */
    void answered(Optional<SessionTerms> answer) {
        asked = null;
        if (answer.isPresent()) {
            open(begunWith(answer.get()), true);
            return;
        }
        phase = SessionPhase.IDLE;
        if (shared) {
            failed = true;
            node.cluster().tell(new BranchNews.SessionFailed(branch.channel(), branch.life()));
        } else {
            door.adopt(SessionId.random(node.random()));
        }
        abandon(CloseReason.SESSION_WEBHOOK_ERROR);
    }

    void heard(HubNews.OfSession news) {
        if (news.life() != branch.life()) {
            return;
        }
        heardNanos = branch.now();
        if (news instanceof HubNews.OpenSession open) {
            openHere(open.session());
        } else if (news instanceof HubNews.SessionOpen open && phase != SessionPhase.ASKING) {
            goesOn(open.session(), open.terms());
        } else if (news instanceof HubNews.SessionFailed over) {
            failed(over.next());
        } else if (news instanceof HubNews.Seats given && seats.areOf(given)) {
            given.given().forEach(this::seat);
            given.refused().forEach(id -> refuse(id, CloseReason.CONNECTION_LIMIT));
        } else if (news instanceof HubNews.Teller teller && shared && phase == SessionPhase.OPEN) {
            reports.teller(teller.teller());
        }
        // SessionOpening: that something was heard is all it says.
    }

    /** A session of this node alone stays what it is, apart from the terms that can change. */
    private void goesOn(SessionId session, SessionTerms now) {
        if (shared) {
            door.adopt(session);
        } else if (!terms.canChange() || !now.canChange()) {
            return;
        }
        if (phase != SessionPhase.OPEN) {
            open(now, false);
        } else if (!terms.updatedBy(now).equals(terms)) {
            terms = terms.updatedBy(now);
            door.changed(terms);
            report();
        }
    }

    void retry() {
        if (waiting.isEmpty()) {
            return;
        }
        if (phase != SessionPhase.ASKING && branch.now() - heardNanos > PATIENCE.toNanos()) {
            phase = phase == SessionPhase.OPEN ? phase : SessionPhase.IDLE;
            abandon(CloseReason.CHANNEL_UNAVAILABLE);
            return;
        }
        report();
        retryLater();
    }

    /**
     * The channel ends here.
     *
     * @param late is called if the session begins after all
     */
    void stop(Runnable late) {
        refuseAll(CloseReason.CHANNEL_UNAVAILABLE);
        List.copyOf(held.keySet()).forEach(id -> refuse(id, CloseReason.CHANNEL_UNAVAILABLE));
        if (asked != null) {
            asked.whenComplete((answer, failure) -> {
                if (failure == null && answer.isPresent()) {
                    late.run();
                }
            });
        }
    }

    private void begin() {
        phase = SessionPhase.WAITING;
        if (!shared) {
            openHere(reports.sessionId());
            return;
        }
        if (!failed) {
            report();
        }
        retryLater();
    }

    private void openHere(SessionId session) {
        if (phase != SessionPhase.WAITING) {
            report();
            return;
        }
        if (waiting.isEmpty() && roster.hasMigrations()) {
            return; // the bookkeeping has not heard yet from the branch that has the session
        }
        door.adopt(session);
        SessionTerms proposed = begunWith(SessionTerms.NONE);
        SessionPort application = node.approval().sessions();
        if (!application.asks()) {
            open(proposed, true);
            return;
        }
        phase = SessionPhase.ASKING;
        reports.terms(proposed);
        asked = application.created(reports.session());
        asked.whenComplete((answer, failure) -> branch.self()
                .tell(new Answered(failure == null ? answer : Optional.empty())));
    }

    /** Who waited first may have gone meanwhile. */
    private SessionTerms begunWith(SessionTerms given) {
        waiting.values().stream().findFirst().ifPresent(join -> {
            first = Optional.of(join.member());
            firstIsGuest = Moderation.NONE.holds(join.member().clientId(), join.member().rights(), join.identity(),
                    false);
        });
        return node.settings().signaling().defaults().sessionTerms(given, first).withBegunByGuest(firstIsGuest);
    }

    private void open(SessionTerms newTerms, boolean here) {
        phase = SessionPhase.OPEN;
        terms = newTerms;
        door.opened(newTerms, here);
        List.copyOf(waiting.values()).forEach(this::fits);
        report();
        if (!terms.limited() || !shared) {
            for (BranchCommand.Join join : List.copyOf(waiting.values())) {
                if (fits(join)) { // again, because those before it count now
                    enterOrRefuse(join.member().connectionId());
                }
            }
        }
    }

    private void failed(SessionId next) {
        if (phase == SessionPhase.ASKING || phase == SessionPhase.OPEN) {
            return;
        }
        door.adopt(next);
        if (!failed) {
            phase = SessionPhase.IDLE;
            abandon(CloseReason.SESSION_WEBHOOK_ERROR);
        }
        failed = false;
        report();
    }

    private void enterOrRefuse(ConnectionId id) {
        if (terms.admits(members.size())) {
            enter(id);
        } else {
            refuse(id, CloseReason.CONNECTION_LIMIT);
        }
    }

    private void seat(ConnectionId id) {
        BranchCommand.Join join = waiting.get(id);
        if (join != null && fits(join)) { // the channel may have been locked meanwhile
            seats.take(id);
            enter(id);
        } else if (!seats.has(id)) {
            seats.free(id);
        }
    }

    private void enter(ConnectionId id) {
        door.enter(waiting.remove(id));
    }

    private void refuse(ConnectionId id, CloseReason reason) {
        refuse(id, new ConnectionCommand.Ended(reason));
    }

    private void refuse(ConnectionId id, ConnectionCommand how) {
        BranchCommand.Join join = waiting.getOrDefault(id, held.get(id));
        if (join != null) {
            left(id);
            join.connection().tell(how);
        }
    }

    private void refuseAll(CloseReason reason) {
        List.copyOf(waiting.keySet()).forEach(id -> refuse(id, reason));
    }

    private void abandon(CloseReason reason) {
        refuseAll(reason);
        door.abandoned();
    }

    private void retryLater() {
        branch.later(new Retry(), RETRY);
    }
}
