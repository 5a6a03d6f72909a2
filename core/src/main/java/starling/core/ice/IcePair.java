package starling.core.ice;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** What an agent knows of one path (a candidate pair of RFC 8445). Times are {@code nowNanos} values. */
final class IcePair {
    /** Between the checks of a pair that has not answered yet: doubled from the first to the last. */
    private static final long FIRST_RETRY_NANOS = 50_000_000L;
    private static final long LAST_RETRY_NANOS = 1_600_000_000L;
    private static final long FRESH_NANOS = 5_000_000_000L;
    /** So long after it fell silent while media went this way it is no better than others. */
    private static final long DISTRUST_NANOS = 30_000_000_000L;

    final IcePath path;
    /** The peer's address as seen here. */
    InetSocketAddress source;
    /** A check on it has succeeded. */
    boolean valid;
    /** A check with USE-CANDIDATE has succeeded (controlling), or the peer's arrived (controlled). */
    boolean nominated;
    /** Found by a request of the peer; given up again when nothing comes from it. */
    boolean learned;
    boolean checked;
    long lastCheckNanos;
    long lastSuccessNanos;
    long lastRequestNanos;
    long roundTripNanos;
    /** When the next check is due while it is not valid or not nominated; {@link Long#MAX_VALUE}: not planned. */
    long retryAtNanos = Long.MAX_VALUE;
    /** A request that is answered later, by its transaction id. */
    boolean waits;
    long waitingHigh;
    int waitingLow;
    /** The credentials that the peer uses here during a restart, see {@link IceCodec#offer}; null: the agent's current ones. */
    @Nullable
    IceNames interim;
    /** The waiting request has credentials of the peer that its answer has not announced yet. */
    boolean early;
    /** See {@link IceAgent#peerNetwork}. */
    int network;

    private long retryNanos;
    private boolean fellSilent;
    private long fellSilentNanos;

    IcePair(IcePath path, InetSocketAddress source, long nowNanos) {
        this.path = path;
        this.source = source;
        lastRequestNanos = nowNanos;
    }

    /** Whether media may go there at once: what answered long ago may be somebody else's address by now, and is asked first. */
    boolean isFresh(long nowNanos) {
        return valid && nowNanos - lastSuccessNanos < FRESH_NANOS;
    }

    /** To be called when media leaves it because nothing was heard from there. */
    void onFellSilent(long nowNanos) {
        fellSilent = true;
        fellSilentNanos = nowNanos;
    }

    /** An answer to a check from before media left it shows that it was late, as after a pause of either machine, and not dead. */
    void onAnswered(long sentNanos) {
        fellSilent &= sentNanos > fellSilentNanos;
    }

    /** Whether media should go here although the other path works, too. */
    boolean isPreferableTo(IcePair other, long nowNanos) {
        boolean trusted = !fellSilent || nowNanos - fellSilentNanos >= DISTRUST_NANOS;
        return other.path.isStream() && !path.isStream() && trusted;
    }

    /** Plans fast checks again, the first one now. */
    void restartRetries(long nowNanos) {
        retryNanos = FIRST_RETRY_NANOS;
        retryAtNanos = nowNanos;
    }

    void stopRetries() {
        retryAtNanos = Long.MAX_VALUE;
    }

    /** To be called when a check is sent. Retries of a learned path end by themselves if no request restarts them. */
    void onCheckSent(long nowNanos) {
        checked = true;
        lastCheckNanos = nowNanos;
        if (retryAtNanos == Long.MAX_VALUE) {
            return;
        }
        if (retryNanos > LAST_RETRY_NANOS && learned) {
            stopRetries();
            return;
        }
        retryNanos = Math.min(retryNanos, LAST_RETRY_NANOS);
        retryAtNanos = nowNanos + retryNanos;
        retryNanos *= 2;
    }
}
