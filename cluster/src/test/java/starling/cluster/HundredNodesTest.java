package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.core.member.Role;
import starling.testing.VirtualTime;

/**
 * A broadcast with a million viewers on a hundred nodes, some of which fail: how soon everybody knows of a change, and what the busiest
 * node has to say and hear for that.
 */
@Tag("slow")
class HundredNodesTest {
    private static final int NODES = 100;
    private static final long MILLION = 1_000_000;
    private static final Duration A_SECOND = Duration.ofSeconds(1);
    /** Nodes tell each other of the audience twice a second, and those on them once a second. */
    private static final Duration IN_A_RUSH = Duration.ofMillis(1_500);
    /** Viewers hear of each other once a second, and the links take their time. */
    private static final Duration LIMIT = A_SECOND.plusMillis(100);

    private ActorTestKit kit;
    private ManyViewers viewers;
    private CountedLinks links;

    @BeforeEach
    void startSystem() {
        kit = ActorTestKit.create(VirtualTime.CONFIG
                .withFallback(
                        ConfigFactory.parseString("akka.actor.provider = local, akka.logger-startup-timeout = 60s"))
                .withFallback(ConfigFactory.parseResources("starling-cluster.conf"))
                .withFallback(ConfigFactory.load()));
    }

    @AfterEach
    void stopSystem() {
        kit.shutdownTestKit();
    }

    @Test
    void shouldTellAMillionViewersOnAHundredNodes() {
        broadcast(15, 1_200);
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldDoSoWithManyOnEachNode() {
        broadcast(200, 60);
    }

    /** @param each for how many one stands */
    private void broadcast(int viewersPerNode, int each) {
        viewers = new ManyViewers(kit, NODES, each);
        links = viewers.channel().links;
        links.pass(A_SECOND);
        print("a hundred branches", 2 * A_SECOND.toSeconds());

        grow(viewersPerNode / 3);
        print("until only numbers are told", 10);
        grow(viewersPerNode / 3);
        viewers.awaitPresent();
        long began = viewers.channel().nanos();
        grow(viewersPerNode / 3);
        print("while thousands come every second", 10);
        expectQuick("who has come meanwhile", began, IN_A_RUSH);
        assertTrue(viewers.expected(0) > MILLION, () -> viewers.expected(0) + " viewers");

        quick("somebody comes who sends", () -> viewers.enter(NODES / 2, Role.SENDONLY));
        quick("he goes", () -> viewers.leave(NODES / 2));
        quick("a viewer comes", () -> viewers.enter(7, Role.RECVONLY));
        quick("another one goes", () -> viewers.leave(8));
        for (int gone : new int[]{33, 0}) {
            assertTrue(gone == 33 ^ viewers.channel().keeps(gone));
            viewers.awaitCounts();
            long left = viewers.channel().nanos();
            viewers.remove(gone);
            links.pass(A_SECOND);
            print("node " + gone + " has gone", 1);
            links.pass(A_SECOND);
            expectQuick("its viewers, too", left, LIMIT);
            quick("then somebody comes", () -> viewers.enter(90, Role.RECVONLY));
        }
    }

    private void grow(int perNode) {
        links.reset();
        Duration pause = Duration.ofSeconds(10).dividedBy((long) perNode * NODES);
        for (int i = 0; i < perNode; i++) {
            for (int node = 0; node < NODES; node++) {
                viewers.enter(node, Role.RECVONLY);
                links.pass(pause);
            }
        }
    }

    /** Afterwards every node's clients are told how many there are now, half of them within {@link #LIMIT}. */
    private void quick(String what, Runnable change) {
        links.pass(A_SECOND);
        viewers.awaitCounts();
        long began = viewers.channel().nanos();
        change.run();
        links.pass(A_SECOND.multipliedBy(2));
        expectQuick(what, began, LIMIT);
    }

    private void expectQuick(String what, long began, Duration limit) {
        List<Long> millis = viewers.millisSince(began)
                .orElseThrow(() -> new AssertionError(what + ": not everybody knows"));
        System.out.println("MANY " + what + ": known after " + millis.get(millis.size() / 2) + " ms, everywhere after "
                + millis.get(millis.size() - 1) + " ms");
        assertTrue(millis.get(millis.size() / 2) <= limit.toMillis(), () -> what + ": " + millis);
    }

    private void print(String what, long seconds) {
        System.out.println("MANY " + what + ": the busiest node sends and receives " + links.mostMessages() / seconds
                + " messages and " + links.mostBytes() / seconds / 1000 + " kB a second");
        links.reset();
    }
}
