package starling.media.engine.loop;

import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jctools.queues.atomic.MpscAtomicArrayQueue;
import org.jctools.queues.atomic.MpscUnboundedAtomicArrayQueue;

/** What other threads want a loop to do. Any thread adds; the loop's thread runs them, each asker's in their order. */
public final class LoopCommands {
    private static final int FROM_OUTSIDE = 1 << 16;
    private static final int INNER_CHUNK = 1 << 8;
    private static final int AT_ONCE = 256;

    private final Queue<Runnable> fromOutside = new MpscAtomicArrayQueue<>(FROM_OUTSIDE);
    /** Of other loops and of handshakes, which have nobody to tell that a queue is full. */
    private final Queue<Runnable> inner = new MpscUnboundedAtomicArrayQueue<>(INNER_CHUNK);
    private final AtomicLong refused = new AtomicLong();
    private final Runnable wakeUp;
    private final Consumer<Throwable> defects;

    /** @param defects hears what a command threw; the others go on */
    LoopCommands(Runnable wakeUp, Consumer<Throwable> defects) {
        this.wakeUp = wakeUp;
        this.defects = defects;
    }

    /** False, and counted, if too many wait: the asker tries again or gives up. */
    public boolean offer(Runnable command) {
        if (!fromOutside.offer(command)) {
            refused.incrementAndGet();
            return false;
        }
        wakeUp.run();
        return true;
    }

    /** In any case. Only for what is bounded elsewhere: a few for each session and each track that another loop forwards. */
    public void tell(Runnable command) {
        inner.add(command);
        wakeUp.run();
    }

    /** Ends the loop's sleep, if it sleeps: there is something to do for it. */
    public void wakeUp() {
        wakeUp.run();
    }

    /** How often an asker was sent away. */
    public long refused() {
        return refused.get();
    }

    public boolean isEmpty() {
        return inner.isEmpty() && fromOutside.isEmpty();
    }

    /** The loop's thread: runs some of what waits; returns how many. */
    public int run() {
        return run(inner) + run(fromOutside);
    }

    /** The loop's thread: runs all that was offered before now, however much that is. */
    public void catchUp() {
        int waiting = fromOutside.size();
        while (waiting > 0 && !fromOutside.isEmpty()) {
            waiting -= run(fromOutside);
        }
    }

    private int run(Queue<Runnable> queue) {
        int n = 0;
        for (Runnable command = queue.poll(); command != null; command = queue.poll()) {
            try {
                command.run();
            } catch (RuntimeException | Error e) {
                defects.accept(e);
            }
            if (++n == AT_ONCE) {
                break;
            }
        }
        return n;
    }
}
