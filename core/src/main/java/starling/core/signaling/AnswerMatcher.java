package starling.core.signaling;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.ice.IceCredentials;
import starling.core.sdp.Negotiation;
import starling.core.terms.SignalingLimits;

/**
 * Recognizes late and duplicate answers. Sora's answers do not name their offer, so only their content and their time identify them.
 *
 * <p>The SDKs answer each offer once, so they send a duplicate only after a repeated offer or a takeover. Its {@code o=} line may be new.
 */
@NullMarked
final class AnswerMatcher {
    private final Negotiation negotiation;
    private final SignalingLimits limits;
    /** The server's credentials in a migration offer, until the client has answered with new ones of its own. */
    private Optional<IceCredentials> migration = Optional.empty();
    /** Answers an older offer, or comes from a client that cannot restart ICE. It counts if the migration ends without a better one. */
    private Optional<String> doubted = Optional.empty();
    /** Answers to the former owner's offers may still arrive. */
    private boolean takenOver;
    private boolean repeated;
    /** Whether {@link #migration} is that of a plain restart, whose answer has kept the client's credentials. */
    private boolean credentialsKept;
    private long duplicateUntilNanos = Long.MIN_VALUE;
    /** Until then, a further answer to an earlier offer may arrive. */
    private long surplusUntilNanos = Long.MIN_VALUE;
    private int acceptedHash;
    /** Looks like a duplicate. It counts if no other answer comes in time. */
    private Optional<String> deferred = Optional.empty();
    private long deferredUntilNanos = Long.MAX_VALUE;
    /** The client's true answers look like duplicates, so none is deferred any more. */
    private boolean unusual;

    AnswerMatcher(Negotiation negotiation, SignalingLimits limits) {
        this.limits = limits;
        this.negotiation = negotiation;
    }

    void onRestartOffered(IceCredentials own, boolean migrates) {
        migration = migrates ? Optional.of(own) : Optional.empty();
        credentialsKept = false;
    }

    /** A restart's answer has kept the client's credentials. If it was a duplicate, the true one may still bring new ones. */
    void onCredentialsKept(IceCredentials own) {
        credentialsKept |= migration.isEmpty();
        migration = Optional.of(own);
    }

    void onTakeover(long nowNanos) {
        takenOver = true;
        duplicateUntilNanos = nowNanos + limits.secondAnswer().toNanos();
        surplusUntilNanos = nowNanos + limits.answered().toNanos();
    }

    void onRepeated() {
        repeated = true;
    }

    /** Such an answer counts however late it is. */
    boolean answersMigration(String sdp) {
        return migration.isPresent() && !negotiation.keepsIce(sdp);
    }

    /** The late answer to a plain restart must not close a newer offer, whose own answer has the new credentials too. */
    boolean overridesOpenOffer(String sdp) {
        return !credentialsKept && answersMigration(sdp);
    }

    /** Whether any other answer counts for the open offer. Sections that it lacks would be refused for good. */
    boolean matches(String sdp, OfferState.Awaiting offer, boolean migrating, long nowNanos) {
        boolean migrationOffer = offer.plan().target().isPresent();
        boolean fits = !(migrationOffer || takenOver) || negotiation.hasSections(sdp);
        boolean mayBeDuplicate = !unusual && (nowNanos < surplusUntilNanos || sdp.hashCode() == acceptedHash);
        if (fits && mayBeDuplicate && !negotiation.reflectsOffer(sdp, offer.restart().isPresent())) {
            deferred = Optional.of(sdp);
            deferredUntilNanos = Math.min(Math.min(deferredUntilNanos, offer.answerBy()),
                    nowNanos + limits.answered().toNanos());
            return false;
        }
        if (fits && migrationOffer && migrating) {
            doubted = Optional.of(sdp);
            return false;
        }
        return fits;
    }

    /** Call before the negotiation reads the answer. Returns the server's credentials if it answers a migration offer. */
    Optional<IceCredentials> accept(String sdp, long nowNanos) {
        if (repeated) {
            duplicateUntilNanos = nowNanos + limits.secondAnswer().toNanos();
        }
        if (repeated || sdp.hashCode() == acceptedHash) { // a duplicate that fits leaves the true answer over
            surplusUntilNanos = nowNanos + limits.answered().toNanos();
        }
        acceptedHash = sdp.hashCode();
        clearDeferred();
        repeated = false;
        doubted = Optional.empty();
        Optional<IceCredentials> answered = migration.filter(own -> answersMigration(sdp));
        if (answered.isPresent()) {
            migration = Optional.empty();
        }
        return answered;
    }

    /** The deferred answer, once its time is over. */
    Optional<String> pollDeferred(long nowNanos) {
        if (nowNanos < deferredUntilNanos) {
            return Optional.empty();
        }
        Optional<String> due = deferred;
        clearDeferred();
        unusual = true;
        return due;
    }

    private void clearDeferred() {
        deferred = Optional.empty();
        deferredUntilNanos = Long.MAX_VALUE;
    }

    long deferredUntilNanos() {
        return deferredUntilNanos;
    }

    Optional<String> doubted() {
        return doubted;
    }

    /** Before this time, a duplicate could be mistaken for the answer to a new offer. */
    long duplicateUntilNanos() {
        return duplicateUntilNanos;
    }
}
