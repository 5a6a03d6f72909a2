package starling.core.rights;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * How a joining client meets a waiting room ({@code docs/waiting-room.md}). Local to the node of the join.
 *
 * @param claim {@code waiting_room} of its invitation or the auth webhook
 * @param limit how long it can be held; zero if not at all
 * @param address places are shared out by it
 */
@NullMarked
public record WaitTerms(Optional<Boolean> claim, Duration limit, String address) {

    /** It is among the rights because a node of b07657a0 refuses an unknown right, and would ignore an unknown claim. */
    public static final String CLAIM = "waiting_room";
    public static final Duration MAX_WAIT = Duration.ofMinutes(30);
    public static final WaitTerms NONE = new WaitTerms(Optional.empty(), Duration.ZERO, "");
}
