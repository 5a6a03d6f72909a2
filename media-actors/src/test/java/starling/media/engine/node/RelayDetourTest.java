package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.health.FlowSpace;
import starling.core.health.RelayLoss;
import starling.core.media.Codec;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayHeader;
import starling.media.engine.LoopCounter;
import starling.media.engine.relay.RelayWatch;

/** A stream from node 0 to node 1, whose link fails. The other nodes have no clients. */
@Tag("slow")
class RelayDetourTest extends SimulatedRegions {
    private NumberedCamera camera;
    private SimulatedClient viewer;
    private RelayWatch watch;

    private void call(String regions) throws IOException {
        open(regions);
        camera = new NumberedCamera(nodes.get(0).join(false));
        camera.answers = true;
        viewer = nodes.get(1).join(false);
        viewer.receives(camera.client, Codec.VP8);
        watch = new RelayWatch(nodes.get(1).relay()::stats, new FlowSpace(600, 1_000));
        eachMillisecond.add(camera::onTime);
        eachMillisecond.add(() -> {
            if (millis % 1_000 == 0) {
                watch.look();
            }
        });
    }

    /** Each pair of digits is a failed direction. */
    private void fail(String links) {
        cut = (from, to) -> links.contains("" + nodes.indexOf(from) + nodes.indexOf(to));
    }

    private void assertPlaysAfter(int delayMillis) {
        run(delayMillis);
        viewer.media.clear();
        run(20 * NumberedCamera.PICTURE_MILLIS);
        int frames = NumberedCamera.seen(viewer).size();
        assertTrue(frames >= 20, frames + " of 20 frames");
    }

    private boolean isArriving() {
        return viewer.node().relayLoop().relay().isArriving(camera.client.id, viewer.node().nowNanos());
    }

    private List<Integer> diagnosedLoss() {
        return RelayLoss.of(watch.history(), Instant.EPOCH).stream().map(RelayLoss::lostPercent).toList();
    }

    private void assertOnlyReleasedDatagrams() {
        List<byte[]> sent = network.hold();
        run(500);
        assertTrue(sent.stream().allMatch(datagram -> RelayHeader.kind(datagram, 0) <= RelayBody.ROUTE));
    }

    @ParameterizedTest
    @CsvSource({"'   ', 01 10", "'   ', 10", "abc, 01", "ababc, 10 12 30 32"})
    void shouldUseAThirdNodeUntilTheLinkIsBack(String regions, String links) throws IOException {
        call(regions);
        assertPlaysAfter(1_000);
        fail(links);
        assertPlaysAfter(4_500);

        fail("");
        assertPlaysAfter(0);
        run(500);
        assertOnlyReleasedDatagrams();
    }

    @Test
    void shouldStartOnADetourAndReplaceIt() throws IOException {
        fail("01 10 13");
        call("    ");
        assertPlaysAfter(3_000);
        fail("01 10 02");
        assertPlaysAfter(3_000);
    }

    /** The cases: valid, an unknown node, an unknown loop, another node's datagram. */
    @ParameterizedTest
    @CsvSource({"00010010000000, 0", "00090010000000, 1", "00010710000000, 1", "00010010000002, 1"})
    void shouldPassOnOnlyAPeersOwnDatagramsToAKnownLoop(String start, int refused) throws IOException {
        open("   ");
        byte[] datagram = HexFormat.of().parseHex("00".repeat(RelayHeader.SIZE) + start + "00".repeat(44));
        SimulatedRelayNetwork.forger(nodes.get(0), nodes.get(2)).seal(datagram, 0, RelayBody.DETOUR, 0, 0, 35);
        List<byte[]> sent = network.hold();

        network.deliver(nodes.get(2), datagram);
        network.settle();

        assertEquals(refused, total(LoopCounter.RELAY_REFUSED));
        assertEquals(1 - refused, sent.size());
    }

    @Test
    void shouldDiagnoseASilentLinkButNotAPausedSender() throws IOException {
        call("  ");
        run(2_000);
        assertTrue(isArriving());
        camera.moves = false;
        run(6_000);
        assertFalse(isArriving(), "answers to subscriptions are no media");
        assertEquals(List.of(), diagnosedLoss());

        fail("01");
        run(11_000);
        assertEquals(List.of(100), diagnosedLoss());

        viewer.negotiate(List.of(), List.of());
        run(10_000);
        assertEquals(List.of(), diagnosedLoss());
        assertOnlyReleasedDatagrams();
    }
}
