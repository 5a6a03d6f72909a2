package starling.cluster.link;

import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.ConfigFactory;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import starling.cluster.node.NodeName;
import starling.cluster.trust.ClusterTrust;
import starling.partition.FreePorts;

/**
 * What the links cost the leader of so many others, {@code -Dlink.nodes=99}: twice a second each pings it, and it tells each that it leads.
 */
@Tag("slow")
@EnabledIfSystemProperty(named = "link.nodes", matches = "\\d+")
class LeaderCostTest {
    private static final int NODES = Integer.getInteger("link.nodes", 99);
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int SECONDS = Integer.getInteger("link.seconds", 6);

    @Test
    void shouldAnswerEverybody() {
        ClusterTrust trust = ClusterTrust.of(List.of("the-secret-of-the-test"), new SecureRandom());
        ActorTestKit leading = start("leading");
        ActorTestKit others = start("others");
        int port = FreePorts.freePorts(1, 2);
        NodeName leader = new NodeName("leader@127.0.79.1");
        AtomicLong answers = new AtomicLong();
        List<TcpNodeLink> links = new ArrayList<>();
        links.add(TcpNodeLink.bind(leading.system(), trust, leader, port, 1));
        links.get(0).serve(LinkService.MEMBERSHIP, (from, ping) -> CompletableFuture.completedFuture(new byte[1_150]));
        List<NodeName> names = Stream.iterate(2, n -> n + 1).limit(NODES)
                .map(n -> new NodeName("n" + n + "@127.0.79." + n)).toList();
        for (NodeName name : names) {
            TcpNodeLink link = TcpNodeLink.bind(others.system(), trust, name, port, links.size() + 1L);
            link.serve(LinkService.LEDGER, (from, request) -> CompletableFuture.completedFuture(new byte[100]));
            links.add(link);
        }
        try {
            for (int i = 0; i < NODES; i++) { // one after the other: each connection is a handshake
                links.get(i + 1).ask(leader, LinkService.MEMBERSHIP, new byte[250], LIMIT).toCompletableFuture().join();
                links.get(0).ask(names.get(i), LinkService.LEDGER, new byte[150], LIMIT).toCompletableFuture().join();
            }
            Map<String, Long> before = Map.of();
            long began = 0;
            for (int round = 0; round < 2 * SECONDS * 2; round++) {
                if (round == 2 * SECONDS) {
                    before = cpu();
                    answers.set(0);
                    began = System.nanoTime();
                }
                long start = System.nanoTime();
                for (int i = 0; i < NODES; i++) {
                    links.get(i + 1).ask(leader, LinkService.MEMBERSHIP, new byte[250], LIMIT)
                            .thenRun(answers::incrementAndGet);
                    links.get(0).ask(names.get(i), LinkService.LEDGER, new byte[150], LIMIT)
                            .thenRun(answers::incrementAndGet);
                    LockSupport.parkNanos(
                            start + (i + 1) * TimeUnit.MILLISECONDS.toNanos(500) / NODES - System.nanoTime());
                }
            }
            double seconds = (System.nanoTime() - began) / 1e9;
            Map<String, Long> after = cpu();
            long nanos = 0;
            for (String thread : after.keySet()) {
                nanos += thread.startsWith("leading") ? after.get(thread) - before.getOrDefault(thread, 0L) : 0;
            }
            System.out.printf("LINK %d others: %.1f %% of a core, %.0f µs for each of %.0f questions a second%n", NODES,
                    nanos / seconds / 1e7, nanos / 1e3 / answers.get(), answers.get() / seconds);
            assertTrue(answers.get() > 0);
        } finally {
            links.forEach(TcpNodeLink::close);
            others.shutdownTestKit();
            leading.shutdownTestKit();
        }
    }

    private static ActorTestKit start(String name) {
        return ActorTestKit.create(name,
                ConfigFactory.parseResources("starling-node.conf").withFallback(ConfigFactory.load()));
    }

    private static Map<String, Long> cpu() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<String, Long> cpu = new TreeMap<>();
        for (long id : threads.getAllThreadIds()) {
            var thread = threads.getThreadInfo(id);
            if (thread != null) {
                cpu.merge(thread.getThreadName(), threads.getThreadCpuTime(id), Long::sum);
            }
        }
        return cpu;
    }
}
