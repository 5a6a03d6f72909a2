package starling.media.move;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The way to the node that a connection is to move to. Any thread; never blocks. */
public interface MoveTarget {
    /** Its name. */
    String node();

    /** Empty if it has none. */
    default String region() {
        return "";
    }

    /** Has its {@link MovePort#answer} called; fails if no answer comes in time. */
    CompletionStage<MoveAnswer> ask(MoveRequest request, Duration patience);
}
