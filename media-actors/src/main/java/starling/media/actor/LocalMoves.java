package starling.media.actor;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import starling.core.id.ConnectionId;
import starling.media.actor.command.ConnectionCommand;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;
import starling.media.move.MoveRequest;
import starling.media.move.MoveTarget;

/** Brings the wish to move, and the steps of other nodes, to the actor of their connection. Thread safe. */
final class LocalMoves implements MovePort {
    /** An actor that has just ended does not answer. */
    private static final int MOVE_SECONDS = 60;

    private final BiPredicate<ConnectionId, ConnectionCommand> connections;
    private final Predicate<ConnectionCommand.MoveStep> newcomers;

    /**
     * @param connections tells one something; false if it is not here
     * @param newcomers starts an actor for a connection that is to come; false if the node has none yet
     */
    LocalMoves(BiPredicate<ConnectionId, ConnectionCommand> connections,
            Predicate<ConnectionCommand.MoveStep> newcomers) {
        this.connections = connections;
        this.newcomers = newcomers;
    }

    @Override
    public CompletionStage<MoveOutcome> move(ConnectionId connection, MoveTarget to) {
        MoveOutcome gone = new MoveOutcome(MoveOutcome.Kind.GONE, "it is not on this node");
        CompletableFuture<MoveOutcome> reply = new CompletableFuture<>();
        return connections.test(connection, new ConnectionCommand.Move(to, reply))
                ? reply.completeOnTimeout(gone, MOVE_SECONDS, TimeUnit.SECONDS)
                : CompletableFuture.completedStage(gone);
    }

    @Override
    public CompletionStage<MoveAnswer> answer(MoveRequest request) {
        ConnectionCommand.MoveStep step = new ConnectionCommand.MoveStep(request, new CompletableFuture<>());
        boolean told = request.step() == MoveRequest.Step.PREPARE
                ? newcomers.test(step)
                : connections.test(request.connection(), step);
        return told
                ? step.reply()
                : CompletableFuture.completedStage(MoveAnswer.refused("it does not expect the connection"));
    }
}
