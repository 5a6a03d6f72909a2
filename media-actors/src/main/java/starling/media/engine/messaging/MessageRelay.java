package starling.media.engine.messaging;

import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageLabel;

/** The way of messages to the other nodes; what comes from there goes to {@link LoopMessages#accept}. Any thread; must not block. */
public interface MessageRelay {
    /** There are no others. */
    MessageRelay NONE = new MessageRelay() {
        @Override
        public boolean send(ClientMessage message, long nowNanos) {
            return true;
        }

        @Override
        public void onReaders(MessageLabel label, boolean any) {
            // nobody wants to know
        }
    };

    /**
     * Takes each message of this node's clients once, those of one sender in their order.
     *
     * @return false: a node that has readers does not get it, as too much waits
     */
    boolean send(ClientMessage message, long nowNanos);

    /** From now on clients of this node receive the label, or none does. */
    void onReaders(MessageLabel label, boolean any);

    /** Runs {@code done}, on any thread, once what was sent so far has reached the readers of the other nodes. One at a time. */
    default void afterHandedOut(Runnable done) {
        done.run();
    }

    /**
     * Runs {@code done}, on any thread, once each other node has learned which labels are read here, and what its clients had said by then
     * has reached all readers. One at a time.
     */
    default void afterOthersSettled(Runnable done) {
        done.run();
    }
}
