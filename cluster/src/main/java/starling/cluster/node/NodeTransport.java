package starling.cluster.node;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.Entity;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * One actor system: starts its actors, and carries their messages to entities and to other nodes. Delivery is not guaranteed. Once the system has
 * ended, its timers stop, and {@code ask} and {@link #after} throw {@link IllegalStateException}. Thread safe.
 */
@NullMarked
public interface NodeTransport {
    Config config();

    /** @param path {@code /system/NAME} or {@code /user/NAME}; other nodes address the actor by it, so it is wire format */
    <T> ActorRef<T> start(Behavior<T> behavior, String path, Props props);

    /** Starts this node's shard region of an entity type. */
    <M> ActorRef<ShardingEnvelope<M>> startRegion(Entity<M, ShardingEnvelope<M>> entity);

    void tell(Address node, String path, ClusterMessage message);

    <A> CompletionStage<A> ask(Address node, String path, Function<ActorRef<A>, ? extends ClusterMessage> question,
            Duration timeout);

    /** Asks an actor or a shard region of this system. */
    <M, A> CompletionStage<A> ask(ActorRef<M> actor, Function<ActorRef<A>, M> question, Duration timeout);

    /** If the system ends first, the task runs then. */
    void after(Duration delay, Runnable task);

    void every(Duration interval, Runnable task);

    void terminate();

    CompletionStage<?> terminated();
}
