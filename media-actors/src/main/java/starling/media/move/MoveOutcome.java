package starling.media.move;

/**
 * What became of the wish to move a connection to another node.
 *
 * @param why for operators; empty if it has moved
 */
public record MoveOutcome(Kind kind, String why) {
    public static final MoveOutcome MOVED = new MoveOutcome(Kind.MOVED, "");

    /** Unless it is {@link #MOVED} or {@link #GONE} the connection is where it was, and goes on. */
    public enum Kind {
        MOVED,
        /** It is not on this node, or has ended meanwhile. */
        GONE,
        /** The client cannot follow to any node: it needs its WebSocket, or may come by TURN only. */
        IMMOVABLE,
        /** It is still being set up, or is being moved already: later it may work. */
        BUSY,
        /** Its standby has not confirmed its release. That ends when the standby answers, is removed or expires. */
        AWAITS_RELEASE,
        /** The other node does not take it: with another one it may work. */
        REFUSED,
        /** The connection may not use the region of the other node. */
        REGION_FORBIDDEN,
        /** The other node has not answered in time: it may be gone, or only slow. */
        UNANSWERED,
        /** The client did not answer, or did not get through to the other node. */
        NOT_FOLLOWED
    }
}
