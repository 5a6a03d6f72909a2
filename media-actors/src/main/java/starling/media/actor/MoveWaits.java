package starling.media.actor;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import starling.core.id.ConnectionId;
import starling.media.port.Timers;

/** Lets operations wait for members whose state is on its way to another node: what they changed here now would stay behind. Thread safe. */
final class MoveWaits {
    /** That takes longer only if a node falls silent. */
    private static final Duration LIMIT = Duration.ofSeconds(3);

    private final Map<ConnectionId, CompletableFuture<Boolean>> moving = new ConcurrentHashMap<>();
    private final Timers timers;

    MoveWaits(Timers timers) {
        this.timers = timers;
    }

    void begin(ConnectionId id) {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        moving.put(id, over);
        var unused = timers.completeOnTimeout(over, false, LIMIT)
                .thenRun(() -> moving.remove(id, over));
    }

    /** It has stayed, or is gone. */
    void end(ConnectionId id) {
        CompletableFuture<Boolean> over = moving.remove(id);
        if (over != null) {
            over.complete(true);
        }
    }

    /** Who had to wait does not go on on the thread that ends it, which is an actor's. */
    CompletionStage<?> over(ConnectionId id) {
        CompletableFuture<Boolean> over = moving.get(id);
        return over == null
                ? CompletableFuture.completedFuture(true)
                : over.thenApplyAsync(inTime -> inTime, timers.background());
    }
}
