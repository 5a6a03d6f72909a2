package starling.media.engine.relay;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.relay.RoutedMessage;

/**
 * Numbers the messages for one node, and keeps them until that node acknowledges them, because a node that forwards them may fail. Thread
 * safe.
 */
@NullMarked
final class RoutedOutbox {
    /** Enough for one SCTP retransmission over a long link. */
    private static final long TIMEOUT_NANOS = 1_200_000_000L;
    /** A first hop that keeps answering is slow, not dead, and more copies would not help. It gets so long. */
    private static final long SLOW_HOP_NANOS = 10_000_000_000L;
    /** After a timeout, the node gets its messages directly and forwards none for at least so long. */
    private static final long DIRECT_NANOS = 10_000_000_000L;
    private static final int OVERHEAD_BYTES = 128;

    /** A message that is not acknowledged yet. */
    final class Entry {
        final int stream;
        final RoutedMessage.Target target;
        final byte[] message;
        private final long addedNanos;
        /** The entry of the same message for the node to which the origin has sent it. */
        volatile Entry firstHop = this;
        private volatile long removedNanos = Long.MAX_VALUE;
        /** Whether the association with the target has taken it. Used by the link's loop alone. */
        boolean sentDirectly;

        private Entry(int stream, RoutedMessage.Target target, byte[] message, long addedNanos) {
            this.stream = stream;
            this.target = target;
            this.message = message;
            this.addedNanos = addedNanos;
        }

        /** When the target last answered while this was on its way. */
        private long progressNanos() {
            return Math.min(heardNanos, removedNanos);
        }

        private long dueNanos() {
            return Math.max(addedNanos, Math.min(firstHop.progressNanos(), addedNanos + SLOW_HOP_NANOS))
                    + TIMEOUT_NANOS;
        }
    }

    private final int node;
    private final Runnable onFirst;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private final long[] next = new long[MessageLink.STREAMS];
    private final long[] acknowledged = new long[MessageLink.STREAMS];
    private final int[] bytes = new int[MessageLink.STREAMS];
    private int freeBytes = MessageLink.MAX_WAITING_BYTES;
    private int epoch;
    /** A bit for each stream with messages since {@link #pollUsedStreams}. */
    private long used;
    private long directUntilNanos = Long.MIN_VALUE;
    private boolean silent;
    private volatile long heardNanos = Long.MIN_VALUE;

    /** @param onFirst called when there is a {@link #deadlineNanos} again */
    RoutedOutbox(int node, Runnable onFirst) {
        this.node = node;
        this.onFirst = onFirst;
    }

    /** Returns null if there is no room. A stream may hold as much as is free beside it. */
    synchronized @Nullable Entry add(int stream, byte[] message, long nowNanos) {
        int size = message.length + OVERHEAD_BYTES;
        if (bytes[stream] + size > freeBytes) {
            return null;
        }
        bytes[stream] += size;
        freeBytes -= size;
        used |= 1L << stream;
        Entry entry = new Entry(stream, new RoutedMessage.Target(node, epoch, next[stream]++), message, nowNanos);
        entries.add(entry);
        if (entries.size() == 1) {
            onFirst.run();
        }
        return entry;
    }

    /** An SCTP packet has come from the node. */
    void onHeard(long nowNanos) {
        heardNanos = nowNanos;
    }

    /** Takes what {@link RoutedInbox#acknowledgement} wrote. */
    synchronized void onAcknowledgement(byte[] message) {
        ByteBuffer in = ByteBuffer.wrap(message);
        if (in.remaining() >= Integer.BYTES && in.getInt() == epoch) {
            silent = false;
            while (in.remaining() > Long.BYTES) {
                acknowledged[Math.floorMod(in.get(), MessageLink.STREAMS)] = in.getLong();
            }
        }
    }

    /**
     * Removes and returns the messages that have to be sent directly. After one timeout these are all, as the others took the same route.
     *
     * @param all even without a timeout
     */
    synchronized List<Entry> poll(boolean all, long nowNanos) {
        while (!entries.isEmpty() && isAcknowledged(entries.element())) {
            remove(nowNanos);
        }
        if (nowNanos >= deadlineNanos()) {
            directUntilNanos = nowNanos + DIRECT_NANOS;
            silent = true;
        } else if (!all) {
            return List.of();
        }
        List<Entry> missing = entries.stream().filter(entry -> !entry.sentDirectly && !isAcknowledged(entry)).toList();
        while (!entries.isEmpty()) {
            remove(nowNanos);
        }
        return missing;
    }

    private boolean isAcknowledged(Entry entry) {
        return entry.target.number() < acknowledged[entry.stream];
    }

    private void remove(long nowNanos) {
        Entry entry = entries.remove();
        entry.removedNanos = nowNanos;
        bytes[entry.stream] -= entry.message.length + OVERHEAD_BYTES;
        freeBytes += entry.message.length + OVERHEAD_BYTES;
    }

    synchronized long deadlineNanos() {
        return entries.isEmpty() ? Long.MAX_VALUE : entries.element().dueNanos();
    }

    synchronized boolean hasTimedOut(long nowNanos) {
        return silent || nowNanos < directUntilNanos;
    }

    synchronized long pollUsedStreams() {
        long streams = used;
        used = 0;
        return streams;
    }

    /** Begins a new numbering. Returns how many messages are given up. */
    synchronized int reset(int newEpoch, long nowNanos) {
        int lost = poll(true, nowNanos).size();
        epoch = newEpoch;
        used = 0;
        Arrays.fill(next, 0);
        Arrays.fill(acknowledged, 0);
        return lost;
    }
}
