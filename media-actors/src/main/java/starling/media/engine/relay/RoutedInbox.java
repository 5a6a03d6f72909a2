package starling.media.engine.relay;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import starling.core.relay.RoutedMessage;
import starling.media.engine.messaging.WaitingBytes;

/** Delivers the messages of one origin once and in order, whichever routes they took. Used by the link's loop alone. */
@NullMarked
final class RoutedInbox {
    private static final long ACKNOWLEDGE_NANOS = 100_000_000L;

    private record Position(int stream, long number) {}

    private final WaitingBytes room;
    private final Consumer<byte[]> deliver;
    private final long[] next = new long[MessageLink.STREAMS];
    private final Map<Position, byte[]> early = new HashMap<>();
    private int epoch;
    /** A bit for each stream. */
    private long unacknowledged;
    private long deadlineNanos = Long.MAX_VALUE;

    /** @param room for messages that have overtaken others */
    RoutedInbox(WaitingBytes room, Consumer<byte[]> deliver) {
        this.room = room;
        this.deliver = deliver;
    }

    /** Returns false if the message is early and there is no room to keep it. */
    boolean accept(int stream, RoutedMessage.Target target, byte[] message, long nowNanos) {
        if (target.epoch() > epoch) {
            clear();
            epoch = target.epoch();
        }
        Position position = new Position(stream, target.number());
        if (target.epoch() < epoch || target.number() < next[stream] || early.containsKey(position)) {
            return true;
        }
        if (target.number() > next[stream]) {
            boolean kept = room.hold(message.length);
            if (kept) {
                early.put(position, message);
            }
            return kept;
        }
        unacknowledged |= 1L << stream;
        deadlineNanos = Math.min(deadlineNanos, nowNanos + ACKNOWLEDGE_NANOS);
        for (byte[] due = message; due != null;) {
            if (due.length > 0) {
                deliver.accept(due);
            }
            due = early.remove(new Position(stream, ++next[stream]));
            if (due != null) {
                room.release(due.length);
            }
        }
        return true;
    }

    /** When an {@link #acknowledgement} is due. */
    long deadlineNanos() {
        return deadlineNanos;
    }

    /** The epoch (32 bits), and for each stream with new messages its id (8) and the next number (64). */
    byte[] acknowledgement() {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + Long.bitCount(unacknowledged) * (1 + Long.BYTES))
                .putInt(epoch);
        for (; unacknowledged != 0; unacknowledged &= unacknowledged - 1) {
            int stream = Long.numberOfTrailingZeros(unacknowledged);
            out.put((byte) stream).putLong(next[stream]);
        }
        deadlineNanos = Long.MAX_VALUE;
        return out.array();
    }

    void clear() {
        early.values().forEach(message -> room.release(message.length));
        early.clear();
        Arrays.fill(next, 0);
    }
}
