package starling.cluster.channel;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** What an application wants changed in a channel, one after the other, once all branches are known. Not thread safe. */
final class Changes<T> {
    /** Of all features together; more are not answered. */
    static final int MAX_WAITING = 300;

    private final Consumer<T> make;
    private final Queue<T> waiting = new ArrayDeque<>();

    Changes(Consumer<T> make) {
        this.make = make;
    }

    /** @param known whether all branches are */
    void add(T change, boolean known) {
        if (known) {
            make.accept(change);
        } else if (waiting.size() < MAX_WAITING) {
            waiting.add(change);
        }
    }

    /** All branches are known. */
    void settle() {
        for (T next = waiting.poll(); next != null; next = waiting.poll()) {
            make.accept(next);
        }
    }
}
