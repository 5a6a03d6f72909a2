package starling.media.actor;

import akka.actor.typed.ActorRef;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import starling.core.id.ConnectionId;
import starling.media.actor.command.ConnectionCommand;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveRequest;

/**
 * The actors that wait for connections of other nodes: one for each at most, as media sessions and channels know a connection by its id alone.
 * An attempt whose cancellation got lost makes way for the next one. Part of {@link NodeActor}.
 */
final class Arrivals {
    private record Waiting(long move, ActorRef<ConnectionCommand> actor) {}

    private final Function<MoveRequest, ActorRef<ConnectionCommand>> start;
    private final Map<ConnectionId, Waiting> waiting = new HashMap<>();
    /** First steps, until the actor of the attempt before has ended. */
    private final Map<ConnectionId, ConnectionCommand.MoveStep> next = new HashMap<>();

    /** @param start an actor for the move that begins with this step */
    Arrivals(Function<MoveRequest, ActorRef<ConnectionCommand>> start) {
        this.start = start;
    }

    /** {@link MoveRequest.Step#PREPARE} or {@link MoveRequest.Step#CANCEL}. */
    void take(ConnectionCommand.MoveStep step) {
        MoveRequest request = step.request();
        ConnectionId id = request.connection();
        Waiting before = waiting.get(id);
        if (request.step() == MoveRequest.Step.CANCEL) {
            if (next.containsKey(id) && next.get(id).request().move() == request.move()) {
                refuseNext(id);
            } else if (before != null && before.move() == request.move()) {
                cancel(id, before);
            }
            step.reply().complete(MoveAnswer.DONE);
        } else if (before == null) {
            ActorRef<ConnectionCommand> actor = start.apply(request);
            waiting.put(id, new Waiting(request.move(), actor));
            actor.tell(step);
        } else {
            refuseNext(id);
            next.put(id, step);
            cancel(id, before);
        }
    }

    /** The connection is here, and its actor waits no more. */
    void arrived(ConnectionId id) {
        waiting.remove(id);
        refuseNext(id);
    }

    /** An actor of this connection has ended, and all that it had is given back. */
    void ended(ConnectionId id, ActorRef<?> actor) {
        Waiting before = waiting.get(id);
        if (before != null && before.actor().equals(actor)) {
            waiting.remove(id);
            Optional.ofNullable(next.remove(id)).ifPresent(this::take);
        }
    }

    private static void cancel(ConnectionId id, Waiting attempt) {
        attempt.actor().tell(new ConnectionCommand.MoveStep(
                new MoveRequest(id, attempt.move(), MoveRequest.Step.CANCEL, 0, new byte[0]),
                new CompletableFuture<>()));
    }

    private void refuseNext(ConnectionId id) {
        Optional.ofNullable(next.remove(id))
                .ifPresent(step -> step.reply()
                        .complete(MoveAnswer.refused("it does not expect the connection by this move")));
    }
}
