package starling.partition.simulation;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.Entity;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import starling.cluster.node.ClusterMessage;
import starling.cluster.node.NodeTransport;
import starling.partition.system.Finding;
import starling.partition.system.Invariant;
import starling.partition.system.Testbed;

/** One actor system of a simulated process. */
final class SimulatedTransport implements NodeTransport {
    final SimulatedProcess process;
    final Host host;
    /** Null in the local actor system. */
    final GossipModel gossip;
    /** By entity type. */
    final Map<String, ActorRef<Object>> regions = new HashMap<>();
    private final SimulatedCluster cluster;
    private final Map<String, ActorRef<Object>> actors = new HashMap<>();
    private final Set<Runnable> runAtEnd = new LinkedHashSet<>();
    private final CompletableFuture<Boolean> terminated = new CompletableFuture<>();

    SimulatedTransport(SimulatedProcess process, GossipModel gossip) {
        this.process = process;
        this.cluster = process.cluster;
        this.host = new Host(cluster.queue, process.host, process.host.name);
        this.gossip = gossip;
    }

    @Override
    public Config config() {
        return cluster.actors.system.settings().config();
    }

    /** Only the actors that keep nodes in touch have a dispatcher of their own. */
    @Override
    public <T> ActorRef<T> start(Behavior<T> behavior, String path, Props props) {
        ActorRef<T> actor = cluster.actors.start(host, behavior, !props.equals(Props.empty()));
        actors.put(path, actor.unsafeUpcast());
        return actor;
    }

    @Override
    public <M> ActorRef<ShardingEnvelope<M>> startRegion(Entity<M, ShardingEnvelope<M>> entity) {
        ActorRef<Object> region = cluster.actors.start(host, RegionModel.create(this, entity), true);
        regions.put(entity.typeKey().name(), region);
        return region.narrow();
    }

    /** Goes to whichever system is at the address when it arrives. */
    @Override
    public void tell(Address node, String path, ClusterMessage message) {
        send(Testbed.numberOf(node.host().get()), message, (there, arrived) -> {
            if (there.actors.containsKey(path)) {
                there.actors.get(path).tell(arrived);
            }
        });
    }

    void send(SimulatedTransport to, Object message, Consumer<Object> arrival) {
        send(to.process.number, message, (there, arrived) -> {
            if (there == to) {
                arrival.accept(arrived);
            }
        });
    }

    private void send(int node, Object message, BiConsumer<SimulatedTransport, Object> arrival) {
        if (!host.isAlive()) {
            return;
        }
        if (node == process.number) {
            arrival.accept(this, message);
            return;
        }
        boolean released = cluster.released.test(process.number);
        if (!LastRelease.knows(message) && released) {
            return;
        } else if (!LastRelease.knows(message) && cluster.released.test(node)) {
            cluster.defects.add(new Finding(Invariant.NO_DEFECT, "node " + node + " is too old for " + message));
        }
        Wire.Frame frame = cluster.actors.wire.write(this,
                released || cluster.released.test(node) ? LastRelease.strip(message, released) : message);
        cluster.sent(process.number, node, message);
        cluster.network.send(process.number, node,
                () -> cluster.member(node).ifPresent(there -> there.transport().host.post(0, () -> {
                    if (!gossip.hasQuarantined(there) && !there.hasQuarantined(gossip)) {
                        arrival.accept(there.transport(), cluster.actors.wire.read(there.transport(), frame));
                    }
                })));
    }

    @Override
    public <A> CompletionStage<A> ask(Address node, String path,
            Function<ActorRef<A>, ? extends ClusterMessage> question, Duration timeout) {
        return ask((ActorRef<A> replyTo) -> tell(node, path, question.apply(replyTo)), timeout);
    }

    @Override
    public <M, A> CompletionStage<A> ask(ActorRef<M> actor, Function<ActorRef<A>, M> question, Duration timeout) {
        return ask((ActorRef<A> replyTo) -> actor.tell(question.apply(replyTo)), timeout);
    }

    /** As in Akka, the answer continues on a pooled thread. */
    private <A> CompletionStage<A> ask(Consumer<ActorRef<A>> send, Duration timeout) {
        requireAlive();
        CompletableFuture<A> answer = host.orTimeout(new CompletableFuture<>(), timeout);
        send.accept(new Wire.Reference<>(answer::complete));
        return answer.whenCompleteAsync((value, failure) -> {}, process.host.background());
    }

    @Override
    public void after(Duration delay, Runnable task) {
        requireAlive();
        runAtEnd.add(task);
        host.post(delay.toNanos(), () -> {
            runAtEnd.remove(task);
            task.run();
        });
    }

    private void requireAlive() {
        if (terminated.isDone()) {
            throw new IllegalStateException("the actor system has ended");
        }
    }

    @Override
    public void every(Duration interval, Runnable task) {
        host.every(interval.toNanos(), task);
    }

    @Override
    public void terminate() {
        gossip.shutDown();
    }

    void end() {
        host.end();
        terminated.complete(true);
        List.copyOf(runAtEnd).forEach(Runnable::run);
    }

    @Override
    public CompletionStage<?> terminated() {
        return terminated;
    }
}
