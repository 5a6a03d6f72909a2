package starling.core.agent;

import org.jspecify.annotations.NullMarked;

/** An agent's WebSocket as its media loop uses it. Only the loop's thread calls, and no call blocks. */
@NullMarked
public interface AgentLink {
    /** Takes what the agent has sent, except text, which goes to signaling. */
    interface Listener {
        /** The array is valid during the call. */
        void onBinary(byte[] message, int length);

        void onPong();
    }

    /** Asks for the socket. It is {@linkplain #isOpen open} a moment later, unless the agent has left. */
    void acquire();

    boolean isOpen();

    /** Reads a bounded part of what has arrived. */
    void receive(Listener listener);

    /** Queues one binary message, which consists of both parts. */
    void send(byte[] header, int headerLength, byte[] payload, int offset, int length);

    void ping();

    /**
     * Writes what is queued, signaling's text included.
     *
     * @param heldBytes further memory that the agent holds, for the node's budget
     * @return false if the agent has fallen too far behind
     */
    boolean flush(int heldBytes);

    /** Returns the socket to signaling, which closes it. */
    void release();
}
