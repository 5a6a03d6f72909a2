package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.media.Codec;
import starling.core.media.WantedEncodings;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.media.engine.LoopCounter;
import starling.media.engine.RelayPeerStats;

/** A stream from node 0 to viewers in several regions, on real media loops in virtual time. */
@Tag("slow")
class RelayTreeTest extends SimulatedRegions {
    private final List<Viewer> viewers = new ArrayList<>();
    private NumberedCamera camera;

    private final class Viewer {
        final SimulatedNode node;
        final SimulatedClient client;
        final BitSet frames = new BitSet();
        int latestMillis;
        int longestGapMillis;

        Viewer(SimulatedNode node) {
            this.node = node;
            this.client = node.join(false);
        }

        void watch() {
            client.receives(camera.client, Codec.VP8);
        }

        void stop() {
            client.negotiate(List.of(), List.of());
        }

        void onTime() {
            if (!client.media.isEmpty()) {
                for (NumberedCamera.Seen seen : NumberedCamera.seen(client)) {
                    assertTrue(!frames.get(seen.picture()), () -> this + " got a frame twice");
                    frames.set(seen.picture());
                    latestMillis = millis;
                }
                client.media.clear();
            }
            longestGapMillis = Math.max(longestGapMillis, frames.isEmpty() ? 0 : millis - latestMillis);
        }

        @Override
        public String toString() {
            return "node " + nodes.indexOf(node);
        }
    }

    /** A viewer on each other node. They subscribe in the order of the nodes, so the first of a region relays. */
    private void broadcast(String regions) throws IOException {
        network.lose(datagram -> RelayHeader.kind(datagram, 0) == RelayBody.MESSAGES); // saves CPU time
        open(regions);
        camera = new NumberedCamera(nodes.get(0).join(false));
        camera.answers = true;
        nodes.stream().skip(1).forEach(node -> viewers.add(new Viewer(node)));
        eachMillisecond.add(camera::onTime);
        eachMillisecond.add(() -> viewers.forEach(Viewer::onTime));
        for (Viewer viewer : viewers) {
            viewer.watch();
            run(1);
        }
        run(1_500);
    }

    private static List<RelayPeerStats> stats(SimulatedNode node) {
        node.relayLoop().relay().publish();
        return node.relay().stats();
    }

    /** The nodes to which one sends. */
    private List<Integer> children(int node) {
        return stats(nodes.get(node)).stream().filter(peer -> peer.sent().streams() > 0)
                .map(peer -> Integer.valueOf(peer.nodeName().replaceAll("node-|@.*", ""))).sorted().toList();
    }

    private IntStream living() {
        return IntStream.range(0, nodes.size()).filter(node -> !nodes.get(node).frozen);
    }

    /** The target region of each copy that crosses between regions. */
    private List<String> crossings() {
        return living().boxed().flatMap(from -> children(from).stream().map(to -> region(nodes.get(to)))
                .filter(region -> !region.equals(region(nodes.get(from))))).sorted().toList();
    }

    private void kill(int node) {
        nodes.get(node).frozen = true;
        viewers.removeIf(viewer -> viewer.node.frozen);
    }

    /** Each viewer has every frame since its first, except those that may still be under repair. */
    private void assertComplete(int maxGapMillis) {
        for (Viewer viewer : viewers) {
            assertTrue(!viewer.frames.isEmpty(), viewer + " got nothing");
            int missing = viewer.frames.nextClearBit(viewer.frames.nextSetBit(0));
            assertTrue(missing > camera.pictures - 40, viewer + " lacks frame " + missing + " of " + camera.pictures);
            assertTrue(viewer.longestGapMillis <= maxGapMillis, viewer + " waited " + viewer.longestGapMillis + " ms");
        }
    }

    private void forgetFrames() {
        for (Viewer viewer : viewers) {
            viewer.frames.clear();
            viewer.longestGapMillis = 0;
        }
    }

