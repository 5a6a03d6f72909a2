package starling.cluster.move;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import starling.cluster.membership.LocalNode;
import starling.cluster.node.ClusterMessage;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveRequest;

/**
 * Answers what other nodes say of moves. An actor of its own: a client's sound is away while a step waits, and {@link MembersActor} may have
 * long lists to make. Older nodes have none.
 */
public final class MovesActor {
    /** Where this actor is found on every node. */
    static final String NAME = "moves";

    /** Everything this actor understands. */
    public sealed interface Command extends ClusterMessage {}

    /** A step of a connection that comes to that node. Holds its keys: not for logs. */
    public record Take(MoveRequest request, ActorRef<Taken> replyTo) implements Command {}

    /** The answer to {@link Take}. */
    public record Taken(MoveAnswer answer) implements ClusterMessage {}

    /** Has that node move its selected members to the node of this name. */
    public record Hand(MemberSelection selection, String node, ActorRef<MoveTally> replyTo) implements Command {}

    private MovesActor() {}

    /** @param hand does what {@link Hand} asks for */
    static Behavior<Command> create(LocalNode local, MemberPort here,
            BiFunction<MemberSelection, String, CompletionStage<MoveTally>> hand) {
        Behavior<Command> answers = Behaviors.receive(Command.class).onMessage(Take.class, take -> {
            local.beginHosting();
            here.moves().answer(take.request()).thenAccept(answer -> take.replyTo().tell(new Taken(answer)));
            return Behaviors.same();
        }).onMessage(Hand.class, order -> {
            hand.apply(order.selection(), order.node()).thenAccept(order.replyTo()::tell);
            return Behaviors.same();
        }).build();
        // A fault is not told, as the step may have been taken: who has asked runs out of time. Other moves go on.
        return Behaviors.supervise(answers).onFailure(SupervisorStrategy.resume());
    }
}
