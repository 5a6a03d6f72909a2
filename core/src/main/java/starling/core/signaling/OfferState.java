package starling.core.signaling;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.ice.IceCredentials;

/** The states of {@link Renegotiation}. Times are nanoseconds, and {@link Long#MAX_VALUE} means never. */
@NullMarked
sealed interface OfferState {
    /** Java 17 checks that a switch is exhaustive only for enums. */
    enum Name {
        STABLE, SCHEDULED, AWAITING, RELOCATED
    }

    Name name();

    /** The desired plan is agreed. */
    record Stable() implements OfferState {
        @Override
        public Name name() {
            return Name.STABLE;
        }
    }

    /** The desired plan has changed, and further changes may join it. */
    record Scheduled(long offerAt) implements OfferState {
        @Override
        public Name name() {
            return Name.SCHEDULED;
        }
    }

    /** An offer is unanswered. If it restarts ICE, {@code restart} has the server's new credentials. */
    record Awaiting(OfferPlan plan, Optional<IceCredentials> restart, long answerBy,
            long repeatAt) implements OfferState {
        @Override
        public Name name() {
            return Name.AWAITING;
        }

        /** Deadlines only move closer. */
        Awaiting withDeadlines(long answer, long repeat) {
            return new Awaiting(plan, restart, Math.min(answerBy, answer), Math.min(repeatAt, repeat));
        }
    }

    /** The client follows to another node. If that took an ICE restart and is aborted, {@code fallback} lets this node answer its checks. */
    record Relocated(Optional<Effect.Restart> fallback) implements OfferState {
        @Override
        public Name name() {
            return Name.RELOCATED;
        }
    }
}
