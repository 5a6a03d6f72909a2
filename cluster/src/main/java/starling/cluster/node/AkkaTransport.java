package starling.cluster.node;

import akka.actor.ActorSelection;
import akka.actor.Address;
import akka.actor.Scheduler;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.SpawnProtocol;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** A real actor system. Starting an actor below {@code /user} blocks, and needs {@link SpawnProtocol} as the guardian. */
@NullMarked
public record AkkaTransport(ActorSystem<?> system) implements NodeTransport {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    @Override
    public Config config() {
        return system.settings().config();
    }

    @Override
    public <T> ActorRef<T> start(Behavior<T> behavior, String path, Props props) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (path.startsWith("/system/")) {
            return system.systemActorOf(behavior, name, props);
        }
        return this.<Object, ActorRef<T>>ask(system.unsafeUpcast(),
                replyTo -> new SpawnProtocol.Spawn<>(behavior, name, props, replyTo), START_TIMEOUT)
                .toCompletableFuture().orTimeout(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    @Override
    public <M> ActorRef<ShardingEnvelope<M>> startRegion(Entity<M, ShardingEnvelope<M>> entity) {
        return ClusterSharding.get(system).init(entity);
    }

    @Override
    public void tell(Address node, String path, ClusterMessage message) {
        select(node, path).tell(message, akka.actor.ActorRef.noSender());
    }

    @Override
    @SuppressWarnings("unchecked") // the question's replyTo takes only A
    public <A> CompletionStage<A> ask(Address node, String path,
            Function<ActorRef<A>, ? extends ClusterMessage> question, Duration timeout) {
        return (CompletionStage<A>) Patterns.askWithReplyTo(select(node, path),
                replyTo -> question.apply(Adapter.toTyped(replyTo)), timeout);
    }

    private ActorSelection select(Address node, String path) {
        return Adapter.toClassic(system).actorSelection(node + path);
    }

    @Override
    public <M, A> CompletionStage<A> ask(ActorRef<M> actor, Function<ActorRef<A>, M> question, Duration timeout) {
        return AskPattern.<M, A>ask(actor, question::apply, timeout, system.scheduler());
    }

    @Override
    public void after(Duration delay, Runnable task) {
        system.scheduler().scheduleOnce(delay, (Scheduler.TaskRunOnClose) task::run, system.executionContext());
    }

    @Override
    public void every(Duration interval, Runnable task) {
        system.scheduler().scheduleWithFixedDelay(interval, interval, task, system.executionContext());
    }

    @Override
    public void terminate() {
        system.terminate();
    }

    @Override
    public CompletionStage<?> terminated() {
        return system.getWhenTerminated();
    }
}
