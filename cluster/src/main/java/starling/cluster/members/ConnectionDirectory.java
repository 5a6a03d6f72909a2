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
import starling.core.id.ConnectionId;

/** Starts this node's region of {@link ConnectionEntity}, and sends requests to entities on any node. Thread safe. */
public final class ConnectionDirectory {
    /** How often a migration renews its grant. */
    public static final Duration RENEWAL = ConnectionEntity.GRANT.dividedBy(2);

    /** After a removal, takeovers on any node need the CPU more than reports do. */
    private static final Duration FAILOVER = Duration.ofSeconds(5);
    /** A standby may learn of a removal this much later than this node. */
    private static final Duration GOSSIP = Duration.ofSeconds(1);

    private final NodeTransport transport;
    private final ClusterView view;
    private final Epochs epochs;
    private final Duration timeout;
    private final ReportQueue<ShardingEnvelope<Object>> reports;
    private final ActorRef<ShardingEnvelope<Object>> region;
    /** Node keys, at most 65,536, that real connections had. A shard is never freed, so an invented id must not allocate one. */
    private final Set<Integer> usedKeys = ConcurrentHashMap.newKeySet();

    /** Asks one node for the epoch of a connection. */
    interface Epochs {
        CompletionStage<MembersActor.Epoch> ask(MemberNode node, ConnectionId connection);
    }

    /**
     * @param timeout for an entity's answer
     * @param takingOver whether takeovers wait for this node's CPU
     */
    ConnectionDirectory(NodeTransport transport, ClusterView view, Epochs epochs,
            ActorRef<MembersActor.Command> members, Duration timeout, BooleanSupplier takingOver) {
        this.transport = transport;
        this.view = view;
        this.epochs = epochs;
        this.timeout = timeout;
        Consumer<MembersActor.Command> forward = members::tell;
        this.region = transport.startRegion(Entity
                .of(ConnectionEntity.KEY,
                        entity -> ConnectionEntity.create(searchFor(entity.getEntityId()), forward, entity.getShard()))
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

    private ConnectionEntity.Search searchFor(String id) {
        return expected -> search(new ConnectionId(id), expected);
    }

    /** Whether entities get reports, and their grants can be required. An older node may host any shard, and drops reports. */
    public boolean hasAuthority() {
        return view.table().nodes().stream()
                .allMatch(node -> node.ref().equals(view.self()) || node.knowsPendingTakeovers());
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

    /** Whether a standby may not have seen its owner's removal yet. */
    public boolean isRemoving() {
        return view.hasFailedMember() || view.removedWithin(GOSSIP.toNanos());
    }

    /** Finds a pending or completed takeover without the entity, whose shard often dies with the connection's node. */
    CompletionStage<Located> locateTakeover(ConnectionId connection) {
        boolean removing = isRemoving();
        return askAllNodes(node -> node.isFirstRelease()
                ? CompletableFuture.completedStage(Located.NOWHERE)
                : askNode(node, connection).exceptionally(silent -> Located.NOWHERE))
                .thenApply(new Located(Optional.empty(), removing)::merge);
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

    /** A node of the previous release may host any shard, and drops the entity's messages. */
    private boolean isAvailable(ConnectionId connection) {
        return view.table().byKey(connection.nodeKey()).map(MemberNode::reachable).orElse(true) && view.table().nodes()
                .stream().allMatch(node -> view.facts(node).filter(facts -> facts.sharing().epochs()).isPresent());
    }

    private CompletionStage<Located> search(ConnectionId connection, Optional<Location> expected) {
        CompletionStage<Located> confirmed = expected.flatMap(known -> view.table().byName(known.node()))
                .map(node -> askNode(node, connection))
                .orElseGet(() -> CompletableFuture.completedStage(Located.NOWHERE));
        return confirmed.thenCompose(
                found -> found.location().isPresent() ? confirmed : askAllNodes(node -> askNode(node, connection)));
    }

    /** Waits for every node, because two have the connection during a handover. */
    private CompletionStage<Located> askAllNodes(Function<MemberNode, CompletionStage<Located>> ask) {
        return view.table().nodes().stream().filter(MemberNode::serving).map(ask).reduce(
                CompletableFuture.completedStage(Located.NOWHERE),
                (one, other) -> one.thenCombine(other, Located::merge));
    }

    private CompletionStage<Located> askNode(MemberNode node, ConnectionId connection) {
        return epochs.ask(node, connection).thenApply(
                answer -> new Located(answer.epoch().map(number -> new Location(node.name().value(), number)),
                        answer.pending()));
    }
}
