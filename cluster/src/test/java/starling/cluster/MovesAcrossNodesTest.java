package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.cluster.ClusterFixture.get;
import static starling.cluster.ClusterFixture.name;
import static starling.cluster.MovingMembers.ROOM;
import static starling.media.move.MoveOutcome.Kind.BUSY;
import static starling.media.move.MoveOutcome.Kind.GONE;
import static starling.media.move.MoveOutcome.Kind.MOVED;

import akka.actor.typed.ActorSystem;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.cluster.members.AllMembers;
import starling.cluster.members.ConnectionDirectory;
import starling.cluster.members.ConnectionEntity.Located;
import starling.cluster.members.ConnectionEntity.Location;
import starling.cluster.members.MembersActor;
import starling.cluster.move.ClusterMoves;
import starling.cluster.move.Destinations;
import starling.cluster.move.MoveTally;
import starling.cluster.move.MovedChannel;
import starling.cluster.node.ClusterError;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeName;
import starling.cluster.placement.PlacementRule;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.members.CapturedPart;
import starling.media.members.ListedSession;
import starling.media.members.MemberSelection;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveOutcome;
import starling.media.move.MoveRequest;

/** Connections go from node to node and are found there. One cluster for all, whose first node stops, returns and dies at the end. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MovesAcrossNodesTest {
    private static final String LIMIT = "starling.member-call-limit";
    private static final List<MovingMembers> TABLES = List.of(new MovingMembers(), new MovingMembers(),
            new MovingMembers());

    @TempDir
    private static Path dir;
    private static ClusterFixture cluster;

    /** With as much time for answers as a busy machine needs. */
    @BeforeAll
    static void startNodes() throws Exception {
        System.setProperty(LIMIT, "30s");
        ConfigFactory.invalidateCaches();
        cluster = new ClusterFixture(dir, 3, 1);
        cluster.rule = PlacementRule.GATHER;
        cluster.members = number -> Optional.of(table(number).port());
        cluster.startAndForm(3);
        awaitReports();
    }

    private static void awaitReports() throws InterruptedException {
        Await.await("reports of all", () -> IntStream.of(1, 2, 3).allMatch(node -> cluster.connected(node).size() == 3
                && moves(node).destinations().obstacle().isEmpty()));
    }

    @AfterAll
    static void stopNodes() throws Exception {
        System.clearProperty(LIMIT);
        ConfigFactory.invalidateCaches();
        cluster.close();
    }

    @BeforeEach
    void empty() {
        TABLES.forEach(table -> {
            table.here.clear();
            table.pushed.clear();
            table.looks.set(0);
            table.departures.set(0);
        });
    }

    @Test
    @Order(1)
    void shouldMoveAChannelFromWhereverItIs() throws Exception {
        ConnectionId first = enter(1, 1);
        enter(1, 1);
        enter(2, 2);
        table(2).immovable.add(enter(2, 2));
        enter(3, 3);
        assertEquals(Map.of(name(2), 2, name(3), 1), get(moves(1).destinations().company(ROOM)));

        assertEquals(Optional.of(new MovedChannel(0, new MoveTally(1, Map.of()), List.of())),
                get(moves(2).move(MemberSelection.of(ROOM, first), name(3))));
        assertEquals(Optional.of(new MovedChannel(2, new MoveTally(2, Map.of("it needs its WebSocket", 1)), List.of())),
                get(moves(1).move(MemberSelection.all(ROOM), name(3))));

        assertEquals(List.of(0, 1, 4), TABLES.stream().map(table -> table.here.size()).toList());
        assertEquals(Optional.empty(), get(moves(1).move(MemberSelection.all(new ChannelId("nobody")), name(3))));
    }

    @Test
    @Order(1)
    void shouldTakeTheLargestStepWhileTheNodeMakesAList() throws Exception {
        table(2).lists = new CompletableFuture<>();
        CompletionStage<List<ListedSession>> list = members(1).sessions(Optional.empty());
        try {
            assertTrue(table(2).listing.await(30, TimeUnit.SECONDS));

            assertEquals(new MoveAnswer("", MovingMembers.STATE), get(moves(1).destinations().target(name(2))
                    .ask(new MoveRequest(id(1), 7, MoveRequest.Step.HOLD, 0, MovingMembers.STATE),
                            Duration.ofSeconds(20))));
        } finally {
            table(2).lists.complete(null);
        }
        get(list);
    }

    @Test
    @Order(1)
    void shouldAskNobodyElseAboutAConnectionThatNeverMoved() throws Exception {
        ConnectionId settled = enter(1, 1);

        assertEquals(List.of(2, 1), way(2, settled));
        assertEquals(1, push(2, settled));

        assertEquals(0, table(3).looks.get());
    }

    @Test
    @Order(1)
    void shouldFindAConnectionThatHasMovedAtEveryNode() throws Exception {
        ConnectionId moved = enter(1, 2);

        assertEquals(List.of(List.of(1, 2), List.of(2), List.of(3, 1, 2)),
                List.of(way(1, moved), way(2, moved), way(3, moved)));
        assertEquals(List.of(1, 1, 1), List.of(push(1, moved), push(2, moved), push(3, moved)));
        assertEquals(3, table(2).pushed.size());

        table(2).here.clear();
        assertEquals(List.of(2, 1), way(2, moved));
        assertEquals(0, push(3, moved));
    }

    @Test
    @Order(1)
    void shouldBroadcastOnlyUntilTheEntityKnowsTheNodeAndTwiceForAnEnd() throws Exception {
        ConnectionId moved = enter(1, 2);
        assertEquals(at(2, 0), locate(1, moved));
        long before = broadcasts();

        assertEquals(List.of(3, 1, 2), way(3, moved));
        assertEquals(before, broadcasts());

        table(2).here.clear();
        assertEquals(List.of(1), way(1, moved));
        assertEquals(before + 2, broadcasts());
    }

    @Test
    @Order(1)
    void shouldSendACallAfterAConnectionThatIsBeingHandedOver() throws Exception {
        ConnectionId moving = enter(1, 1);
        table(1).handedOver = new CompletableFuture<>();
        CompletionStage<Optional<String>> owner = members(1).owner(moving)
                .thenApply(node -> node.map(found -> found.name().value()));

        table(2).here.add(moving);
        table(1).here.remove(moving);
        table(1).handedOver.complete(null);

        assertEquals(Optional.of(name(2)), get(owner));
    }

    @Test
    @Order(1)
    void shouldListAndReachOnceWhoIsOnTwoNodes() throws Exception {
        ConnectionId moving = enter(1, 2);
        table(3).here.add(moving);

        assertEquals(1, get(members(1).connections(Optional.empty())).size());
        assertEquals(1, push(1, moving));
        assertEquals(1, table(2).pushed.size() + table(3).pushed.size());
    }

    @Test
    @Order(1)
    void shouldFetchTheEndOfACaptureFromTheNodeThatWasLeft() throws Exception {
        ConnectionId moved = enter(1, 3);
        table(2).capture = "c1";

        for (int node = 1; node <= 3; node++) {
            assertEquals(CapturedPart.State.CONNECTION_ENDED,
                    get(members(node).takeCapture(moved, "c1", false)).state());
            assertEquals(CapturedPart.State.NO_CAPTURE, get(members(node).takeCapture(moved, "c2", false)).state());
        }
    }

    @Test
    @Order(1)
    void shouldAskOnlyTheNodeThatTheEntityKnows() throws Exception {
        ConnectionId moved = enter(1, 1);
        assertEquals(MOVED, get(move(moved, 1, 2)));
        assertEquals(at(2, 1), locate(1, moved));
        table(3).looks.set(0);

        assertEquals(List.of(1, 2), way(1, moved));
        assertEquals(1, push(1, moved));
        assertEquals(0, table(3).looks.get());
    }

    @Test
    @Order(1)
    void shouldRefuseTheMoveOfAStaleCopy() throws Exception {
        ConnectionId moved = enter(1, 1);
        assertEquals(List.of(MOVED, MOVED), List.of(get(move(moved, 1, 2)), get(move(moved, 2, 1))));
        assertEquals(at(1, 2), locate(3, moved));
        table(2).here.add(moved);

        assertEquals(GONE, get(move(moved, 2, 3)));
        assertEquals(1, table(2).departures.get());
    }

    @Test
    @Order(1)
    void shouldRefuseASecondMoveAndRouteCallsDuringTheFirst() throws Exception {
        ConnectionId moving = enter(1, 1);
        get(move(moving, 1, 2));
        CompletionStage<MoveOutcome.Kind> first = beginSlowMove(moving, 2, 3);

        assertEquals(BUSY, get(move(moving, 2, 1)));
        assertEquals(List.of(1, 1), List.of(push(1, moving), table(2).pushed.size()));
        table(2).gate.complete(null);
        assertEquals(MOVED, get(first));
        assertEquals(List.of(1, 1), List.of(push(1, moving), table(3).pushed.size()));
    }

    /** A node of the previous release moves a connection without its entity, and sends its questions through it. */
    @Test
    @Order(1)
    void shouldWorkWithWhatThePreviousReleaseDoes() throws Exception {
        ConnectionId moved = enter(1, 1);
        ActorSystem<?> system = cluster.node(3).current().orElseThrow().system();
        assertEquals(new MembersActor.Reached(true, 1),
                get(ClusterSharding.get(system)
                        .entityRefFor(EntityTypeKey.create(Object.class, "connection"),
                                moved.value()).<MembersActor.Reached>ask(to -> new MembersActor.Locate(moved, to),
                                        Duration.ofSeconds(30))));
        get(move(moved, 1, 2));
        get(table(2).move(moved, moves(2).destinations().target(name(3))));

        assertEquals(at(3, 2), locate(2, moved));
        assertEquals(MOVED, get(move(moved, 3, 1)));
    }

    @Test
    @Order(1)
    void shouldAllocateNoShardForAnInventedId() throws Exception {
        ConnectionId invented = id(9);

        assertEquals(List.of(1), way(1, invented));
        assertTrue(directory(1).locate(invented).toCompletableFuture().isCompletedExceptionally());
    }

    /** Node 9 has left the cluster, so no entity answers for its connections. */
    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    @Order(1)
    void shouldAskForAnotherCallWhileATakeoverIsPendingButStillDisconnect(int origin) throws Exception {
        ConnectionId pending = id(origin);
        table(2).orphans.add(pending);
        MemberSelection selection = MemberSelection.of(ROOM, pending);

        assertEquals(ClusterError.NODE_UNREACHABLE, cluster.error(members(1).owner(pending).thenAccept(node -> {})));
        for (int node = 1; node <= 3; node++) {
            assertEquals(ClusterError.NODE_UNREACHABLE,
                    cluster.error(members(node).reach(to -> new MembersActor.Push(selection, "{}", to))
                            .thenAccept(reached -> {})));
        }

        assertEquals(1, get(members(3).end(to -> new MembersActor.Disconnect(selection, "", to))).members());
        assertEquals(0, push(3, pending));
    }

    @Test
    @Order(2)
    void shouldRefuseNodesThatTakeNobody() throws Exception {
        enter(2, 2);
        assertEquals(ClusterError.NODE_UNKNOWN, refusal("x@127.0.0.9"));
        assertEquals(Optional.empty(), cluster.node(1).refusesMoves());

        cluster.node(1).changeMode(NodeMode.BLOCK_NEW_CONNECTION);

        assertEquals(Optional.of("it is being drained, or blocks new connections"), cluster.node(1).refusesMoves());
        assertEquals(ClusterError.MOVE_REFUSED, refusal(name(1)));
    }

    @Test
    @Order(3)
    void shouldFindAConnectionWhoseFirstNodeIsGone() throws Exception {
        ConnectionId moved = enter(1, 1);
        ConnectionId moving = enter(1, 1);
        assertEquals(List.of(MOVED, MOVED), List.of(get(move(moved, 1, 2)), get(move(moving, 1, 2))));
        CompletionStage<MoveOutcome.Kind> during = beginSlowMove(moving, 2, 3);
        NodeSupervisor first = cluster.node(1);

        cluster.stop(1);
        Await.await("its absence is known", () -> cluster.connected(3).size() == 2);

        assertEquals(Optional.of("it is stopping"), first.refusesMoves());
        assertEquals(List.of(3, 2), way(3, moved));
        assertEquals(1, push(3, moved));
        assertEquals(at(2, 1), locate(3, moved));
        table(2).gate.complete(null);
        assertEquals(List.of(MOVED, MOVED), List.of(get(during), get(move(moved, 2, 3))));
        assertEquals(List.of(at(3, 2), at(3, 2)), List.of(locate(3, moved), locate(3, moving)));

        cluster.start(1);
        cluster.awaitReady(1, 2, 3);
        awaitReports();
        assertEquals(MOVED, get(move(moved, 3, 1)));
        assertEquals(List.of(at(1, 3), at(3, 2)), List.of(locate(1, moved), locate(1, moving)));
    }

    @Test
    @Order(4)
    void shouldMoveAndRouteWhileTheEntityIsCutOffAndRecoverAfterItsDeath() throws Exception {
        ConnectionId moved = enter(1, 1);
        get(move(moved, 1, 2));
        cluster.isolate(1);
        Await.await("its silence is noticed",
                () -> cluster.connected(2).size() == 2 && cluster.connected(3).size() == 2);

        Destinations others = moves(2).destinations();
        assertEquals(BUSY, get(others.move(table(2), moved, others.target(name(3)), false)).kind());
        assertEquals(MOVED, get(move(moved, 2, 3)));
        assertEquals(List.of(2, 3), way(2, moved));

        cluster.kill(1);
        assertEquals(at(3, 2), locate(2, moved));
        table(2).here.add(moved);
        assertEquals(GONE, get(move(moved, 2, 3)));
    }

    private static CompletionStage<MoveOutcome.Kind> move(ConnectionId connection, int from, int to) {
        Destinations others = moves(from).destinations();
        return others.move(table(from), connection, others.target(name(to)), true).thenApply(MoveOutcome::kind);
    }

    /** The move has its grant, and waits for the gate of its node. */
    private static CompletionStage<MoveOutcome.Kind> beginSlowMove(ConnectionId connection, int from, int to)
            throws Exception {
        int before = table(from).departures.get();
        table(from).gate = new CompletableFuture<>();
        CompletionStage<MoveOutcome.Kind> outcome = move(connection, from, to);
        Await.await("the move has begun", () -> table(from).departures.get() > before);
        return outcome;
    }

    /** Waits until the entity finds the connection. */
    private static Location locate(int asked, ConnectionId connection) throws Exception {
        return Await.await("the entity's answer",
                () -> get(directory(asked).locate(connection).thenApply(Located::location)
                        .exceptionally(unavailable -> Optional.empty())),
                Optional::isPresent).orElseThrow();
    }

    private static long broadcasts() {
        return IntStream.rangeClosed(1, 3)
                .mapToLong(node -> cluster.node(node).current().orElseThrow().view().local().lookupBroadcasts()).sum();
    }

    private static Location at(int node, int epoch) {
        return new Location(name(node), epoch);
    }

    private static ConnectionDirectory directory(int node) {
        return cluster.node(node).current().orElseThrow().locator().directory();
    }

    private static ClusterError refusal(String node) throws Exception {
        return cluster.error(moves(1).move(MemberSelection.all(ROOM), node).thenAccept(moved -> {}));
    }

    /** The nodes that a caller is led through. */
    private static List<Integer> way(int first, ConnectionId connection) throws Exception {
        List<Integer> way = new ArrayList<>();
        for (Optional<Integer> next = Optional.of(first); next.isPresent() && way.size() < 5;) {
            way.add(next.get());
            next = get(members(next.get()).owner(connection))
                    .map(node -> ClusterFixture.names(1, 2, 3).indexOf(node.name().value()) + 1);
        }
        return way;
    }

    private static int push(int asked, ConnectionId connection) throws Exception {
        return get(members(asked).reach(to -> new MembersActor.Push(MemberSelection.of(ROOM, connection), "{}", to)))
                .members();
    }

    private static ConnectionId enter(int began, int now) {
        ConnectionId id = id(began);
        table(now).here.add(id);
        return id;
    }

    private static ConnectionId id(int began) {
        return ConnectionId.random(cluster.random, new NodeName(name(began)).key());
    }

    private static MovingMembers table(int node) {
        return TABLES.get(node - 1);
    }

    private static ClusterMoves moves(int node) {
        return cluster.node(node).current().flatMap(ClusterSystem::moves).orElseThrow();
    }

    private static AllMembers members(int node) {
        ClusterSystem life = cluster.node(node).current().orElseThrow();
        return new AllMembers(name(node), table(node).port(), () -> Optional.of(life.locator()),
                life.system().ignoreRef(), termination -> {});
    }
}
