package starling.api.streaming;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that looks after all streams of a node at short intervals, so that no media loop has to wake anybody. It sleeps while there
 * are none.
 */
final class StreamPump implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamPump.class);
    private static final long CLOSE_MILLIS = 1_000;

    /** Each connection of the node once, and for a few seconds those that have ended. */
    private final Set<SpeakerStream> streams = ConcurrentHashMap.newKeySet();
    private final long intervalNanos;
    private final Thread thread = new Thread(this::run, "speech-pump");
    private volatile boolean closing;

    StreamPump(Duration interval) {
        intervalNanos = interval.toNanos();
        thread.setDaemon(true);
        thread.start();
    }

    void add(SpeakerStream stream) {
        streams.add(stream);
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!thread.isInterrupted() && !(closing && streams.isEmpty())) {
            long now = System.nanoTime();
            streams.removeIf(stream -> !tick(stream, now));
            if (streams.isEmpty() && !closing) {
                LockSupport.park();
            } else {
                LockSupport.parkNanos(now + intervalNanos - System.nanoTime());
            }
        }
    }

    private static boolean tick(SpeakerStream stream, long nowNanos) {
        try {
            return stream.tick(nowNanos);
        } catch (RuntimeException e) { // a bug with one stream must not silence all others
            LOG.error("AUDIO-STREAMING-FAILED | a stream is given up", e);
            stream.giveUp();
            return false;
        }
    }

    /** Waits a moment for streams that have been ended. */
    @Override
    public void close() {
        closing = true;
        LockSupport.unpark(thread);
        try {
            thread.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        thread.interrupt();
    }
}
