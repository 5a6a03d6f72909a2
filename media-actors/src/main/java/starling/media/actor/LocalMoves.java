package starling.media.actor;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.NodeCommand;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;
import starling.media.move.MoveRequest;
import starling.media.move.MoveTarget;
import starling.media.port.Timers;

/** Brings the wish to move, and the steps of other nodes, to the actor of their connection. Thread safe. */
final class LocalMoves implements MovePort {
    /** For an actor that hangs, and for a step that comes to one that has just ended. */
    private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(60);
    private static final MoveOutcome GONE = new MoveOutcome(MoveOutcome.Kind.GONE, "it is not on this node");

    private record Wish(CompletableFuture<MoveOutcome> reply, ActorRef<?> asked) {}

    private final ConnectionTable connections;
    private final Consumer<NodeCommand> nodeActor;
    private final Function<ChannelId, List<String>> standbyNodes;
    private final Timers timers;
    /** Outcomes that are not known yet, and who was asked: a connection that comes back has two actors for a while. */
    private final Set<Wish> awaited = ConcurrentHashMap.newKeySet();

    LocalMoves(ConnectionTable connections, Function<ChannelId, List<String>> standbyNodes,
            Consumer<NodeCommand> nodeActor, Timers timers) {
        this.connections = connections;
        this.standbyNodes = standbyNodes;
        this.nodeActor = nodeActor;
        this.timers = timers;
    }

    @Override
    public CompletionStage<MoveOutcome> move(ConnectionId connection, MoveTarget to) {
        ActorRef<ConnectionCommand> actor = connections.actor(connection).orElse(null);
        if (actor == null) {
            return CompletableFuture.completedStage(GONE);
        }
        Wish wish = new Wish(new CompletableFuture<>(), actor);
        awaited.add(wish);
        if (connections.actor(connection).equals(Optional.of(actor))) {
            actor.tell(new ConnectionCommand.Move(to, wish.reply()));
        } else {
            wish.reply().complete(GONE); // its end may have been told just now
        }
        return timers.completeOnTimeout(wish.reply(), GONE, MOVE_TIMEOUT)
                .whenComplete((outcome, failure) -> awaited.remove(wish));
    }

    @Override
    public Optional<Integer> epoch(ConnectionId connection) {
        return connections.row(connection).map(ConnectionTable.Row::epoch);
    }

    @Override
    public List<String> standbyNodes(ChannelId channel) {
        return standbyNodes.apply(channel);
    }

    /** It has ended and is found no more, perhaps with a wish in its mailbox. */
    void gone(ActorRef<?> actor) {
        awaited.stream().filter(wish -> wish.asked().equals(actor)).forEach(wish -> wish.reply().complete(GONE));
    }

    @Override
    public CompletionStage<MoveAnswer> answer(MoveRequest request) {
        ConnectionCommand.MoveStep step = new ConnectionCommand.MoveStep(request, new CompletableFuture<>());
        if (request.step() == MoveRequest.Step.PREPARE || request.step() == MoveRequest.Step.CANCEL) {
            nodeActor.accept(new NodeCommand.Receive(step));
        } else if (!connections.tell(request.connection(), step)) {
            step.reply().complete(MoveAnswer.refused("it does not expect the connection"));
        }
        return timers.orTimeout(step.reply(), MOVE_TIMEOUT);
    }
}
