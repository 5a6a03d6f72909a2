package starling.media.actor.command;

/** The lifecycle of a connection on one node. {@code docs/architecture.md} has the diagram. */
public enum ConnectionState {
    /** The client is being placed and authenticated. */
    JOINING,
    /** It is in its channel, and ICE and DTLS are not complete. */
    CONNECTING,
    /** Its media is up. A connection from another node begins here. */
    LIVE,
    /** It is being led to another node, and is still served here. */
    DEPARTING,
    /** Its state is frozen and on its way to that node. Messages for the client wait. */
    HANDING_OVER,
    /** That node has it. Messages for the client are forwarded. */
    HANDED_OVER,
    /** The actor stops once the media loop has taken its last commands. */
    CLOSING;

    /** Whether the connection has released its channel, its media and its place on this node. */
    public boolean hasEnded() {
        return switch (this) {
            case JOINING, CONNECTING, LIVE, DEPARTING, HANDING_OVER -> false;
            case HANDED_OVER, CLOSING -> true;
        };
    }

    /** Whether a change made now would not reach the next node. */
    public boolean isFrozen() {
        return switch (this) {
            case JOINING, CONNECTING, LIVE, DEPARTING, CLOSING -> false;
            case HANDING_OVER, HANDED_OVER -> true;
        };
    }
}
