package starling.api.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.media.port.Threads;

/** The thread that waits for the sockets of one HTTP port. Thread safe. */
@NullMarked
final class SocketPoller {
    private static final Logger LOG = LoggerFactory.getLogger(SocketPoller.class);
    private static final int READ_BYTES = 128 << 10;

    interface Listener {
        /** Runs on the poller's thread and must not block. The buffer is empty, and valid only during the call. */
        void onReady(SelectionKey key, ByteBuffer buffer);
    }

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(READ_BYTES);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    SocketPoller(String name) throws IOException {
        Thread thread = Threads.daemon(name).newThread(this::run);
        thread.setPriority(Thread.NORM_PRIORITY);
        thread.start();
    }

    /** The key has no interest yet. Wake its selector after adding one, and after closing the socket. */
    SelectionKey register(SocketChannel socket, Listener listener) throws IOException {
        return socket.register(selector, 0, listener);
    }

    /** Runs a task on the poller's thread, unless the poller is closed first. It must not block. */
    void execute(Runnable task) {
        tasks.add(task);
        selector.wakeup();
    }

    void close() {
        try {
            selector.close();
        } catch (IOException e) {
            LOG.debug("a selector was not closed cleanly", e);
        }
    }

    private void run() {
        while (selector.isOpen()) {
            try {
                selector.select(key -> ((Listener) key.attachment()).onReady(key, buffer.clear()));
                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    task.run();
                }
            } catch (CancelledKeyException | ClosedSelectorException closed) {
                LOG.trace("another thread has closed a socket or the poller", closed);
            } catch (IOException | RuntimeException e) {
                LOG.warn("POLL-FAILED | the node tries again in a second; restart it if this lasts", e);
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }
}
