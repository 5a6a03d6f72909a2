package starling.api.streaming;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.media.streaming.SoundQueue;

/** The body of one request to the gateway: what a {@link SoundQueue} has, portion by portion. One thread writes, another one allows it. */
final class RequestSound {
    private final SoundQueue queue;
    private final boolean header;
    private final StreamingCounters counters;
    /** What was taken from the queue and is not written yet. */
    private final ByteBuffer pending = ByteBuffer.allocate(SoundQueue.HEADER_BYTES + PacketBuffer.MAX_DATAGRAM).flip();
    private @Nullable DataStreamChannel channel;
    private boolean due;
    private boolean ending;
    private boolean ended;
    /** When nothing waited, or something was written, for the last time. */
    private long flowedNanos;

    RequestSound(SoundQueue queue, boolean header, StreamingCounters counters, long nowNanos) {
        this.queue = queue;
        this.header = header;
        this.counters = counters;
        this.flowedNanos = nowNanos;
    }

    /**
     * Lets the next portion go.
     *
     * @param last whether the body ends behind what waits
     * @return since when the gateway has taken nothing of what waits
     */
    long allow(boolean last, long nowNanos) {
        DataStreamChannel wake;
        long since;
        synchronized (this) {
            boolean waits = pending.hasRemaining() || !queue.isEmpty();
            flowedNanos = waits ? flowedNanos : nowNanos;
            ending = last;
            due = !ended && (waits || last);
            wake = due ? channel : null;
            since = flowedNanos;
        }
        if (wake != null) {
            wake.requestOutput(); // takes the connection's lock, under which the library asks for what is available
        }
        return since;
    }

    /** More than 0: {@link #write} is to be called. The first call is needed to get at the channel. */
    synchronized int available() {
        return !ended && (channel == null || due || pending.hasRemaining()) ? 1 : 0;
    }

    synchronized void write(DataStreamChannel to) throws IOException {
        channel = to;
        if (!pending.hasRemaining() && due) {
            fill();
        }
        if (pending.hasRemaining() && to.write(pending) > 0) {
            flowedNanos = System.nanoTime();
        }
        if (ending && !ended && !pending.hasRemaining() && queue.isEmpty()) {
            ended = true;
            to.endStream();
        }
    }

    /** Without headers a gateway tells packets apart only by the pauses between them, so they go one by one. */
    private void fill() {
        long epochNanos = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - System.nanoTime();
        pending.clear();
        while ((header || pending.position() == 0) && queue.take(pending, header, epochNanos)) {
            counters.sent().increment();
        }
        pending.flip();
        due = header && !queue.isEmpty();
    }
}
