package starling.cluster.members;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import starling.cluster.members.ConnectionEntity.Location;
import starling.cluster.members.ConnectionEntity.Verdict;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.core.id.ConnectionId;

/** Starts this node's region of {@link ConnectionEntity}, and sends requests to entities on any node. Thread safe. */
public final class ConnectionDirectory {
    /** How often a migration renews its grant. */
    public static final Duration RENEWAL = ConnectionEntity.GRANT.dividedBy(2);

    private final ActorSystem<?> system;
    private final ClusterView view;
    private final Epochs epochs;
    private final Duration timeout;
    private final ActorRef<ShardingEnvelope<Object>> region;
    /** Node keys, at most 65,536, that real connections had. A shard is never freed, so an invented id must not allocate one. */
    private final Set<Integer> usedKeys = ConcurrentHashMap.newKeySet();

    /** Asks one node for the epoch of a connection; empty if the node does not have it. */
    interface Epochs {
        CompletionStage<Optional<Integer>> ask(MemberNode node, ConnectionId connection);
    }

    /** @param timeout for an entity's answer */
    ConnectionDirectory(ActorSystem<?> system, ClusterView view, Epochs epochs,
            ActorRef<MembersActor.Command> members, Duration timeout) {
        this.system = system;
        this.view = view;
        this.epochs = epochs;
        this.timeout = timeout;
        this.region = ClusterSharding.get(system).init(Entity
                .of(ConnectionEntity.KEY,
                        entity -> ConnectionEntity.create(
                                expected -> search(new ConnectionId(entity.getEntityId()), expected), members::tell,
                                entity.getShard()))
                .withMessageExtractor(new ConnectionShards<>()).withAllocationStrategy(new NodeKeyAllocation(view)));
    }

    /** The connection's location, as its entity has just confirmed it. Fails if the entity cannot be asked. */
    public CompletionStage<Optional<Location>> locate(ConnectionId connection) {
        if (view.table().byKey(connection.nodeKey()).isEmpty() && !usedKeys.contains(connection.nodeKey())) {
            return CompletableFuture.failedStage(new IllegalStateException("no node has the key of " + connection));
        }
        return ask(connection, ConnectionEntity.Locate::new).thenApply(ConnectionEntity.Located::location);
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
            return AskPattern.<ShardingEnvelope<Object>, A>ask(region,
                    to -> new ShardingEnvelope<>(connection.value(), request.apply(to)), timeout, system.scheduler());
        } catch (IllegalStateException terminated) { // a migration may outlast the clustered actor system
            return CompletableFuture.failedStage(terminated);
        }
    }

    /** A node of the previous release may host any shard, and drops the entity's messages. */
    private boolean isAvailable(ConnectionId connection) {
        return view.table().byKey(connection.nodeKey()).map(MemberNode::reachable).orElse(true) && view.table().nodes()
                .stream().allMatch(node -> view.facts(node).filter(facts -> facts.sharing().epochs()).isPresent());
    }

    private CompletionStage<Optional<Location>> search(ConnectionId connection, Optional<Location> expected) {
        CompletionStage<Optional<Location>> confirmed = expected.flatMap(known -> view.table().byName(known.node()))
                .map(node -> askNode(node, connection))
                .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
        return confirmed.thenCompose(found -> found.isPresent() ? confirmed : askAllNodes(connection));
    }

    /** Waits for every node, because two have the connection during a handover. */
    private CompletionStage<Optional<Location>> askAllNodes(ConnectionId connection) {
        return view.table().nodes().stream().filter(MemberNode::serving).map(node -> askNode(node, connection)).reduce(
                CompletableFuture.completedStage(Optional.empty()),
                (one, other) -> one.thenCombine(other, (a, b) -> Stream.concat(a.stream(), b.stream())
                        .max(Comparator.comparingInt(Location::epoch))));
    }

    private CompletionStage<Optional<Location>> askNode(MemberNode node, ConnectionId connection) {
        return epochs.ask(node, connection)
                .thenApply(answer -> answer.map(number -> new Location(node.name().value(), number)));
    }
}
