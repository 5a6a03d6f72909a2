package starling.api.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Ctrl-C asks a command to come to its end, and lets it. */
final class EarlyEnd {
    private static final int LIMIT_SECONDS = 15;

    private final Consumer<Thread> hooks;
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile boolean asked;

    /** @param hooks runs what it is given when the process is to end, and waits for it */
    EarlyEnd(Consumer<Thread> hooks) {
        this.hooks = hooks;
    }

    /** From now on the process does not end before {@link #done}. */
    void await() {
        await(LIMIT_SECONDS);
    }

    /** The same for a command that needs longer. */
    void await(int limitSeconds) {
        hooks.accept(new Thread(() -> end(limitSeconds), "early-end"));
    }

    private void end(int limitSeconds) {
        asked = true;
        try {
            done.await(limitSeconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    boolean isAsked() {
        return asked;
    }

    /** Everything was said. */
    void done() {
        done.countDown();
    }
}
