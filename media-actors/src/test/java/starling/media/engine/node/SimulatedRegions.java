package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import starling.media.engine.LoopCounter;

/** Simulated nodes in regions, with an RTT of 2 ms within a region and 200 ms between two. */
abstract class SimulatedRegions {
    static final int ONE_WAY_MILLIS = 100;

    final SimulatedRelayNetwork network = new SimulatedRelayNetwork();
    /** By their keys. */
    final List<SimulatedNode> nodes = new ArrayList<>();
    final List<Runnable> eachMillisecond = new ArrayList<>();
    final Random random = new Random(64);
    /** Between regions. */
    int lossPercent;
    /** Whether nothing gets from the first node to the second. */
    BiPredicate<SimulatedNode, SimulatedNode> cut = (from, to) -> false;
    int millis;

    /** A letter for the region of each node, or a space for none. Every third node has two loops. */
    final void open(String regions) throws IOException {
        for (String region : regions.split("", regions.length())) {
            network.region = region.strip();
            nodes.add(network.node(nodes.size(), nodes.size() % 3 == 1));
        }
        network.delay((from, to) -> delayMillis(nodes.get(from), nodes.get(to)));
        network.introduce();
    }

    private int delayMillis(SimulatedNode from, SimulatedNode to) {
        boolean far = !region(from).equals(region(to));
        boolean lost = to.frozen || cut.test(from, to) || (far && random.nextInt(100) < lossPercent);
        return lost ? -1 : far ? ONE_WAY_MILLIS : 1;
    }

    static String region(SimulatedNode node) {
        return node.relay().settings().region();
    }

    final void run(int duration) {
        for (int i = 0; i < duration; i++) {
            millis++;
            eachMillisecond.forEach(Runnable::run);
            network.run(1);
        }
    }

    final long total(LoopCounter counter) {
        return nodes.stream().mapToLong(node -> node.counters().get(counter)).sum();
    }

    @AfterEach
    final void close() throws IOException {
        network.close();
        assertEquals(0, total(LoopCounter.HANDLER_FAILED));
        assertEquals(0, total(LoopCounter.RELAY_MALFORMED));
    }
}
