package starling.media.actor.branch;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.id.ConnectionId;
import starling.core.member.MemberFacts;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ControlQueue;
import starling.media.actor.roster.CoordinatorStream;
import starling.media.actor.roster.Deadline;
import starling.media.actor.roster.Roster;
import starling.media.channel.BranchNews;
import starling.media.channel.PendingTakeovers;
import starling.media.feature.LocalPart;

/** Sends the local channel's summaries, changes and checks to the coordinator, and decides when. Part of {@link BranchActor}. */
@NullMarked
final class CoordinatorLink {

    /** Between two checks that the coordinator and this node agree, while other nodes have the channel. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);
    static final Duration LONE_CHECK_INTERVAL = Duration.ofSeconds(60);
    /** Between two reports of the number of viewers. */
    private static final Duration AUDIENCE_INTERVAL = Duration.ofMillis(500);
    /** Before the first check after an attachment that the coordinator has not answered. Doubles with each. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** After an arrival, checks make sure for this long that the coordinator has heard of it. */
    private static final Duration ARRIVAL_CHECKS = Duration.ofSeconds(3);
    /** For the answer whether this is the session's last node. */
    static final Duration END_TIMEOUT = Duration.ofSeconds(3);

    record CheckDue() implements BranchCommand {}

    record AudienceDue() implements BranchCommand {}

    record PollDue() implements BranchCommand {}

    record Turn() implements BranchCommand {}

    record Unanswered() implements BranchCommand {}

    private final BranchContext branch;
    private final Roster roster;
    private final CoordinatorStream stream;
    private final ChannelMembers members;
    private final BranchBook book;
    private final LocalFeatures features;
    private final BranchSession session;
    /** The pending takeovers that the coordinator knows of. */
    private final Set<ConnectionId> reported = new HashSet<>(0);
    private boolean deferred;
    /** From a deferral until the coordinator has answered. */
    private ControlQueue.@Nullable Job job;
    private boolean checksAlone = true;
    /** Zero unless an attachment is unanswered. */
    private Duration answerTimeout = Duration.ZERO;
    private long nextAttachNanos;
    private long nextAudienceNanos;
    private long migratingUntilNanos;
    private long checkedUntilNanos;

    CoordinatorLink(BranchContext branch, Roster roster, CoordinatorStream stream, ChannelMembers members,
            BranchBook book, LocalFeatures features, BranchSession session) {
        this.branch = branch;
        this.roster = roster;
        this.stream = stream;
        this.members = members;
        this.book = book;
        this.features = features;
        this.session = session;
        nextAttachNanos = nextAudienceNanos = migratingUntilNanos = checkedUntilNanos = branch.now();
    }

    /** Whether no other node has participants. */
    boolean isAlone() {
        return !roster.has(Roster.State.REMOTE) && !roster.has(Roster.State.UNCONFIRMED)
                && stream.audience().audience().counts().connections() == 0;
    }

    /** Whether another node has the channel, even without participants. */
    boolean hasOtherNodes() {
        return !stream.nodes().isEmpty() || !isAlone();
    }

    /** Sends a summary as soon as the rate limit allows. The coordinator answers with a new stream. */
    void attach() {
        long wait = nextAttachNanos - branch.now();
        if (wait <= 0) {
            sendSummary();
        } else if (!branch.timers().isTimerActive(BranchContext.AttachDue.class)) {
            branch.later(new BranchContext.AttachDue(), Duration.ofNanos(wait));
        }
    }

    /**
     * Replaces the first summary of a channel that a large failover has restored and that no other node has. Starting hundreds of coordinators would delay the
     * media. One that is needed sooner asks by its roll call.
     */
    void defer() {
        deferred = true;
        reported.addAll(pendingHere());
        job = branch.takeovers().queue().add(ControlQueue.Kind.COORDINATOR, () -> branch.self().tell(new Turn()));
    }

    void onTurn() {
        if (deferred) {
            sendSummary();
        }
    }

    void endJob() {
        if (job != null) {
            job.end();
            job = null;
        }
    }

    void sendSummary() {
        deferred = false;
        nextAttachNanos = branch.now() + BranchContext.ATTACH_DISTANCE.toNanos();
        features.publish();
        reported.clear();
        reported.addAll(pendingHere());
        Optional<PendingTakeovers> takeovers = reported.isEmpty() ? Optional.empty() : Optional.of(describePending());
        book.summary(session.session(), branch.now())
                .forEach(page -> send(page.behind(features.admissionRevision(), features.revisions()).with(takeovers)));
        session.gate().report();
        features.each(LocalPart::attached);
        if (answerTimeout.isZero() && session.isShared()) {
            answerTimeout = ANSWER_TIMEOUT;
            scheduleCheck(checksAlone);
        }
    }

