package starling.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import starling.cluster.formation.SeedSimulation.Node;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;

/** What status, log and errors advise an operator to do, and that it works. */
class OperatorAdviceTest {
    private static final List<String> NAMES = List.of("x@1", "y@2", "z@3");
    private static final int SETTLE_MILLIS = 40_000;

    private final Logger logger = (Logger) LoggerFactory.getLogger("starling.cluster.formation");
    private final Thread thread = Thread.currentThread();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (Thread.currentThread().equals(thread)) { // other tests log here too
                super.append(event);
            }
        }
    };
    private final SeedSimulation world = new SeedSimulation(1);
    private final Node x = world.node("x@1", List.of());
    private final Node y = world.node("y@2", List.of());
    private final Node z = world.node("z@3", List.of());

    @BeforeEach
    void start() {
        log.start();
        logger.addAppender(log);
        Stream.of(x, y, z).forEach(Node::start);
    }

    @AfterEach
    void end() {
        logger.detachAppender(log);
    }

    @Test
    void shouldAdvisePurgeThenRegisterAfterALostDisk() {
        settle(x.keeper.initCluster(NAMES));
        z.loseDisk();
        world.run(SETTLE_MILLIS);

        assertContains("purge it, then register it. On x@1, run: starling cluster purge z@3 and then on this node:"
                + " starling cluster register x@1", advice(z));
        assertEquals(List.of("LEDGER-MISSING | " + advice(z)), logged("LEDGER-MISSING"));
        assertRefused(z.keeper.registerNode("y@2"), ClusterError.ALREADY_REGISTERED,
                "On y@2, run: starling cluster purge z@3");
        assertRefused(z.keeper.purgeNode("z@3", false), ClusterError.NOT_INITIALIZED,
                "Call PurgeClusterNode on a member");
        assertRefused(x.keeper.registerNode("z@3"), ClusterError.ALREADY_INITIALIZED,
                "purge it, then call RegisterClusterNode on it");

        settle(x.keeper.purgeNode("z@3", false));
        assertContains("z@3 is in no cluster. To add it to one, run on it: starling cluster register", advice(z));

        settle(z.keeper.registerNode("x@1"));
        assertEquals(List.of(NAMES), world.clusters());
        assertEquals(Optional.empty(), z.keeper.advice());
    }

    @Test
    void shouldAdviseOnlyThePurgeToANodeWithSeeds() {
        settle(x.keeper.initCluster(NAMES));
        z.seeds = NAMES;
        z.loseDisk();
        world.run(SETTLE_MILLIS);

        assertContains("starling cluster purge z@3 (this node then registers itself)", advice(z));
    }

    @Test
    void shouldNotAdviseAPurgeThatHasNoMajority() {
        settle(x.keeper.initCluster(List.of("x@1", "y@2")));
        y.loseDisk();
        world.run(SETTLE_MILLIS);

        assertContains("x@1 has no majority to purge it: see \"When the majority is lost\"", advice(y));
        assertContains("Start or reconnect the missing nodes", advice(x));
        assertRefused(x.keeper.purgeNode("y@2", false), ClusterError.NO_MAJORITY, "When the majority is lost");
    }

    @Test
    void shouldNotMistakeALateRaftRequestForALostDisk() {
        settle(x.keeper.initCluster(NAMES));
        settle(x.keeper.purgeNode("z@3", true));
        z.calledBy(x);
        world.run(SETTLE_MILLIS);

        assertContains("z@3 is in no cluster", advice(z));
        assertEquals(List.of(), logged("LEDGER-MISSING"));
    }

    @Test
    void shouldSayWhichSeedItWaitsFor() {
        y.kill();
        x.seeds = List.of("x@1", "y@2");
        x.start();
        world.run(SETTLE_MILLIS);

        assertContains("y@2 did not answer", advice(x));
    }

    @Test
    void shouldSayWhereToRegisterANewNode() {
        assertRefused(z.keeper.registerNode("x@1"), ClusterError.NOT_INITIALIZED, "first with InitCluster");
        settle(x.keeper.initCluster(List.of("x@1", "y@2")));

        assertRefused(x.keeper.registerNode("z@3"), ClusterError.ALREADY_INITIALIZED,
                "x@1 is in a cluster (expected: a node in none). Call RegisterClusterNode on the new node, and name a"
                        + " member. On z@3, run: starling cluster register x@1");
        assertRefused(x.keeper.registerNode("x@1"), ClusterError.INVALID_NODE_NAME, "on the new node");
        assertRefused(z.keeper.initCluster(NAMES), ClusterError.ALREADY_INITIALIZED,
                "call RegisterClusterNode on the new node");
    }

    @Test
    void shouldWarnOnEachRemainingNodeWhenAPurgeLeavesTwoOrOne() {
        Node w = world.node("w@4", List.of());
        w.start();
        settle(x.keeper.initCluster(List.of("w@4", "x@1", "y@2", "z@3")));
        w.kill();
        world.run(SETTLE_MILLIS);
        settle(x.keeper.purgeNode("w@4", true));
        assertEquals(List.of(), logged("NO-FAILURE-TOLERATED"));

        z.kill();
        world.run(SETTLE_MILLIS);
        CompletionStage<List<String>> purge = x.keeper.purgeNode("z@3", false);
        settle(purge);
        assertEquals(List.of("x@1", "y@2"), purge.toCompletableFuture().getNow(List.of()));
        assertEquals(2, logged("NO-FAILURE-TOLERATED | no failure is tolerated now: if x@1 or y@2 stops").size());

        settle(x.keeper.purgeNode("y@2", true));
        assertContains("x@1 is the only registered node", logged("NO-FAILURE-TOLERATED").toString());
    }

    /** The simulation has no Akka cluster, so InitCluster and RegisterClusterNode take effect and then time out. */
    private void settle(CompletionStage<?> call) {
        world.run(SETTLE_MILLIS);
        assertTrue(call.toCompletableFuture().isDone());
    }

    private void assertRefused(CompletionStage<?> call, ClusterError error, String remedy) {
        world.run(SETTLE_MILLIS);
        ClusterException refusal = assertInstanceOf(ClusterException.class,
                assertThrows(CompletionException.class, () -> call.toCompletableFuture().getNow(null)).getCause());
        assertEquals(error, refusal.error());
        assertContains(remedy, refusal.getMessage());
    }

    private static String advice(Node node) {
        return node.keeper.advice().orElseThrow();
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private List<String> logged(String start) {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).filter(line -> line.startsWith(start))
                .toList();
    }
}
