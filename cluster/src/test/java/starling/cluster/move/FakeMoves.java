package starling.cluster.move;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import starling.cluster.node.CpuLoad;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodePlaces;
import starling.cluster.placement.NodeLoad;
import starling.cluster.placement.PlacementRule;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Role;
import starling.media.members.ListedConnection;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;
import starling.media.move.MovePort;
import starling.media.move.MoveRequest;
import starling.media.move.MoveTarget;

/** Other nodes of the test's making, and moves that end when and as the test says. */
public final class FakeMoves implements MovePort, Destinations {
    /** A move that was begun. */
    public record Begun(ConnectionId connection, String node, CompletableFuture<MoveOutcome> outcome) {}

    public final List<Begun> begun = new ArrayList<>();
    public final Map<ChannelId, Map<String, Integer>> company = new HashMap<>();
    /** By node; this one and those not named have none. */
    public final Map<String, String> regions = new HashMap<>();
    public Optional<String> obstacle = Optional.empty();
    /** How a move to a node ends at once; empty: not yet. */
    public BiFunction<ConnectionId, String, Optional<MoveOutcome>> outcome = (connection, node) -> Optional
            .of(MoveOutcome.MOVED);

    private final Map<String, NodeLoad> nodes = new TreeMap<>();
    private final Random random = new Random(1);

    /** Replaces what was known of it. */
    public FakeMoves node(String name, int connections, int max, NodeMode mode) {
        nodes.put(name,
                new NodeLoad(name, new NodePlaces(connections, 0, max), 0, 0, mode, true, PlacementRule.GATHER,
                        regionOf(name)));
        return this;
    }

    public FakeMoves node(String name, int connections, int max) {
        return node(name, connections, max, NodeMode.NORMAL);
    }

    public FakeMoves node(String name, CpuLoad cpu) {
        nodes.put(name, new NodeLoad(name, new NodePlaces(0, 0, 1_000, cpu), 0, 0, NodeMode.NORMAL, true,
                PlacementRule.GATHER, regionOf(name)));
        return this;
    }

    public ListedConnection member(String channel, Role role) {
        return member(channel, role, ConnectionId.random(random, 1));
    }

    public static ListedConnection member(String channel, Role role, ConnectionId id) {
        return new ListedConnection(new ChannelId(channel), new SessionId(id.value()), new ClientId(id.value()),
                new BundleId(id.value()), id, role, ListedConnection.Media.UNKNOWN, Instant.EPOCH, "");
    }

    public static Optional<MoveOutcome> ends(MoveOutcome.Kind kind, String why) {
        return Optional.of(new MoveOutcome(kind, why));
    }

    /** The nodes of the moves that were begun, in their order. */
    public String targets() {
        return begun.stream().map(Begun::node).collect(Collectors.joining());
    }

    @Override
    public CompletionStage<MoveOutcome> move(ConnectionId connection, MoveTarget to) {
        Begun move = new Begun(connection, to.node(), new CompletableFuture<>());
        begun.add(move);
        outcome.apply(connection, to.node()).ifPresent(move.outcome()::complete);
        return move.outcome();
    }

    @Override
    public CompletionStage<MoveOutcome> move(MovePort port, ConnectionId connection, MoveTarget target,
            boolean draining) {
        return port.move(connection, target);
    }

    @Override
    public Optional<Integer> epoch(ConnectionId connection) {
        return Optional.of(0);
    }

    @Override
    public CompletionStage<MoveAnswer> answer(MoveRequest request) {
        return CompletableFuture.completedStage(MoveAnswer.refused("it takes no connections of others"));
    }

    @Override
    public Optional<String> obstacle() {
        return obstacle;
    }

    @Override
    public String region() {
        return "";
    }

    private String regionOf(String node) {
        return regions.getOrDefault(node, "");
    }

    @Override
    public List<NodeLoad> others() {
        return List.copyOf(nodes.values());
    }

    @Override
    public CompletionStage<Map<String, Integer>> company(ChannelId channel) {
        return CompletableFuture.completedStage(company.getOrDefault(channel, Map.of()));
    }

    @Override
    public MoveTarget target(String name) {
        return new MoveTarget() {
            @Override
            public String node() {
                return name;
            }

            @Override
            public String region() {
                return regionOf(name);
            }

            @Override
            public CompletionStage<MoveAnswer> ask(MoveRequest request, Duration patience) {
                return answer(request);
            }
        };
    }
}
