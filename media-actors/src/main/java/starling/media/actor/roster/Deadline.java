package starling.media.actor.roster;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** How long the cluster waits for a participant, and why that long. */
@NullMarked
public enum Deadline {

    /** A frozen participant counts as staying. Longer than a migration takes from the copy of its state to its departure. */
    FREEZE(20_000),
    /** A migration to a channel that is not ready is refused. Longer than its source waits, which retries after a timeout but not after a refusal. */
    ARRIVAL(7_000),
    /** The target of a migration must list the participant. A coordinator that has died is replaced by then. */
    HANDOVER(18_000),
    /** The same for a viewer that is only counted. Its arrival is reported once, so a longer wait gains nothing. */
    VIEWER_HANDOVER(3_000),
    /** The coordinator is asked again about a node that it did not name. A new coordinator has found all nodes by then. */
    CONFIRMATION(3_000),
    /** A participant that is missing from one node's listing may still be in another's. A lost listing is requested twice in this time. */
    LISTING(3_000),
    /** Orphans leave if there is no takeover, and the coordinator names no pending ones, for this long. It covers a change of coordinator. */
    TAKEOVER(8_000),
    /** An unlisted sender leaves at most this long after the relay has noticed that its packets have stopped. */
    MEDIA(250),
    /** A removed node counts as possibly running, because the relay serves it for this long. */
    REMOVED_NODE(60_000),
    /** A removed node that has rejoined lists its participants within this time. */
    REJOIN(5_000);

    private final long millis;

    Deadline(long millis) {
        this.millis = millis;
    }

    public Duration duration() {
        return Duration.ofMillis(millis);
    }

    public long nanos() {
        return millis * 1_000_000;
    }
}
