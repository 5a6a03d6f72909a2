package starling.media.move;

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
}
