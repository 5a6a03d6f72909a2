package starling.api.streaming;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.media.streaming.SoundQueue;

/** The body of one request to the gateway: what a {@link SoundQueue} has, portion by portion. One thread sends, and never waits. */
final class RequestSound {
    private final SoundQueue queue;
    private final boolean header;
    private final StreamingCounters counters;
    /** What was taken from the queue and is not written yet. */
    private final ByteBuffer pending = ByteBuffer.allocate(SoundQueue.HEADER_BYTES + PacketBuffer.MAX_DATAGRAM).flip();
    private volatile @Nullable DataStreamChannel channel;
    private boolean ended;
    /** When nothing waited, or something was written, for the last time. */
    private long flowedNanos;

    RequestSound(SoundQueue queue, boolean header, StreamingCounters counters, long nowNanos) {
        this.queue = queue;
        this.header = header;
        this.counters = counters;
        this.flowedNanos = nowNanos;
    }

    /** The request has gone out; any thread. */
    void begin(DataStreamChannel body) {
        channel = body;
    }

    boolean hasBegun() {
        return channel != null;
    }

    /**
     * Writes the next portion, as far as the gateway takes it.
     *
     * @param last whether the body ends behind what waits
     * @return since when the gateway has taken nothing of what waits
     */
    long send(boolean last, long nowNanos) {
        DataStreamChannel to = channel;
        if (!waits()) {
            flowedNanos = nowNanos;
        }
        if (to != null && !ended) {
            try {
                write(to, last, nowNanos);
            } catch (IOException e) {
                to.requestOutput(); // the library meets it, too, after it has read what the gateway said last
            }
        }
        return flowedNanos;
    }

    private boolean waits() {
        return pending.hasRemaining() || !queue.isEmpty();
    }

    private void write(DataStreamChannel to, boolean last, long nowNanos) throws IOException {
        for (boolean more = waits(); more; more = header && !pending.hasRemaining() && waits()) {
            if (!pending.hasRemaining()) {
                fill();
            }
            if (DirectWrites.write(to, pending) == 0) {
                return;
            }
            flowedNanos = nowNanos;
        }
        if (last && !waits()) {
            ended = true;
            to.endStream();
        }
    }

    /** Without headers a gateway tells packets apart only by the pauses between them, so they go one by one. */
    private void fill() {
        long epochNanos = header ? ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - System.nanoTime() : 0;
        pending.clear();
        while ((header || pending.position() == 0) && queue.take(pending, header, epochNanos)) {
            counters.sent().increment();
        }
        pending.flip();
    }
}
