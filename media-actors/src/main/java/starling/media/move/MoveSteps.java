package starling.media.move;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import starling.core.id.ConnectionId;

/** One attempt to move a connection, as its node speaks with the next one. Thread safe. */
public final class MoveSteps {
    private final MoveTarget target;
    private final ConnectionId connection;
    private final long move;

    /** The other node has said no, so it has not taken the step. */
    public static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RefusedException(String why) {
            super(why, null, false, false);
        }
    }

    /** @param move random */
    public MoveSteps(MoveTarget target, ConnectionId connection, long move) {
        this.target = target;
        this.connection = connection;
        this.move = move;
    }

    public String node() {
        return target.node();
    }

    /**
     * @param body of any length: what is too long for a message goes ahead in parts
     * @param patience for each of them
     * @return the answer's body; fails if none comes, or with a {@link RefusedException}
     */
    public CompletionStage<byte[]> take(MoveRequest.Step step, byte[] body, Duration patience) {
        return take(step, body, 0, patience);
    }

    private CompletionStage<byte[]> take(MoveRequest.Step step, byte[] body, int part, Duration patience) {
        int from = part * MoveRequest.MAX_BODY_BYTES;
        int to = Math.min(body.length, from + MoveRequest.MAX_BODY_BYTES);
        boolean last = to == body.length;
        MoveRequest request = new MoveRequest(connection, move, last ? step : MoveRequest.Step.PART, part,
                Arrays.copyOfRange(body, from, to));
        return target.ask(request, patience).thenCompose(answer -> {
            if (answer.refuses()) {
                throw new RefusedException(answer.refusal());
            }
            return last ? CompletableFuture.completedStage(answer.body()) : take(step, body, part + 1, patience);
        });
    }
}
