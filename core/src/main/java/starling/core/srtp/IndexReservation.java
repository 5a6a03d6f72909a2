package starling.core.srtp;

import org.jspecify.annotations.NullMarked;

/**
 * Divides the SRTP indices of one SSRC between a connection's owner and its standby (ADR 77). The owner stays below the start of every checkpoint
 * that the standby may hold, so no clock is needed. Not thread safe.
 */
@NullMarked
final class IndexReservation {
    private static final long NONE = Long.MAX_VALUE;

    private final IndexWatcher watcher;
    /** The first index that a standby may use. */
    private long limit = NONE;
    private long checkpointAt = NONE;
    private long renumberAt = NONE;
    /** Of the latest checkpoint, which applies once it is confirmed. */
    private long nextLimit = NONE;
    private long nextCheckpointAt = NONE;
    private long nextRenumberAt = NONE;

    IndexReservation(IndexWatcher watcher) {
        this.watcher = watcher;
    }

    /** The owner may use {@code room} indices from {@code next} on, and needs another checkpoint after {@code fresh} of them. */
    void reserve(long next, int room, int fresh) {
        nextLimit = next + room;
        nextCheckpointAt = next + fresh;
        nextRenumberAt = nextLimit - room / 4;
        if (nextLimit < limit) { // the standby may hold this checkpoint before the owner knows
            confirm();
        }
    }

    /** The next checkpoint gives the standby nothing. */
    void withdraw() {
        nextLimit = NONE;
        nextCheckpointAt = NONE;
        nextRenumberAt = NONE;
    }

    void confirm() {
        limit = nextLimit;
        checkpointAt = nextCheckpointAt;
        renumberAt = nextRenumberAt;
    }

    /** Below this index there is no need to ask {@link #admits}. */
    long alarm() {
        return Math.min(limit, Math.min(checkpointAt, renumberAt));
    }

    boolean admits(long index) {
        if (index >= checkpointAt) {
            checkpointAt = NONE;
            watcher.checkpointDue();
        }
        if (index >= renumberAt) {
            renumberAt = NONE;
            watcher.indicesRunOut();
        }
        return index < limit;
    }
}
