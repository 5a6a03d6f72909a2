package starling.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import starling.cluster.formation.SeedSimulation.Node;

@Tag("slow")
class SeedJoinTest {
    private static final List<String> SEEDS = List.of("a@1", "b@2", "c@3");
    private static final int MINUTE = 60_000;

    private final Logger logger = (Logger) LoggerFactory.getLogger(SeedJoin.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final SeedSimulation world = new SeedSimulation(1);
    private final Node a = world.node("a@1", SEEDS);
    private final Node b = world.node("b@2", SEEDS);
    private final Node c = world.node("c@3", List.of("c@3", "a@1", "b@2"));
    private final Node d = world.node("d@4", SEEDS);

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void end() {
        logger.detachAppender(log);
    }

    @Test
    void shouldFormOnceWhenAllStartTogetherAndTakeInTemporaryNodeAfterEachStart() {
        d.temporary = true;
        start(a, b, c, d);
        assertTrue(d.keeper.hasMajority());
        start(a, b, c, d);

        assertTrue(d.keeper.hasMajority());
        assertEquals(List.of(SEEDS), world.clusters());
        assertEquals(1, logged("SEEDS-FOUNDING"));
    }

    @Test
    void shouldNeedEverySeedToFoundButNotToRegister() {
        start(a, b);
        assertEquals(List.of(), world.clusters());
        assertEquals(2, logged("c@3 did not answer"), "once on each node");

        start(c);
        a.kill();
        start(d);
        assertEquals(List.of(List.of("a@1", "b@2", "c@3", "d@4")), world.clusters());
    }

    @Test
    void shouldFoundNothingWhileListsDiffer() {
        c.seeds = List.of("c@3", "b@2");
        start(a, b, c);

        assertEquals(List.of(), world.clusters());
        assertEquals(2, logged("c@3 has cluster_seed_nodes = [b@2, c@3] (expected: [a@1, b@2, c@3])"));
    }

    @Test
    void shouldLeaveFoundingToOperatorWithSeedOfPreviousRelease() {
        c.seeds = List.of();
        c.receives = message -> message instanceof Request.Look look ? new Request.Look(look.operation()) : message;
        start(a, b, c);
        assertEquals(List.of(), world.clusters());
        assertEquals(2, logged("c@3 runs a version without"));

        b.keeper.initCluster(SEEDS);
        world.run(MINUTE);
        assertEquals(List.of(SEEDS), world.clusters());
    }

    @Test
    void shouldFoundNothingAsSingleSeed() {
        a.seeds = List.of("a@1");
        start(a);

        assertEquals(List.of(), world.clusters());
        assertEquals(1, logged("starling cluster init a@1"));
    }

    @Test
    void shouldJoinNeitherOfTwoClusters() {
        for (Node node : List.of(a, b)) {
            node.seeds = List.of();
            node.start();
            node.keeper.initCluster(List.of(node.name));
        }
        world.run(MINUTE);
        start(c);

        assertFalse(c.keeper.isInCluster());
        assertEquals(1, logged("are in different clusters"));
    }

    @Test
    void shouldRejoinAfterLostDiskOnceItIsPurged() {
        start(a, b, c);
        a.loseDisk();
        world.run(MINUTE);
        assertFalse(a.keeper.isInCluster());
        assertEquals(1, logged("starling cluster purge a@1"));

        b.keeper.purgeNode("a@1", false);
        world.run(MINUTE);
        assertTrue(a.keeper.hasMajority());
        assertEquals(List.of(SEEDS), world.clusters());
    }

    @Test
    void shouldStayPurgedUntilOperatorRegistersIt() {
        start(a, b, c);
        b.keeper.purgeNode("a@1", true);
        world.run(MINUTE);
        start(a);
        assertEquals(List.of(List.of("b@2", "c@3")), world.clusters());
        assertEquals(2, logged("a@1 was purged"), "once in each process");

        a.keeper.registerNode("b@2");
        world.run(MINUTE);
        assertEquals(List.of(SEEDS), world.clusters());
    }

    @Test
    void shouldStayPurgedIfItGetsSeedsLater() {
        d.seeds = List.of();
        start(a, b, c, d);
        d.keeper.registerNode("b@2");
        world.run(MINUTE);
        assertTrue(d.keeper.isInCluster());
        b.keeper.purgeNode("d@4", true);
        world.run(MINUTE);

        d.seeds = SEEDS;
        start(d);

        assertEquals(List.of(SEEDS), world.clusters());
    }

    @Test
    void shouldNotFoundWithPurgedSeed() {
        start(a, b, c, d);
        a.keeper.purgeNode("c@3", true);
        world.run(MINUTE);
        a.loseDisk();
        b.loseDisk();
        world.run(MINUTE);

        assertEquals(1, world.clusters().size());
    }

    @Test
    void shouldFoundAgainIfOnlyOneSeedWasToldToBegin() {
        a.receives = message -> message instanceof Request.Begin ? null : message;
        c.receives = a.receives;
        b.receives = message -> {
            b.cut = message instanceof Request.Begin;
            return message;
        };
        start(a, b, c);
        assertEquals(List.of(), world.clusters());

        Stream.of(a, b, c).forEach(node -> node.receives = message -> message);
        b.cut = false;
        world.run(MINUTE);
        assertEquals(List.of(SEEDS), world.clusters());
    }

    @Test
    void shouldRememberJoinInDataDir(@TempDir Path dataDir) {
        assertFalse(Seeds.of(SEEDS, dataDir).joinedBefore());
        Seeds.of(SEEDS, dataDir).recordJoin().run();
        assertTrue(Seeds.of(SEEDS, dataDir).joinedBefore());
    }

    @Test
    void shouldFormExactlyOneClusterInRandomSchedules() {
        int first = Integer.getInteger("seeds.seed", 0);
        int runs = Integer.getInteger("seeds.runs", 20);
        for (int seed = first; seed < first + runs; seed++) {
            play(new SeedSimulation(seed), "-Dseeds.seed=" + seed);
        }
    }

    /** Crashes, cuts, wrong lists, an operator's InitCluster and one node's lost disks, then a repair of everything. */
    private static void play(SeedSimulation world, String seed) {
        List<Node> nodes = Stream.of("a@1", "b@2", "c@3", "d@4", "e@5").map(name -> world.node(name, SEEDS)).toList();
        Node unlucky = nodes.get(world.random.nextInt(3));
        nodes.get(4).temporary = true;
        nodes.forEach(Node::start);
        for (int step = 0; step < 15; step++) {
            world.run(world.random.nextInt(world.random.nextInt(4) == 0 ? 20_000 : 700));
            Node node = nodes.get(world.random.nextInt(nodes.size()));
            switch (world.random.nextInt(8)) {
                case 0 -> node.kill();
                case 1, 2 -> {
                    node.cut = true;
                    world.after(world.random.nextInt(20_000), () -> node.cut = false);
                }
                case 3 -> unlucky.loseDisk();
                case 4 -> node.keeper.initCluster(SEEDS);
                case 5 -> {
                    node.seeds = Stream.of(node.name, "b@2").distinct().toList();
                    node.start();
                }
                default -> node.start();
            }
        }
        nodes.stream().filter(node -> !node.online() || !node.seeds.equals(SEEDS)).forEach(node -> {
            node.seeds = SEEDS;
            node.start();
        });
        world.run(2 * MINUTE);

        assertEquals(1, world.clusters().size(), seed);
        List<String> registered = world.clusters().get(0);
        // A registered node without its ledger waits for its purge. Too many of them cost the majority.
        List<Node> waiting = nodes.stream().filter(node -> registered.contains(node.name) && !node.keeper.isInCluster())
                .toList();
        if (2 * waiting.size() < registered.size()) {
            nodes.forEach(
                    node -> assertTrue(waiting.contains(node) || node.keeper.hasMajority(), seed + " " + node.name));
        }
    }

    private void start(Node... nodes) {
        Stream.of(nodes).forEach(Node::start);
        world.run(MINUTE);
    }

    private long logged(String text) {
        return log.list.stream().filter(line -> line.getFormattedMessage().contains(text)).count();
    }
}
