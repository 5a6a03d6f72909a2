package starling.media.actor.branch;

import java.time.Duration;
import java.util.Optional;
import starling.media.actor.command.BranchCommand;
import starling.media.channel.PendingTakeovers;
import starling.media.feature.LocalPart;
import starling.media.port.NodeContext;

/** What a branch tells the channel's bookkeeping, and when. Part of {@link BranchActor}, whose timers it uses. */
final class BranchVoice {
    /** Between two checks of what the bookkeeping knows, while other nodes have members, */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);
    /** and while they have none. */
    static final Duration LONE_CHECK_INTERVAL = Duration.ofSeconds(60);

    /** How soon others hear again of a large channel's audience. */
    static final Duration AUDIENCE_DISTANCE = Duration.ofMillis(500);

    /** Before the first check after an attachment that the coordinator has not answered. Doubles with each. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration DEFERRAL = Duration.ofSeconds(15);

    record CheckDue() implements BranchCommand {}

    record AudienceDue() implements BranchCommand {}

    private final BranchContext branch;
    private final NodeContext node;
    private final ChannelMembers members;
    private final BranchBook book;
    private final LocalFeatures features;
    private final BranchSession session;
    private final PendingParticipants pending;
    private boolean deferred;
    private boolean checksAlone = true;
    /** Zero unless an attachment is unanswered. */
    private Duration answerTimeout = Duration.ZERO;
    private long nextAttachNanos;
    private long nextAudienceNanos;

    BranchVoice(BranchContext branch, ChannelMembers members, BranchBook book, LocalFeatures features,
            BranchSession session, PendingParticipants pending) {
        this.pending = pending;
        this.branch = branch;
        this.node = branch.node();
        this.members = members;
        this.book = book;
        this.features = features;
        this.session = session;
        this.nextAudienceNanos = branch.now();
    }

    /** Tells everything, at once or as soon as it may be told again. The answer is what the bookkeeping knows of the others. */
    void attach() {
        long wait = nextAttachNanos - branch.now();
        if (wait <= 0) {
            summary();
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
        nextAttachNanos = branch.now();
        var unused = pending.report();
        branch.later(new BranchContext.AttachDue(), DEFERRAL.plusNanos(node.random().nextLong(2 * DEFERRAL.toNanos())));
    }

    boolean isDeferred() {
        return deferred;
    }

    void summary() {
        if (deferred) {
            deferred = false;
            branch.timers().cancel(BranchContext.AttachDue.class);
        }
        nextAttachNanos = branch.now() + BranchContext.ATTACH_DISTANCE.toNanos();
        features.publish();
        Optional<PendingTakeovers> takeovers = pending.report();
        book.summary(session.session(), members.size(), members.countsHere(), branch.now())
                .forEach(page -> node.cluster()
                        .tell(page.behind(features.admissionRevision(), features.revisions()).with(takeovers)));
        session.gate().report();
        features.each(LocalPart::attached);
        if (answerTimeout.isZero() && session.isShared()) {
            answerTimeout = ANSWER_TIMEOUT;
            armCheck(checksAlone);
        }
    }

    void changes() {
        if (deferred) {
            return;
        }
        do {
            book.takeChanges(members.size(), members.countsHere(), members.announcedSize(), branch.now())
                    .forEach(node.cluster()::tell);
        } while (book.owesArrivals());
        audience();
    }

    /** Of those who are only counted it is told at once how many there are, then again after a while. */
    private void audience() {
        if (!book.owesAudience(members.announcedSize()) || branch.timers().isTimerActive(AudienceDue.class)) {
            return;
        }
        long wait = nextAudienceNanos - branch.now();
        if (wait <= 0) {
            wait = AUDIENCE_DISTANCE.toNanos();
            nextAudienceNanos = branch.now() + wait;
            node.cluster().tell(book.check(members.size(), members.countsHere(), true, branch.now()));
        }
        if (book.owesAudience(members.announcedSize())) {
            branch.later(new AudienceDue(), Duration.ofNanos(wait));
        }
    }

    /** The coordinator has answered. It drops its answers to a rejoined node until it has seen that node's new membership. */
    void attached(boolean countsAudience) {
        book.counted(countsAudience);
        if (!answerTimeout.isZero()) {
            answerTimeout = Duration.ZERO;
            armCheck(checksAlone);
        }
    }

    /** The channel is on other nodes, too. */
    void notAlone() {
        if (checksAlone) {
            armCheck(false);
        }
    }

    /** @param alone whether no other node has a branch */
    void check(boolean alone) {
        armCheck(alone);
        if (deferred) {
            return;
        }
        changes();
        features.publish();
        node.cluster().tell(book.check(members.size(), members.countsHere(), false, branch.now()));
    }

    void armCheck(boolean alone) {
        Duration interval = alone ? LONE_CHECK_INTERVAL : CHECK_INTERVAL;
        boolean sooner = !answerTimeout.isZero() && answerTimeout.compareTo(interval) < 0;
        branch.later(new CheckDue(), sooner ? answerTimeout : interval);
        answerTimeout = sooner ? answerTimeout.multipliedBy(2) : answerTimeout;
        checksAlone = alone;
    }
}
