package starling.media.actor;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import starling.core.id.ConnectionId;

/** Lets operations wait for members whose state is on its way to another node: what they changed here now would stay behind. Thread safe. */
final class MoveWaits {
    /** That takes longer only if a node falls silent. */
    private static final int LIMIT_SECONDS = 3;

    private final Map<ConnectionId, CompletableFuture<Boolean>> moving = new ConcurrentHashMap<>();

    void begin(ConnectionId id) {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        moving.put(id, over);
        var unused = over.completeOnTimeout(false, LIMIT_SECONDS, TimeUnit.SECONDS)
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
        return over == null ? CompletableFuture.completedFuture(true) : over.thenApplyAsync(inTime -> inTime);
    }
}
