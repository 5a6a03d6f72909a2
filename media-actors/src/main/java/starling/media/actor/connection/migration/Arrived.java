package starling.media.actor.connection.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.connection.Connection;
import starling.media.move.Late;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveBodies;
import starling.media.move.MoveForm;
import starling.media.move.MoveRequest;

/**
 * A connection that has come from another node: what its actor has got until then, and what that node still says. Part of {@link Migration}.
 */
final class Arrived {
    private final Connection connection;
    private final long move;
    private final MoveBodies bodies = new MoveBodies();
    private final ToldOnce told;
    private final long untilNanos;

    /** @param heard see {@link Handover} */
    Arrived(Connection connection, long move, List<String> heard) {
        this.connection = connection;
        this.move = move;
        this.told = new ToldOnce(heard, connection.now());
        this.untilNanos = connection.now() + ToldOnce.ONCE_NANOS;
    }

    /** Whether the other node has nothing to say any more. */
    boolean isOver(long nowNanos) {
        return nowNanos >= untilNanos;
    }

    /** Whether the client has not got this from the other node. */
    boolean isNew(Label label, String json, long nowNanos) {
        return told.isNew(label, json, true, nowNanos);
    }

    /** Answers a step; returns what was still meant for the client. */
    List<Effect> onStep(ConnectionCommand.MoveStep step) {
        MoveRequest request = step.request();
        if (request.move() != move) {
            step.reply().complete(MoveAnswer.refused("the connection is here already"));
            return List.of();
        }
        Optional<Late> late;
        try {
            // GO comes again if its answer got lost.
            late = bodies.add(request).filter(body -> request.step() == MoveRequest.Step.LATE)
                    .map(MoveForm.LATE::read);
        } catch (IllegalArgumentException e) {
            step.reply().complete(MoveAnswer.refused(String.valueOf(e.getMessage())));
            return List.of();
        }
        step.reply().complete(MoveAnswer.DONE);
        return late.map(this::tell).orElse(List.of());
    }

    /** What of it the client is to get. */
    List<Effect> tell(Late late) {
        late.disconnect().map(ConnectionCommand.Removed::orDisconnect).ifPresent(connection.context().getSelf()::tell);
        long nowNanos = connection.now();
        List<Effect> effects = new ArrayList<>();
        for (Late.Message message : late.messages()) {
            if (message.label() == Label.RPC) {
                effects.add(new Effect.Send(Label.RPC, message.json()));
            } else if (told.isNew(message.label(), message.json(), false, nowNanos)) {
                effects.addAll(message.label() == Label.NOTIFY
                        ? connection.protocol().onNotify(message.json(), nowNanos)
                        : connection.protocol().onPush(message.json(), nowNanos));
            }
        }
        return effects;
    }
}
