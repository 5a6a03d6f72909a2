package starling.media.move;

import java.util.Arrays;

/**
 * The answer to a {@link MoveRequest}. Crosses nodes.
 *
 * @param refusal for operators; empty: the step is done
 * @param body JSON; may be empty
 */
public record MoveAnswer(String refusal, byte[] body) {
    public static final MoveAnswer DONE = new MoveAnswer("", new byte[0]);

    public static MoveAnswer refused(String why) {
        return new MoveAnswer(why, new byte[0]);
    }

    public boolean refuses() {
        return !refusal.isEmpty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MoveAnswer that && refusal.equals(that.refusal) && Arrays.equals(body, that.body);
    }

    @Override
    public int hashCode() {
        return refusal.hashCode();
    }

    /** Without the body, which holds passwords. */
    @Override
    public String toString() {
        return refuses() ? "refused: " + refusal : "done, " + body.length + " bytes";
    }
}
