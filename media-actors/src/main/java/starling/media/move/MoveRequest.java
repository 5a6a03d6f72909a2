package starling.media.move;

import java.util.Arrays;
import java.util.Objects;
import starling.core.id.ConnectionId;

/**
 * One step of a move, as the connection's node says it to the next one. Crosses nodes.
 *
 * @param move tells this attempt from others; random
 * @param number of parts of its body that have gone ahead
 * @param body JSON, or a part of it; {@link #MAX_BODY_BYTES} at most
 */
public record MoveRequest(ConnectionId connection, long move, Step step, int number, byte[] body) {
    /** Messages between nodes end at 256 KiB. */
    public static final int MAX_BODY_BYTES = 200_000;

    /** In their order. */
    public enum Step {
        /** The beginning of the next step's body, which is too long for one message. */
        PART,
        /** Keep a place; the answer says how the client finds it. */
        PREPARE,
        /** The client is on its way; the answer comes when it is there. */
        REACH,
        /** All of the connection's state, which is not to be used yet. */
        HOLD,
        /** The connection is yours. */
        GO,
        /** What was still meant for the client on the node that it has left. */
        LATE,
        /** It stays where it is. */
        CANCEL
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MoveRequest that && connection.equals(that.connection) && move == that.move
                && step == that.step && number == that.number && Arrays.equals(body, that.body);
    }

    @Override
    public int hashCode() {
        return Objects.hash(connection, move, step, number);
    }

    /** Without the body, which holds keys. */
    @Override
    public String toString() {
        return step + " " + connection + ", " + body.length + " bytes";
    }
}
