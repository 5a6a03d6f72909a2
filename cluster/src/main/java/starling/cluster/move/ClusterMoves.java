package starling.cluster.move;

import akka.actor.typed.Props;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import starling.cluster.journal.StoredArrivals;
import starling.cluster.members.ConnectionDirectory;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.cluster.node.NodeMode;
import starling.media.members.ListedConnection;
import starling.media.members.MemberPort;
import starling.media.members.MemberSelection;

/** Moves between this node and the others, in one life of the clustered half. Thread safe; nothing blocks. */
public final class ClusterMoves {
    private static final Duration ANSWER_LIMIT = MoveOrders.LIMIT.plusSeconds(3);
    /** A standby gives up this long after the removal of the owner, at the latest. */
    private static final Duration TAKEOVER_LIMIT = Duration.ofSeconds(90);
    /** A refusal names no more nodes. */
    private static final int NAMED_NODES = 10;

    private final ClusterView view;
    private final MemberCalls calls;
    private final MemberPort here;
    private final Destinations destinations;
    private final MoveOrders orders;

    private ClusterMoves(ClusterContext cluster, MemberCalls calls, ConnectionDirectory directory, MemberPort here) {
        this.view = cluster.view();
        this.calls = calls;
        this.here = here;
        Later later = cluster.clocks().timers()::after;
        this.destinations = new OtherNodes(view, calls,
                new GrantedMoves(view.self().name(), directory, later, cluster.random()));
        this.orders = new MoveOrders(here::moves, destinations, cluster.clocks().monotonic(), later);
    }

    /** Begins to answer the other nodes, too. */
    public static ClusterMoves start(ClusterContext cluster, MemberCalls calls, ConnectionDirectory directory,
            MemberPort here,
            Optional<StoredArrivals> arrivals) {
        ClusterMoves moves = new ClusterMoves(cluster, calls, directory, here);
        cluster.transport().start(MovesActor.create(cluster.view().local(), here, arrivals, moves::hand),
                MovesActor.PATH,
                Props.empty());
        return moves;
    }

    public Destinations destinations() {
        return destinations;
    }

    /**
     * Moves the selected members to a node, from wherever they are. Fails with a {@link ClusterException} if nobody can move there.
     *
     * @param selection a channel, or one connection of it
     * @return empty: there are none
     */
    public CompletionStage<Optional<MovedChannel>> move(MemberSelection selection, String node) {
        Optional<ClusterException> refusal = refusal(node);
        if (refusal.isPresent()) {
            return CompletableFuture.failedStage(refusal.get());
        }
        // Counted before anybody sets out: who arrives was not there already.
        int own = here.count(selection);
        return calls.askAll(MembersActor.Reached.class, to -> new MembersActor.Count(selection, to))
                .thenCompose(counts -> move(selection, node, own, counts));
    }

    private CompletionStage<Optional<MovedChannel>> move(MemberSelection selection, String node, int own,
            List<MemberCalls.Answer<MembersActor.Reached>> counts) {
        List<String> silent = new ArrayList<>();
        Map<String, CompletableFuture<Optional<MoveTally>>> parts = new TreeMap<>();
        int there = node.equals(view.self().name()) ? own : 0;
        if (own > there) {
            parts.put(view.self().name(), hand(selection, node).thenApply(Optional::of).toCompletableFuture());
        }
        for (MemberCalls.Answer<MembersActor.Reached> count : counts) {
            String name = count.node().name().value();
            if (count.value().isEmpty()) {
                silent.add(name);
            } else if (name.equals(node)) {
                there = OtherNodes.members(count);
            } else if (OtherNodes.members(count) > 0) {
                parts.put(name, calls.ask(count.node(), MovesActor.PATH, MoveTally.class, ANSWER_LIMIT,
                        to -> new MovesActor.Hand(selection, node, to)).thenApply(Optional::of)
                        .exceptionally(late -> Optional.empty()).toCompletableFuture());
            }
        }
        if (parts.isEmpty() && there == 0) {
            if (mayBePending(selection, counts)) {
                throw new ClusterException(ClusterError.NODE_UNREACHABLE,
                        "nobody was found, but a node has just failed (expected: no pending takeover; call again)");
            }
            return silent.isEmpty()
                    ? CompletableFuture.completedStage(Optional.empty())
                    : CompletableFuture.failedStage(
                            new ClusterException(ClusterError.NODE_UNREACHABLE, silent + " did not answer"));
        }
        int already = there;
        return CompletableFuture.allOf(parts.values().toArray(CompletableFuture[]::new)).thenApply(done -> {
            parts.entrySet().stream().filter(part -> part.getValue().join().isEmpty())
                    .forEach(part -> silent.add(part.getKey()));
            return Optional.of(new MovedChannel(already,
                    parts.values().stream().flatMap(part -> part.join().stream()).reduce(MoveTally.NONE,
                            MoveTally::with),
                    silent));
        });
    }

    /** A standby opens a local channel for its pending participants, once it has seen their owner's removal. */
    private boolean mayBePending(MemberSelection selection, List<MemberCalls.Answer<MembersActor.Reached>> counts) {
        boolean open = here.hasBranch(selection.channel())
                || counts.stream().flatMap(count -> count.value().stream()).anyMatch(MembersActor.Reached::found);
        here.expediteRestore(selection.channel());
        return here.standbys().isPresent()
                && (view.isRemoving() || (open && view.removedWithin(TAKEOVER_LIMIT.toNanos())));
    }

    /** The part of this node. */
    private CompletionStage<MoveTally> hand(MemberSelection selection, String node) {
        List<ListedConnection> established = here
                .connections(Optional.of(selection.channel()), Optional.empty(), Integer.MAX_VALUE).stream()
                .filter(listed -> selection.connection().filter(id -> !id.equals(listed.connection())).isEmpty())
                .toList();
        MoveTally entering = MoveTally.NONE.with("it is still being set up; try again in a moment",
                here.count(selection) - established.size());
        return established.isEmpty()
                ? CompletableFuture.completedStage(entering)
                : orders.hand(Party.of(established).get(0), node).thenApply(entering::with);
    }

    private Optional<ClusterException> refusal(String name) {
        Optional<MemberNode> node = view.table().byName(name).filter(MemberNode::serving);
        String named = "node_name: " + name;
        if (node.isEmpty()) {
            return Optional.of(new ClusterException(ClusterError.NODE_UNKNOWN,
                    named + " (expected: a node of the cluster that runs: "
                            + view.table().nodes().stream().filter(MemberNode::serving).map(each -> each.name().value())
                                    .limit(NAMED_NODES).collect(Collectors.joining(", "))
                            + "; ListClusterNodes tells all)"));
        }
        if (!node.get().reachable()) {
            return Optional.of(new ClusterException(ClusterError.NODE_UNREACHABLE,
                    named + " cannot be reached (expected: a node that is connected; choose another one)"));
        }
        boolean blocks = view.facts(node.get()).filter(facts -> facts.mode() == NodeMode.BLOCK_NEW_CONNECTION)
                .isPresent();
        return destinations.obstacle()
                .or(() -> blocks
                        ? Optional.of(named + " has the mode block_new_connection (expected: a node that takes"
                                + " connections; end its draining, or choose another one)")
                        : Optional.empty())
                .map(why -> new ClusterException(ClusterError.MOVE_REFUSED, why));
    }
}
