package starling.cluster;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.ToIntFunction;
import starling.testing.VirtualTime;

/**
 * The ways between the nodes of a simulation, in virtual time: every message takes equally long, so none overtakes another, and is
 * counted at both ends. What a node tells itself takes as long and costs nothing. One thread.
 */
final class CountedLinks {
    /** Within one region, there is and back in 4 ms. */
    private static final Duration DELAY = Duration.ofMillis(2);

    /** One message of so many is written to know its size. */
    private static final int MEASURED = 7;

    private record Letter(long dueNanos, int from, int to, Runnable delivery) {}

    private final VirtualTime time;
    private final ToIntFunction<Object> size;
    private final Deque<Letter> letters = new ArrayDeque<>();
    private final long[] messages;
    private final long[] bytes;
    private final boolean[] cut;
    private int sent;
    private int length;

    /** @param size of a message between nodes, bytes */
    CountedLinks(int nodes, VirtualTime time, ToIntFunction<Object> size) {
        this.time = time;
        this.size = size;
        this.messages = new long[nodes];
        this.bytes = new long[nodes];
        this.cut = new boolean[nodes];
    }

    void send(int from, int to, Object message, Runnable delivery) {
        if (from != to) {
            length = sent++ % MEASURED == 0 ? size.applyAsInt(message) : length; // most go to all nodes, one after the other
            for (int end : new int[]{from, to}) {
                messages[end]++;
                bytes[end] += length;
            }
        }
        letters.add(new Letter(time.nanos() + DELAY.toNanos(), from, to, delivery));
    }

    /** Nothing comes from this node any more, and nothing reaches it. */
    void cut(int node) {
        cut[node] = true;
    }

    /** Every clock and timer goes on for so long, and what is on its way arrives. */
    void pass(Duration duration) {
        for (long end = time.nanos() + duration.toNanos(); end - time.nanos() > 0;) {
            time.step();
            while (!letters.isEmpty() && letters.peek().dueNanos() - time.nanos() <= 0) {
                Letter letter = letters.remove();
                if (!cut[letter.from()] && !cut[letter.to()]) {
                    letter.delivery().run();
                }
            }
        }
    }

    /** Counts anew. */
    void reset() {
        Arrays.fill(messages, 0);
        Arrays.fill(bytes, 0);
    }

    /** Sent and received by the node with most of them. */
    long mostMessages() {
        return Arrays.stream(messages).max().orElseThrow();
    }

    long mostBytes() {
        return Arrays.stream(bytes).max().orElseThrow();
    }
}
