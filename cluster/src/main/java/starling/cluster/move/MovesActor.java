package starling.cluster.move;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import starling.cluster.journal.StoredArrivals;
import starling.cluster.membership.LocalNode;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.TaggedMessage;
import starling.core.id.ConnectionId;
import starling.core.signaling.Mobility;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveRequest;
import starling.media.move.StandbyPort;
import starling.media.move.StandbyRequest;

/**
 * Answers what other nodes say of moves. An actor of its own: a client's sound is away while a step waits, and {@link MembersActor} may have
 * long lists to make. Older nodes have none.
 */
public final class MovesActor {
    /** Where this actor is found on every node. */
    static final String PATH = "/system/moves";

    /** Everything this actor understands. */
    public sealed interface Command extends ClusterMessage {}

    /** A step of a connection that comes to that node. Holds its keys: not for logs. */
    public record Take(MoveRequest request, ActorRef<Taken> replyTo) implements Command {}

    /** The answer to {@link Take}. */
    public record Taken(MoveAnswer answer) implements ClusterMessage {}

    /** Has that node move its selected members to the node of this name. */
    public record Hand(MemberSelection selection, String node, ActorRef<MoveTally> replyTo) implements Command {}

    /** A request to the standby of a connection. May hold its keys: not for logs. */
    public record StandBy(StandbyRequest request, ActorRef<Taken> replyTo) implements Command, TaggedMessage {}

    /** Asks which of these connections have come to that node from another. */
    public record FindArrivals(List<ConnectionId> connections,
            ActorRef<Arrivals> replyTo) implements Command, TaggedMessage {}

    /**
     * @param epochs by connection id
     * @param pending whether the node may still take over another of them
     */
    public record Arrivals(Map<String, Integer> epochs, boolean pending) implements TaggedMessage {}

    private MovesActor() {}

    private static Arrivals arrivals(StandbyPort standbys, Optional<StoredArrivals> stored,
            List<ConnectionId> connections) {
        boolean pending = connections.stream().anyMatch(standbys::isOrphaned); // first, so that no takeover falls between both
        pending |= stored.filter(journal -> !journal.isRecovered()).isPresent();
        Map<String, Integer> epochs = new HashMap<>();
        connections.forEach(id -> standbys.arrivedEpoch(id).or(() -> stored.flatMap(journal -> journal.epoch(id)))
                .ifPresent(epoch -> epochs.put(id.value(), epoch)));
        return new Arrivals(epochs, pending);
    }

    /** @param hand does what {@link Hand} asks for */
    static Behavior<Command> create(LocalNode local, MemberPort here, Optional<StoredArrivals> stored,
            BiFunction<MemberSelection, String, CompletionStage<MoveTally>> hand) {
        Behavior<Command> answers = Behaviors.receive(Command.class).onMessage(Take.class, take -> {
            local.beginHosting();
            here.moves().answer(take.request()).thenAccept(answer -> take.replyTo().tell(new Taken(answer)));
            return Behaviors.same();
        }).onMessage(StandBy.class, asked -> {
            local.beginHosting();
            here.standbys().map(standbys -> standbys.answer(asked.request()))
                    .orElseGet(() -> CompletableFuture.completedStage(MoveAnswer.refused(Mobility.SWITCHED_OFF.why())))
                    .thenAccept(answer -> asked.replyTo().tell(new Taken(answer)));
            return Behaviors.same();
        }).onMessage(FindArrivals.class, asked -> {
            asked.replyTo()
                    .tell(here.standbys().map(
                            standbys -> arrivals(standbys, stored, asked.connections()))
                            .orElse(new Arrivals(Map.of(), false)));
            return Behaviors.same();
        }).onMessage(Hand.class, order -> {
            hand.apply(order.selection(), order.node()).thenAccept(order.replyTo()::tell);
            return Behaviors.same();
        }).build();
        // A fault is not told, as the step may have been taken: who has asked runs out of time. Other moves go on.
        return Behaviors.supervise(answers).onFailure(SupervisorStrategy.resume());
    }
}
