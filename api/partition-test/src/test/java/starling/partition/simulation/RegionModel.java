package starling.partition.simulation;

import static starling.partition.simulation.EventQueue.MILLI;

import akka.actor.EmptyLocalActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.RootActorPath;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.ShardCoordinator.AbstractShardAllocationStrategy;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import scala.collection.immutable.IndexedSeq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A model of a shard region, with the product's entities, extractors and allocation. The oldest member allocates shards while it reaches a majority. A
 * shard stays on its member until that is removed; there is no rebalancing.
 */
final class RegionModel<M> {
    private static final Duration RETRY = Duration.ofMillis(500);
    /** A new shard coordinator has to read its state first. */
    private static final long COORDINATOR_START = 700 * MILLI;

    private record Locate(String shard) {}

    private record Stopped(String entity) {}

    private final ActorContext<Object> context;
    private final SimulatedTransport transport;
    private final GossipModel self;
    private final SimulatedCluster cluster;
    private final Entity<M, ShardingEnvelope<M>> type;
    private final Map<String, GossipModel> homes = new HashMap<>();
    /** By shard, the messages that wait for its home. */
    private final Map<String, List<ShardingEnvelope<M>>> unrouted = new HashMap<>();
    private final Map<String, ActorRef<M>> entities = new HashMap<>();
    /** By entity, the messages that wait until it has stopped. */
    private final Map<String, List<ShardingEnvelope<M>>> passivating = new HashMap<>();

    private RegionModel(ActorContext<Object> context, SimulatedTransport transport,
            Entity<M, ShardingEnvelope<M>> type) {
        this.context = context;
        this.transport = transport;
        this.self = transport.gossip;
        this.cluster = transport.process.cluster;
        this.type = type;
    }

    static <M> Behavior<Object> create(SimulatedTransport transport, Entity<M, ShardingEnvelope<M>> type) {
        return Behaviors.setup(context -> {
            RegionModel<M> region = new RegionModel<>(context, transport, type);
            return Behaviors.receiveMessage(message -> {
                region.receive(message);
                return Behaviors.same();
            });
        });
    }

    @SuppressWarnings("unchecked") // a region gets only its own type
    private void receive(Object message) {
        if (message instanceof ShardingEnvelope<?> envelope) {
            route((ShardingEnvelope<M>) envelope);
        } else if (message instanceof Locate locate) {
            locate(locate.shard);
        } else if (message instanceof ClusterSharding.Passivate<?> passivate) {
            entities.forEach((id, entity) -> {
                if (entity.equals(passivate.entity()) && passivating.putIfAbsent(id, new ArrayList<>()) == null) {
                    entity.tell(type.stopMessage().orElseThrow());
                }
            });
        } else if (message instanceof Stopped stopped) {
            entities.remove(stopped.entity);
            Optional.ofNullable(passivating.remove(stopped.entity)).ifPresent(waited -> waited.forEach(this::route));
        }
    }

    private void route(ShardingEnvelope<M> envelope) {
        String id = envelope.entityId();
        String shard = type.messageExtractor().orElseThrow().shardId(id);
        GossipModel home = homes.get(shard);
        if (home == null || !self.isPresent(home)) {
            if (unrouted.putIfAbsent(shard, new ArrayList<>()) == null) {
                context.scheduleOnce(Duration.ofMillis(1 + cluster.queue.random.nextInt(20)), context.getSelf(),
                        new Locate(shard));
            }
            unrouted.get(shard).add(envelope);
        } else if (home != self) {
            transport.send(home.transport(), envelope.message(),
                    arrived -> home.transport().regions.get(type.typeKey().name())
                            .tell(new ShardingEnvelope<>(id, arrived)));
        } else if (passivating.containsKey(id)) {
            passivating.get(id).add(envelope);
        } else {
            entities.computeIfAbsent(id, this::start).tell(envelope.message());
        }
    }

    private ActorRef<M> start(String id) {
        ActorRef<M> entity = cluster.actors.start(transport.host, create(id), false);
        context.watchWith(entity, new Stopped(id));
        return entity;
    }

    private Behavior<M> create(String id) {
        try {
            return type.createBehavior().apply(new EntityContext<>(type.typeKey(), id, context.getSelf().narrow()));
        } catch (Exception e) { // Akka's functions declare it
            throw new IllegalStateException(e);
        }
    }

    private void locate(String shard) {
        Optional<GossipModel> home = self.oldest()
                .filter(oldest -> self.isUp(self) && self.reaches(oldest) && oldest.oldest().equals(Optional.of(oldest))
                        && cluster.queue.now - oldest.oldestSinceNanos >= COORDINATOR_START)
                .flatMap(coordinator -> homeOf(shard, coordinator)).filter(self::isPresent);
        if (home.isPresent()) {
            homes.put(shard, home.get());
            unrouted.remove(shard).forEach(this::route);
        } else {
            context.scheduleOnce(RETRY, context.getSelf(), new Locate(shard));
        }
    }

    private Optional<GossipModel> homeOf(String shard, GossipModel coordinator) {
        Map<String, GossipModel> allocated = cluster.shards.computeIfAbsent(self.formation + type.typeKey().name(),
                any -> new LinkedHashMap<>());
        if (allocated.containsKey(shard) && coordinator.isPresent(allocated.get(shard))) {
            return Optional.of(allocated.get(shard));
        }
        if (2 * coordinator.present().filter(coordinator::reaches).count() <= coordinator.present().count()) {
            return Optional.empty();
        }
        Map<akka.actor.ActorRef, IndexedSeq<String>> regions = new LinkedHashMap<>();
        coordinator.present().filter(coordinator::isUp)
                .forEach(member -> regions.put(region(member), CollectionConverters
                        .asScala(allocated.keySet().stream().filter(each -> allocated.get(each) == member).toList())
                        .toIndexedSeq()));
        var chosen = ((AbstractShardAllocationStrategy) type.allocationStrategy().orElseThrow())
                .allocateShard(region(self), shard, regions).value();
        Optional<GossipModel> home = coordinator.present()
                .filter(member -> chosen.isDefined() && region(member).equals(chosen.get().get())).findFirst();
        home.ifPresent(member -> allocated.put(shard, member));
        return home;
    }

    /** An allocation strategy reads only a region's address. */
    private akka.actor.ActorRef region(GossipModel member) {
        ExtendedActorSystem system = (ExtendedActorSystem) cluster.actors.system.classicSystem();
        return new EmptyLocalActorRef(system.provider(),
                new RootActorPath(member.self().address(), "/").child("region"),
                system.eventStream());
    }
}
