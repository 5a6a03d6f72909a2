package starling.api.http;

import java.net.InetAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.limit.HandshakeScheduler;
import starling.media.port.Threads;

/**
 * Runs the steps of TLS handshakes in the order of a {@link HandshakeScheduler}. These are not the signaling threads, whose queue would put a
 * crowd's handshakes ahead of the messages of all other clients. Thread safe.
 *
 * @param <T> a connection; running it does one step, and must not throw
 */
@NullMarked
final class HandshakeThreads<T extends Runnable> {
    /** Handshakes need no credentials, so they get at most half of the cores. */
    static final int COUNT = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private final HandshakeScheduler<T> scheduler;
    private boolean closed;

    HandshakeThreads(int maxNew) {
        scheduler = new HandshakeScheduler<>(maxNew);
        for (int i = 0; i < COUNT; i++) {
            Thread thread = Threads.daemon("tls-handshake-" + i).newThread(this::run);
            thread.setPriority(Thread.NORM_PRIORITY);
            thread.start();
        }
    }

    /** Returns the connection to close because too many wait, if any. */
    synchronized @Nullable T addNew(InetAddress client, T connection) {
        notify();
        return scheduler.addNew(client, connection);
    }

    synchronized void addInProgress(InetAddress client, T connection) {
        notify();
        scheduler.addInProgress(client, connection);
    }

    synchronized void remove(InetAddress client, T connection) {
        scheduler.remove(client, connection);
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    private void run() {
        try {
            for (T next = take(); next != null; next = take()) {
                next.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized @Nullable T take() throws InterruptedException {
        while (!closed && scheduler.isEmpty()) {
            wait();
        }
        return closed ? null : scheduler.next();
    }
}