    @Test
    void shouldCrossOnceToEachRegionAndAddASecondLevel() throws IOException {
        broadcast("aaaaaaaaaabbbc");

        assertEquals(List.of(1, 2, 3, 4, 5, 6, 7, 8, 10, 13), children(0));
        assertEquals(List.of(9), children(1));
        assertEquals(List.of(11, 12), children(10));
        assertEquals(3, nodes.stream().flatMap(node -> stats(node).stream())
                .mapToLong(peer -> peer.sent().forwarded()).sum());
        assertComplete(NumberedCamera.PICTURE_MILLIS);

        viewers.forEach(Viewer::stop);
        run(200);
        living().forEach(node -> assertEquals(List.of(), children(node)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"           ", " bbb", "a   "})
    void shouldUseOnlyTheReleasedProtocolWithNodesWithoutARegion(String regions) throws IOException {
        broadcast(regions);
        assertEquals(regions.length() - 1, children(0).size());
        assertComplete(NumberedCamera.PICTURE_MILLIS);

        List<byte[]> sent = network.hold();
        run(800);
        assertTrue(sent.stream().allMatch(datagram -> RelayHeader.kind(datagram, 0) <= RelayBody.MESSAGES));
    }

    /** Loss within the region teaches a child the short RTT, while its parent needs the long one for a repair. */
    @Test
    void shouldRepairLossWithoutKeyFramesOrNewRoutes() throws IOException {
        broadcast("abbb");
        int asked = camera.asked;
        lossPercent = 5;
        cut = (from, to) -> region(from).equals(region(to)) && random.nextInt(100) < 2;
        run(20_000);

        assertComplete(100);
        assertEquals(0, total(LoopCounter.RELAY_LOST));
        assertEquals(0, total(LoopCounter.RELAY_REROUTED));
        assertEquals(asked, camera.asked);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldReplaceKilledRelaysWithoutLosingAFrame(int killed) throws IOException {
        broadcast("abbbbb");
        lossPercent = 1;
        IntStream.rangeClosed(1, killed).forEach(this::kill);
        run(4_500);

        assertComplete(killed * 1_000);
        run(killed > 1 ? 9_000 : 0);
        assertEquals(List.of("b"), crossings());
    }

    @Test
    void shouldReleaseARelayWithoutViewersAndLeaveNoGap() throws IOException {
        broadcast("abbb");
        int asked = camera.asked;
        viewers.remove(0).stop();
        run(1_000);

        assertEquals(List.of(2), children(0));
        assertEquals(List.of(3), children(2));
        assertComplete(NumberedCamera.PICTURE_MILLIS + 5);
        assertEquals(asked, camera.asked);
    }

    @Test
    void shouldKeepTheTreeWhileTheSenderPausesAndAChildStalls() throws IOException {
        broadcast("abb");
        camera.moves = false;
        run(3_000);
        nodes.get(2).frozen = true;
        run(600);
        nodes.get(2).frozen = false;
        run(1_000);

        assertEquals(List.of(2), children(1));
        assertEquals(0, total(LoopCounter.RELAY_REROUTED));
    }

    /** The digits are the two ends of the failed direction. */
    @ParameterizedTest
    @ValueSource(strings = {"01", "10", "12", "21", "02", "20"})
    @Tag("trial")
    @Tag("cluster")
    void shouldRouteAroundALinkThatFailsOneWay(String link) throws IOException {
        broadcast("abbb");
        cut = (from, to) -> link.equals("" + nodes.indexOf(from) + nodes.indexOf(to));
        Viewer relay = viewers.get(0);
        boolean relayLacksOrigin = link.contains("0") && link.contains("1");
        if (relayLacksOrigin) {
            viewers.remove(relay);
        }
        run(6_000);
        assertComplete(2_000);

        cut = (from, to) -> false;
        if (relayLacksOrigin) {
            viewers.add(relay);
        }
        run(12_000);
        forgetFrames();
        run(500);
        assertComplete(NumberedCamera.PICTURE_MILLIS);
        assertEquals(List.of("b"), crossings());
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldServeANodeDirectlyThatHearsNoNeighbor() throws IOException {
        broadcast("abbbb");
        cut = (from, to) -> nodes.indexOf(to) == 4 && region(from).equals("b");
        run(3_000);
        assertComplete(2_000);
        long rerouted = total(LoopCounter.RELAY_REROUTED);
        forgetFrames();
        run(13_000);

        assertComplete(NumberedCamera.PICTURE_MILLIS);
        assertEquals(List.of("b", "b"), crossings());
        assertEquals(rerouted, total(LoopCounter.RELAY_REROUTED));
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldResumeEachTimeAFlappingRegionReturns() throws IOException {
        broadcast("abbbcc");
        for (int outage : new int[]{300, 1_500, 2_500, 11_000}) {
            cut = (from, to) -> region(from).equals("b") != region(to).equals("b");
            run(outage);
            cut = (from, to) -> false;
            run(2_000);
            viewers.forEach(viewer -> assertTrue(millis - viewer.latestMillis <= NumberedCamera.PICTURE_MILLIS,
                    viewer + " after " + outage));
            assertEquals(List.of("b", "c"), crossings());
        }
        viewers.removeIf(viewer -> region(viewer.node).equals("b"));
        assertComplete(NumberedCamera.PICTURE_MILLIS);
    }

    @Test
    void shouldSwitchEncodingsBehindARelay() throws IOException {
        open("abb");
        SimulcastSender sender = new SimulcastSender(nodes.get(0));
        eachMillisecond.add(() -> {
            if (millis % 33 == 0) {
                sender.picture();
            }
        });
        List<SimulatedClient> clients = List.of(nodes.get(1).join(false), nodes.get(2).join(false));
        want(clients.get(0), 2);
        want(clients.get(1), 0);
        clients.forEach(client -> client.receives(sender.client, Codec.VP8));
        run(5_000);
        SimulcastSender.seen(clients.get(1));
        int asked = sender.asked;

        want(clients.get(1), 2);
        run(33 * 30);

        String seen = SimulcastSender.seen(clients.get(1));
        assertTrue(seen.matches("0{1,15}2{15,}"), seen);
        assertEquals(asked + 1, sender.asked);
        assertEquals(List.of(1), children(0));
    }

    private static void want(SimulatedClient client, int encoding) {
        client.session().orders().want(new WantedEncodings(encoding, Map.of()), client.node().nowNanos());
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldSendToAtMostSixteenOfAHundredNodes() throws IOException {
        eachMillisecond.add(() -> {
            int node = millis % 20; // only the oldest members have children
            assertTrue(children(node).size() <= 16, () -> node + " sends to " + children(node));
        });
        lossPercent = 1;
        broadcast("abcde".repeat(20));
        assertEquals(List.of("b", "c", "d", "e"), crossings());
        List.of(1, 2, 5, 8).forEach(this::kill);
        run(5_000);

        assertComplete(2_000);
        assertEquals(List.of("b", "c", "d", "e"), crossings());
        assertEquals(12, living().map(node -> children(node).size()).max().orElseThrow());
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("tree.runs", 5));
    }

    /** Nodes pause, links fail and viewers come and go. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("trial")
    @Tag("cluster")
    void shouldHaveNoLoopAndRecoverFromRandomFailures(int seed) throws IOException {
        random.setSeed(seed);
        broadcast("aa" + "b".repeat(11) + "cc");
        lossPercent = 10;
        eachMillisecond.add(() -> {
            if (millis % 100 == 0) {
                assertNoLoop();
            }
        });
        for (int step = 0; step < 25; step++) {
            Viewer viewer = viewers.get(random.nextInt(viewers.size()));
            SimulatedNode other = nodes.get(random.nextBoolean() ? 0 : random.nextInt(nodes.size()));
            switch (random.nextInt(6)) {
                case 0 -> viewer.node.frozen = !viewer.node.frozen;
                case 1 -> cut = cut.or((from, to) -> from == viewer.node && to == other);
                case 2 -> cut = cut.or((from, to) -> from == other && to == viewer.node);
                case 3 -> cut = (from, to) -> from == other && region(to).equals(region(viewer.node));
                default -> rejoin(viewer);
            }
            run(random.nextInt(800));
        }
        cut = (from, to) -> false;
        lossPercent = 0;
        nodes.forEach(node -> node.frozen = false);
        run(3_000);
        forgetFrames();
        run(11_000);

        assertComplete(2_000);
        assertEquals(List.of("b", "c"), crossings());
    }

    private void rejoin(Viewer viewer) {
        if (!viewer.node.frozen) {
            viewer.stop();
            run(1 + random.nextInt(400));
            viewer.frames.clear();
            viewer.watch();
        }
    }

    /** An edge counts if one node sends and the other takes it. */
    private void assertNoLoop() {
        int[] parents = new int[nodes.size()];
        for (int node = 1; node < nodes.size(); node++) {
            for (int child : children(node)) {
                if (SimulatedRelayNetwork.traffic(nodes.get(child), node).received().streams() > 0) {
                    parents[child] = node;
                }
            }
        }
        for (int node = 1; node < nodes.size(); node++) {
            assertEquals(0, IntStream.iterate(node, at -> parents[at]).skip(nodes.size()).findFirst().orElseThrow(),
                    "a loop");
        }
    }
}
