package starling.core.signaling;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.ice.IceCredentials;
import starling.core.sdp.Negotiation;

/** Recognizes late and duplicate answers. Sora's answers do not name their offer, so only their content and their time identify them. */
@NullMarked
final class AnswerMatcher {
    private final Negotiation negotiation;
    /** The server's credentials in a migration offer, until the client has answered with new ones of its own. */
    private Optional<IceCredentials> migration = Optional.empty();
    /** Answers an older offer, or comes from a client that cannot restart ICE. It counts if the migration ends without a better one. */
    private Optional<String> doubted = Optional.empty();
    /** Answers to the former owner's offers may still arrive. */
    private boolean takenOver;
    private boolean repeated;
    private long duplicateUntilNanos = Long.MIN_VALUE;

    AnswerMatcher(Negotiation negotiation) {
        this.negotiation = negotiation;
    }

    void onRestartOffered(IceCredentials own, boolean migrates) {
        migration = migrates ? Optional.of(own) : Optional.empty();
    }

    void onTakeover(long untilNanos) {
        takenOver = true;
        duplicateUntilNanos = untilNanos;
    }

    void onRepeated() {
        repeated = true;
    }

    /** Such an answer counts in every state, however late it is. */
    boolean answersMigration(String sdp) {
        return migration.isPresent() && !negotiation.keepsIce(sdp);
    }

    /** Whether any other answer counts for the open offer. Sections that it lacks would be refused for good. */
    boolean matches(String sdp, OfferState.Awaiting offer, boolean migrating) {
        boolean migrationOffer = offer.plan().target().isPresent();
        boolean fits = !(migrationOffer || takenOver) || negotiation.hasSections(sdp);
        if (fits && migrationOffer && migrating) {
            doubted = Optional.of(sdp);
            return false;
        }
        return fits;
    }

    /** Call before the negotiation reads the answer. Returns the server's credentials if it answers a migration offer. */
    Optional<IceCredentials> accept(String sdp, long untilNanos) {
        if (repeated) {
            duplicateUntilNanos = untilNanos;
        }
        repeated = false;
        doubted = Optional.empty();
        Optional<IceCredentials> answered = migration.filter(own -> answersMigration(sdp));
        if (answered.isPresent()) {
            migration = Optional.empty();
        }
        return answered;
    }

    Optional<String> doubted() {
        return doubted;
    }

    /** Before this time, a duplicate could be mistaken for the answer to a new offer. */
    long duplicateUntilNanos() {
        return duplicateUntilNanos;
    }
}
