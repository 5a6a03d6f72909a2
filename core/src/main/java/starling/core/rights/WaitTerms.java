package starling.core.rights;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * How a joining client meets a waiting room ({@code docs/waiting-room.md}). Local to the node of the join.
 *
 * @param claim {@code waiting_room} of its invitation or the auth webhook
 * @param limit how long it can wait for its offer; zero if it cannot be held
 * @param startNanos when it began to connect
 * @param ownId whether nobody has assigned its client id, so that it may have copied that of another client
 * @param address places are shared out by it
 */
@NullMarked
public record WaitTerms(Optional<Boolean> claim, Duration limit, long startNanos, boolean ownId, String address) {

    /** It is among the rights because a node of b07657a0 refuses an unknown right, and would ignore an unknown claim. */
    public static final String CLAIM = "waiting_room";
    public static final Duration MAX_WAIT = Duration.ofMinutes(30);
    public static final WaitTerms NONE = new WaitTerms(Optional.empty(), Duration.ZERO, 0, false, "");

    /** Enough to be listed, so that the client is told of a timeout and not of a failure. */
    private static final Duration MIN_WAIT = Duration.ofSeconds(1);

    /** How long it can be held from now on. A client's own timeout has been running since it began to connect. */
    public Duration left(long nowNanos) {
        return limit.equals(MAX_WAIT)
                ? limit
                : Duration.ofNanos(Math.max(MIN_WAIT.toNanos(), limit.toNanos() - (nowNanos - startNanos)));
    }
}
