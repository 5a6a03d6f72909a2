package starling.cluster.members;

import akka.actor.typed.ActorRef;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import starling.cluster.members.ConnectionEntity.Located;
import starling.cluster.members.ConnectionEntity.Location;
import starling.cluster.members.ConnectionEntity.Verdict;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.node.NodeTransport;
import starling.cluster.node.ProtocolLevel;
import starling.core.id.ConnectionId;

/** Starts this node's region of {@link ConnectionEntity}, and sends requests to entities on any node. Thread safe. */
public final class ConnectionDirectory {
    /** How often a migration renews its grant. */
    public static final Duration RENEWAL = ConnectionEntity.GRANT.dividedBy(2);

    /** After a removal, takeovers on any node need the CPU more than reports do. */
    private static final Duration FAILOVER = Duration.ofSeconds(5);

    private final NodeTransport transport;
    private final ClusterView view;
    private final Duration timeout;
    private final ReportQueue<ShardingEnvelope<Object>> reports;
    private final ActorRef<ShardingEnvelope<Object>> region;
    /** Node keys, at most 65,536, that real connections had. A shard is never freed, so an invented id must not allocate one. */
    private final Set<Integer> usedKeys = ConcurrentHashMap.newKeySet();

    /**
     * @param timeout for an entity's answer
     * @param takingOver whether takeovers wait for this node's CPU
     */
    ConnectionDirectory(NodeTransport transport, ClusterView view, ConnectionEntity.Search search,
            ActorRef<MembersActor.Command> members, Duration timeout, BooleanSupplier takingOver) {
        this.transport = transport;
        this.view = view;
        this.timeout = timeout;
        Consumer<MembersActor.Command> forward = members::tell;
        this.region = transport.startRegion(Entity
                .of(ConnectionEntity.KEY,
                        entity -> ConnectionEntity.create(new ConnectionId(entity.getEntityId()), search, forward,
                                entity.getShard()))
                .withStopMessage(new ConnectionEntity.Stop())
                .withMessageExtractor(new ConnectionShards<>()).withAllocationStrategy(new NodeKeyAllocation(view)));
        this.reports = new ReportQueue<>(() -> takingOver.getAsBoolean() || view.removedWithin(FAILOVER.toNanos()),
                report -> {
                    if (hasAuthority()) {
                        region.tell(report);
                    }
                });
        transport.every(ReportQueue.INTERVAL, reports::flush);
    }

    /** Whether entities get reports, and their grants can be required. An older node may host any shard, and drops reports. */
    public boolean hasAuthority() {
        return view.allSpeak(ProtocolLevel.TAKEOVERS);
    }

    /** Reports that this node serves the connection from now on. */
    public void arrived(ConnectionId connection, int epoch) {
        exists(connection);
        reports.add(new ShardingEnvelope<>(connection.value(),
                new ConnectionEntity.Arrived(new Location(view.self().name(), epoch))));
    }

    public void ended(ConnectionId connection) {
        reports.add(new ShardingEnvelope<>(connection.value(), new ConnectionEntity.Ended(view.self().name())));
    }

    /** The connection's location, as its entity has just confirmed it. Fails if the entity cannot be asked. */
    public CompletionStage<Located> locate(ConnectionId connection) {
        if (view.table().byKey(connection.nodeKey()).isEmpty() && !usedKeys.contains(connection.nodeKey())) {
            return CompletableFuture.failedStage(new IllegalStateException("no node has the key of " + connection));
        }
        return ask(connection, ConnectionEntity.Locate::new);
    }

    /** Records that the connection exists, so that entities with its node key may be asked while that node is away. */
    void exists(ConnectionId connection) {
        usedKeys.add(connection.nodeKey());
    }

    /** Asks for a grant, or renews it. {@link Verdict#UNKNOWN} also if the entity cannot be asked. */
    public CompletionStage<Verdict> beginMove(ConnectionId connection, long move, Location from) {
        return this.<ConnectionEntity.Decision>ask(connection, to -> new ConnectionEntity.BeginMove(move, from, to))
                .thenApply(ConnectionEntity.Decision::verdict).exceptionally(unavailable -> Verdict.UNKNOWN);
    }

    /** @param arrived the new location; empty if the migration failed */
    public void endMove(ConnectionId connection, long move, Optional<Location> arrived) {
        if (isAvailable(connection)) {
            region.tell(new ShardingEnvelope<>(connection.value(), new ConnectionEntity.EndMove(move, arrived)));
        }
    }

    private <A> CompletionStage<A> ask(ConnectionId connection, Function<ActorRef<A>, Object> request) {
        if (!isAvailable(connection)) {
            return CompletableFuture.failedStage(new IllegalStateException("no entity for " + connection));
        }
        try {
            return transport.<ShardingEnvelope<Object>, A>ask(region,
                    to -> new ShardingEnvelope<>(connection.value(), request.apply(to)), timeout);
        } catch (IllegalStateException terminated) { // a migration may outlast the clustered actor system
            return CompletableFuture.failedStage(terminated);
        }
    }

    private boolean isAvailable(ConnectionId connection) {
        return view.table().byKey(connection.nodeKey()).map(MemberNode::reachable).orElse(true)
                && view.allSpeak(ProtocolLevel.EPOCHS);
    }
}
