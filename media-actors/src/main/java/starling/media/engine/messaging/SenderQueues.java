package starling.media.engine.messaging;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Work that waits, by the client whose messages cause it. Clients take turns, and what one causes is done in its order: who says very
 * much delays himself.
 */
final class SenderQueues {
    /** A part of it that is done at once. */
    interface Step {
        /** @return whether it is done; else it goes on when it is the sender's turn again */
        boolean run();
    }

    /** In the order of their turns; none is empty. */
    private final Map<Object, ArrayDeque<Step>> queues = new LinkedHashMap<>();

    boolean isEmpty() {
        return queues.isEmpty();
    }

    /** Behind everything of this sender. */
    void add(Object sender, Step step) {
        queues.computeIfAbsent(sender, id -> new ArrayDeque<>()).add(step);
    }

    /** Before everything of this sender. */
    void addFirst(Object sender, Step step) {
        queues.computeIfAbsent(sender, id -> new ArrayDeque<>()).addFirst(step);
    }

    /** Behind everything of all senders; it takes a turn of its own even if there are none. */
    void afterAll(Runnable done) {
        Rounds.all(Stream.concat(queues.keySet().stream(), Stream.of(this))
                .<Consumer<Runnable>>map(sender -> passed -> add(sender, () -> {
                    passed.run();
                    return true;
                })).toList(), done);
    }

    /** Does one step of the sender whose turn it is. What throws is not tried again. */
    void run() {
        Object sender = queues.keySet().iterator().next();
        ArrayDeque<Step> queue = queues.remove(sender);
        Step step = queue.poll();
        if (!queue.isEmpty()) {
            queues.put(sender, queue);
        }
        if (!step.run()) {
            addFirst(sender, step);
        }
    }
}