    /** The takeovers that this node may still do (ADR 68). A standby leaves its table before its arrival reaches the roster. */
    Set<ConnectionId> pendingHere() {
        Set<ConnectionId> pending = new HashSet<>(branch.takeovers().pending(branch.channel()));
        roster.expected().filter(arrival -> arrival.takeover().isPresent())
                .forEach(arrival -> pending.add(arrival.id()));
        return pending;
    }

    private PendingTakeovers describePending() {
        return new PendingTakeovers(List.copyOf(reported),
                reported.stream().flatMap(id -> Stream.ofNullable(members.announced(id)))
                        .map(known -> MemberFacts.of(known.member, known.transport(), 0))
                        .filter(MemberFacts::rememberedByLock).map(MemberFacts::clientId)
                        .limit(ChannelCopies.MIN_PARTICIPANTS).toList());
    }

    void sendChanges() {
        if (deferred) {
            return;
        }
        do {
            book.takeChanges(branch.now())
                    .forEach(this::send);
        } while (book.owesArrivals());
        if (!book.owesAudience() || branch.timers().isTimerActive(AudienceDue.class)) {
            return;
        }
        if (nextAudienceNanos - branch.now() <= 0) {
            nextAudienceNanos = branch.now() + AUDIENCE_INTERVAL.toNanos();
            send(book.check(true, branch.now()));
        }
        if (book.owesAudience()) {
            branch.later(new AudienceDue(), Duration.ofNanos(Math.max(1, nextAudienceNanos - branch.now())));
        }
    }

    /** The coordinator has answered a summary. It drops its answers to a rejoined node until it has seen that node's new membership. */
    void onAttached(boolean countsAudience) {
        endJob();
        book.counted(countsAudience);
        if (!answerTimeout.isZero()) {
            answerTimeout = Duration.ZERO;
            scheduleCheck(checksAlone);
        }
    }

    /** After each message from the coordinator. */
    void adjustTimers() {
        if (checksAlone && hasOtherNodes()) {
            scheduleCheck(false);
        }
        if (roster.has(Roster.State.MISSING)) {
            startPolling();
        }
    }

    /** The coordinator answers with the hash of the other nodes' participants, and with the pending takeovers. */
    void sendCheck() {
        scheduleCheck(!hasOtherNodes());
        if (!deferred) {
            sendChanges();
            features.publish();
            send(book.check(false, branch.now()));
        }
    }

    void scheduleCheck(boolean alone) {
        Duration interval = alone ? LONE_CHECK_INTERVAL : CHECK_INTERVAL;
        boolean sooner = !answerTimeout.isZero() && answerTimeout.compareTo(interval) < 0;
        branch.later(new CheckDue(), sooner ? answerTimeout : interval);
        answerTimeout = sooner ? answerTimeout.multipliedBy(2) : answerTimeout;
        checksAlone = alone;
    }

    /** While participants may be frozen, both nodes must agree on who is listed and who is only counted. */
    void onMigrationStep() {
        migratingUntilNanos = branch.now() + Deadline.FREEZE.nanos();
        book.steady(true);
        startPolling();
    }

    /** The coordinator learns from the arrival itself that a takeover is no longer pending. */
    void onArrival(ConnectionId id) {
        reported.remove(id);
        checkedUntilNanos = branch.now() + ARRIVAL_CHECKS.toNanos();
    }

    void startPolling() {
        if (!branch.timers().isTimerActive(PollDue.class)) {
            branch.later(new PollDue(), POLL_INTERVAL);
        }
    }

    /** Asks the coordinator for what the roster waits for, because any message to it or from it can be lost. */
    void poll() {
        Set<ConnectionId> pending = pendingHere();
        boolean orphans = roster.waitingIn(Roster.State.ORPHANED).anyMatch(id -> !pending.contains(id));
        boolean missing = roster.has(Roster.State.MISSING);
        boolean unaccepted = !roster.unaccepted().isEmpty();
        // Never both: the answer to a check would give orphans up just before the takeovers, whose clients would miss that.
        if (unaccepted || !reported.equals(pending) || (orphans && deferred) || (missing && !stream.isComplete())) {
            attach();
        } else if (orphans || roster.has(Roster.State.LEAVING) || checkedUntilNanos - branch.now() > 0) {
            sendCheck();
        }
        boolean migrating = unaccepted || migratingUntilNanos - branch.now() > 0;
        book.steady(migrating);
        if (migrating || orphans || missing || !pending.isEmpty()) {
            startPolling();
        }
    }

    /** Nobody has been here for a while. Only a new stream tells whether other nodes still have the channel. */
    void askToEnd() {
        if (session.idle()) {
            askAgainOrEnd(session.isShared(), false);
        }
    }

    void onUnanswered() {
        askAgainOrEnd(session.asksAgain(), !isAlone());
    }

    private void askAgainOrEnd(boolean asks, boolean others) {
        if (asks) {
            attach();
            branch.later(new Unanswered(), END_TIMEOUT);
        } else {
            session.decideEnd(others);
        }
    }

    private void send(BranchNews message) {
        branch.node().cluster().tell(message);
    }
}
