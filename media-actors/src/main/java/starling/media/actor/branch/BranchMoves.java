package starling.media.actor.branch;

import java.time.Duration;
import starling.core.id.ConnectionId;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.elsewhere.Onward;

/**
 * Members that move between this branch and those of other nodes. For a while after each step the bookkeeping is asked every second: what it or the
 * branch has missed is noticed by that. Part of {@link BranchActor}, whose timers it uses.
 */
final class BranchMoves {
    private static final Duration LOOK = Duration.ofSeconds(1);
    /** So long after an arrival it is made sure that the bookkeeping has heard of it. */
    private static final long CHECKED_NANOS = Duration.ofSeconds(3).toNanos();

    record Look() implements BranchCommand {}

    private final BranchContext branch;
    private final BranchParts parts;
    private final ComingMembers coming;
    private final GoingMembers going;
    private final ChannelCopies copies;
    private long stepNanos;
    private long checkedUntilNanos;

    BranchMoves(BranchContext branch, BranchParts parts, Onward onward) {
        this.branch = branch;
        this.parts = parts;
        this.coming = new ComingMembers(branch, parts);
        this.going = new GoingMembers(branch, parts, onward);
        this.copies = new ChannelCopies(branch, parts);
        this.checkedUntilNanos = branch.now();
    }

    ChannelCopies copies() {
        return copies;
    }

    ComingMembers coming() {
        return coming;
    }

    GoingMembers going() {
        return going;
    }

    /** @return whether the members here have other tracks by that */
    boolean take(MemberMove step) {
        stepNanos = branch.now();
        parts.book().steady(true);
        lookLater();
        if (step instanceof MemberMove.Expect expect) {
            expect.takeover().ifPresent(takeover -> {
                parts.pending().expect(expect.id());
                if (copies.restore(takeover)) {
                    parts.voice().summary();
                }
            });
            coming.expect(expect);
        } else if (step instanceof MemberMove.Forget forget) {
            parts.pending().forget(forget.id());
            coming.forget(forget.id());
        } else if (step instanceof MemberMove.Describe describe) {
            going.describe(describe.id());
        } else if (step instanceof MemberMove.Stay stay) {
            going.stay(stay.id());
        } else if (step instanceof MemberMove.Depart depart) {
            going.depart(depart.moved());
        } else if (step instanceof MemberMove.Arrive arrive) {
            ConnectionId id = arrive.moved().member().connectionId();
            checkedUntilNanos = stepNanos + CHECKED_NANOS;
            boolean tracks = coming.arrive(arrive);
            if (parts.members().here(id) != null) {
                parts.pending().arrived(id);
                going.returned(id);
            } else {
                parts.pending().forget(id);
            }
            return tracks;
        }
        return false;
    }

    void look() {
        coming.answer();
        going.expire();
        if (coming.isWaitedFor()) {
            parts.voice().attach();
        } else if (going.isWaiting() || checkedUntilNanos - branch.now() > 0) {
            parts.voice().check(parts.hearing().isAlone());
        }
        if (coming.isWaitedFor() || branch.now() - stepNanos < MemberMove.DESCRIBED.toNanos()) {
            lookLater();
        } else {
            parts.book().steady(false);
        }
    }

    private void lookLater() {
        if (!branch.timers().isTimerActive(Look.class)) {
            branch.later(new Look(), LOOK);
        }
    }
}
