package starling.media.engine.messaging;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds out when the messages that are under way now have reached their readers, by following them through all queues. That is what a client
 * who changes its node has to wait for; nothing is done or kept for it as long as nobody asks. Thread safe.
 */
public final class Settling {
    private final List<Consumer<Runnable>> loops = new CopyOnWriteArrayList<>();
    private final Rounds arrived;
    private final Rounds saidHere;
    private final Rounds saidAnywhere;

    Settling(Supplier<MessageRelay> relay) {
        // Twice: a message waits on the loop to which it has come, then on those of its readers.
        arrived = new Rounds(done -> Rounds.all(loops, () -> Rounds.all(loops, done)));
        saidHere = new Rounds(done -> arrived.after(() -> relay.get().afterHandedOut(done)));
        saidAnywhere = new Rounds(done -> Rounds.all(
                List.<Consumer<Runnable>>of(saidHere::after, relay.get()::afterOthersSettled), done));
    }

    /** @param loop any thread: runs what it is given behind all that waits there */
    void add(Consumer<Runnable> loop) {
        loops.add(loop);
    }

    /** At the end of one, what had come to this node before it has reached the readers here. */
    public Rounds arrived() {
        return arrived;
    }

    /** What this node's clients had said has reached the readers of all nodes. */
    public Rounds saidHere() {
        return saidHere;
    }

    /** The same for the clients of all nodes; and all know which labels were read here. */
    Rounds saidAnywhere() {
        return saidAnywhere;
    }
}
