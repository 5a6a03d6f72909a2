package starling.load.client;

import com.fasterxml.jackson.databind.JsonNode;

/** Hears what happens to one client, on its loop's thread. */
public interface ClientListener {
    /** ICE and DTLS are complete, and no media has come yet. */
    default void secured() {}

    /** A signaling message came in. */
    default void received(JsonNode message) {}

    /** A media packet came in. */
    default void heard(long nowNanos) {}

    /** The server has ICE begin anew: the connection is about to move, the move is taken back, or it has not heard the client. */
    default void restarted(long nowNanos) {}

    /** @param elsewhere whether it has got to another node by that, or is where it was */
    default void followed(boolean elsewhere, long nowNanos) {}

    /** A standby node has nominated its path: it has taken the connection over, or a drain has promoted it. */
    default void takenOver() {}

    /** @param event the {@code event_type} of a {@code notify} */
    default void notified(String event) {}
}
