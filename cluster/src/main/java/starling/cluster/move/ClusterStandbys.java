package starling.cluster.move;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import starling.cluster.members.MemberCalls;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeFacts;
import starling.cluster.membership.NodeRef;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMode;
import starling.cluster.node.ProtocolLevel;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.RegionName;
import starling.core.load.LoadLevel;
import starling.media.channel.NodeLife;
import starling.media.members.MemberSelection;
import starling.media.move.MoveAnswer;
import starling.media.move.StandbyNodes;
import starling.media.move.StandbyRequest;

/** The standby nodes of one life of the clustered half, reached through their {@link MovesActor}s. Thread safe. */
@NullMarked
public record ClusterStandbys(ClusterView view, MemberCalls calls) implements StandbyNodes {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** So many ids fit into one message. */
    private static final int PAGE = 2000;

    @Override
    public NodeLife self() {
        return life(view.self());
    }

    private static NodeLife life(NodeRef ref) {
        return new NodeLife(ref.name(), ref.incarnation());
    }

    private Optional<MemberNode> member(NodeLife node) {
        return view.table().byRef(new NodeRef(node.node(), node.incarnation()));
    }

    @Override
    public Optional<NodeLife> memberNamed(String node) {
        return view.table().byName(node).map(member -> life(member.ref()));
    }

    @Override
    public boolean isReachable(String node) {
        return view.table().byName(node).filter(MemberNode::reachable).isPresent();
    }

    @Override
    public void disconnect(ChannelId channel, ConnectionId connection, String reason) {
        calls.askAll(MembersActor.Reached.class,
                to -> new MembersActor.Disconnect(MemberSelection.of(channel, connection), reason, to));
    }

    @Override
    public List<NodeLife> candidates(ChannelId channel, List<String> allowedRegions) {
        if (MoveObstacle.in(view).isPresent()) {
            return List.of();
        }
        List<MemberNode> able = calls.others().stream()
                .filter(node -> RegionName.isAllowed(view.regionOf(node.name().value()), allowedRegions))
                .filter(node -> node.reachable()
                        && node.facts().filter(facts -> facts.hasStandbys() && facts.mode() == NodeMode.NORMAL)
                                .isPresent())
                .toList();
        List<MemberNode> near = able.stream()
                .filter(node -> view.regionOf(node.name().value()).equals(view.local().region())).toList();
        boolean hasRoom = near.stream().flatMap(node -> node.facts().stream())
                .anyMatch(facts -> !facts.places().full());
        return (hasRoom ? near : able).stream()
                .sorted(Comparator.comparing(ClusterStandbys::loadLevel).thenComparingLong(
                        node -> new SplittableRandom(Objects.hash(channel.value(), node.name().value())).nextLong()))
                .map(node -> life(node.ref()))
                .toList();
    }

    private static LoadLevel loadLevel(MemberNode node) {
        return node.facts().map(facts -> facts.places().cpu()).map(CpuLoad::level).orElse(LoadLevel.NORMAL);
    }

    @Override
    public boolean isDraining(NodeLife node) {
        return member(node).filter(MemberNode::blocksConnections).isPresent();
    }

    @Override
    public boolean knowsPromotion(NodeLife node) {
        return member(node).filter(there -> view.speaks(there, ProtocolLevel.PROMOTION)).isPresent();
    }

    @Override
    public CompletionStage<MoveAnswer> ask(NodeLife node, StandbyRequest request) {
        return member(node)
                .map(there -> calls
                        .ask(there, MovesActor.PATH, MovesActor.Taken.class, TIMEOUT,
                                to -> new MovesActor.StandBy(request, to))
                        .thenApply(MovesActor.Taken::answer))
                .orElseGet(() -> CompletableFuture.failedStage(new IllegalStateException("it has left the cluster")));
    }

    @Override
    public CompletionStage<Map<ConnectionId, Successor>> successors(List<ConnectionId> connections) {
        Map<ConnectionId, Successor> found = new ConcurrentHashMap<>();
        List<CompletableFuture<?>> answers = new ArrayList<>();
        // A node that is still joining is asked, too: it may be a standby that has restarted.
        for (MemberNode node : view.table().nodes().stream()
                .filter(each -> view.facts(each).map(NodeFacts::hasStandbys).orElse(true))
                .toList()) {
            for (int from = 0; from < connections.size(); from += PAGE) {
                List<ConnectionId> page = List
                        .copyOf(connections.subList(from, Math.min(connections.size(), from + PAGE)));
                answers.add(calls
                        .ask(node, MovesActor.PATH, MovesActor.Arrivals.class, TIMEOUT,
                                to -> new MovesActor.FindArrivals(page, to))
                        .thenAccept(answer -> add(node.name().value(), answer, found)).toCompletableFuture());
            }
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).thenApply(done -> found);
    }

    private static void add(String node, MovesActor.Arrivals answer, Map<ConnectionId, Successor> found) {
        if (answer.pending()) {
            throw new IllegalStateException(node + " may still take over");
        }
        answer.epochs().forEach((id, epoch) -> found.merge(new ConnectionId(id), new Successor(node, epoch),
                (one, other) -> one.epoch() > other.epoch() ? one : other));
    }
}
