package starling.api.invite;

import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import starling.media.port.FairPlaces;
import starling.media.port.Threads;

/**
 * The one thread that checks tokens and reads keys. Anybody can have a signature checked, which for ES256 takes about a
 * millisecond: so strangers get one core at most, and none of the actors' threads. When too many wait, the address with most of
 * them gives up its newest. Any thread may call.
 */
final class CheckQueue {
    static final int PLACES = 1024;
    /** Then the thread ends, so that nobody has to end it. */
    private static final int IDLE_SECONDS = 60;

    private final FairPlaces places;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), Threads.daemon("invitations"));

    CheckQueue(int places) {
        this.places = new FairPlaces(places);
        thread.allowCoreThreadTimeOut(true);
    }

    /** The result of one of the two: {@code check} on our thread, or {@code noRoom} on any. */
    synchronized <T> CompletionStage<T> inTurn(InetAddress client, Supplier<CompletionStage<T>> check,
            Supplier<CompletionStage<T>> noRoom) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        Runnable call = () -> turn.complete(true);
        // Places are lost within this method only, so the call is in the queue by then, or has begun.
        Optional<FairPlaces.Place> place = places.take(client, () -> {
            if (thread.remove(call)) {
                turn.completeAsync(() -> false);
            }
        });
        if (place.isEmpty()) {
            return noRoom.get();
        }
        CompletionStage<T> result = turn.thenCompose(come -> {
            place.get().release();
            return come ? check.get() : noRoom.get();
        });
        thread.execute(call);
        return result;
    }
}
