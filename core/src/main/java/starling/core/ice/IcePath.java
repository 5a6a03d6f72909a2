package starling.core.ice;

/**
 * A way between this agent and one address of the peer: a flow on the socket or a TURN allocation. Opaque to the agent,
 * which compares paths by identity; the object's owner knows how to send on it.
 */
public interface IcePath {
    /** Whether it goes over TCP, where one lost packet makes all behind it late: only for as long as nothing else works. */
    default boolean isStream() {
        return false;
    }

    /** Whether a packet other than a check has arrived on this path after that time. */
    default boolean hasReceivedSince(long sinceNanos) {
        return false;
    }
}
