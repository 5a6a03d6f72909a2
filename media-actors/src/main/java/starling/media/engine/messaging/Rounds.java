package starling.media.engine.messaging;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Something that takes a while, and is done once for all who have asked for it before it began. One round at a time. Thread safe. */
public final class Rounds {
    private final Consumer<Runnable> round;
    private final Set<Runnable> present = new LinkedHashSet<>();
    private final Set<Runnable> next = new LinkedHashSet<>();
    private boolean running;

    /** @param round begins one, and runs what it is given at its end, on any thread */
    Rounds(Consumer<Runnable> round) {
        this.round = round;
    }

    /** Begins all parts; {@code done} is run by the one that ends last. */
    public static void all(Collection<? extends Consumer<Runnable>> parts, Runnable done) {
        AtomicInteger left = new AtomicInteger(1);
        Runnable one = () -> {
            if (left.decrementAndGet() == 0) {
                done.run();
            }
        };
        for (Consumer<Runnable> part : parts) {
            left.incrementAndGet();
            part.accept(one);
        }
        one.run();
    }

    /** @param done run on any thread at the end of a round that begins after this call; must not block */
    public void after(Runnable done) {
        synchronized (this) {
            next.add(done);
        }
        begin();
    }

    /** Who waits no longer is not kept for a round that may never end. Should it be ending just now, he is still told. */
    public synchronized void forget(Runnable done) {
        present.remove(done);
        next.remove(done);
    }

    private void begin() {
        synchronized (this) {
            if (running || next.isEmpty()) {
                return;
            }
            running = true;
            present.addAll(next);
            next.clear();
        }
        round.accept(this::end);
    }

    private void end() {
        List<Runnable> told;
        synchronized (this) {
            told = List.copyOf(present);
            present.clear();
            running = false;
        }
        told.forEach(Runnable::run);
        begin();
    }
}
