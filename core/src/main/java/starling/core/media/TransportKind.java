package starling.core.media;

/** How a client reached this node; {@code text} is the word used in {@code turn_transport_type}. */
public enum TransportKind {
    /** Straight to the node's host candidate, over UDP. */
    DIRECT_UDP("udp"),
    /** Through the built-in TURN server, over UDP. */
    TURN_UDP("udp"),
    /** The same over TCP, with TLS or without; also TCP to the host candidate, for which older nodes know no value. */
    TURN_TCP("tcp");

    private final String text;

    TransportKind(String text) {
        this.text = text;
    }

    /** Whether the client uses the built-in TURN server. */
    public boolean isTurn() {
        return this != DIRECT_UDP;
    }

    public String text() {
        return text;
    }
}
