package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.PacketBuffer;
import starling.core.media.MediaKind;
import starling.core.srtp.PacketTransform;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaTap;

/** A client or a relay link loses all packets for a while, in both directions. The sender has a {@link SimulatedPacer}. */
@Tag("slow")
class OutageTest {
    private static final int DOWNLINK_KBPS = 5_000;
    /** The goal is 1 s. A real client needs the rest for its uplink's RTT and its jitter buffer. */
    private static final int MAX_FREEZE_MILLIS = 700;
    private static final int WATCH_MILLIS = 3_000;

    private enum Call {
        SINGLE, SIMULCAST, TWO_VIEWERS, RELAYED
    }

    private final SimulatedRelayNetwork network = new SimulatedRelayNetwork();
    private final List<SimulatedViewer> viewers = new ArrayList<>();
    private SimulatedNode node;
    private SimulatedEncoder sender;
    private SimulatedPacer pacer;
    private SimulatedViewer viewer;
    private int now;

    @AfterEach
    void close() throws IOException {
        network.close();
    }

    private void start(Call call) throws IOException {
        node = network.node(1, false, false);
        SimulatedNode viewersNode = call == Call.RELAYED ? network.node(2, false, false) : node;
        node.cipher(PacketTransform.NONE);
        viewersNode.cipher(PacketTransform.NONE);
        network.introduce();
        network.delay((from, to) -> 10);
        sender = call == Call.SIMULCAST
                ? new SimulatedEncoder(node, 32, true, 150, 500, 1_200)
                : new SimulatedEncoder(node, 32, false, 1_200);
        pacer = sender.pace();
        for (int i = 0; i < (call == Call.TWO_VIEWERS ? 2 : 1); i++) {
            viewers.add(new SimulatedViewer(viewersNode, List.of(sender), DOWNLINK_KBPS));
        }
        viewer = viewers.get(0);
        run(3_000);
        sender.keyFrames = 0;
    }

    private void run(int millis) {
        for (int i = 0; i < millis; i++) {
            network.run(1);
            now++;
            sender.onTime(now);
            viewers.forEach(each -> each.onTime(now));
        }
    }

    private void disconnect(SimulatedClient client, int millis) {
        client.offline = true;
        run(millis);
        client.offline = false;
    }

    private void assertVideoReturns() {
        run(WATCH_MILLIS);
        int freeze = viewer.decoders.get(0).longestFreezeMillis(now - WATCH_MILLIS, now);
        assertTrue(freeze <= MAX_FREEZE_MILLIS, "frozen for " + freeze + " ms");
    }

    @ParameterizedTest
    @CsvSource({"SINGLE, 1500", "SINGLE, 3200", "SIMULCAST, 7000", "RELAYED, 4000"})
    void shouldReplaceASendersLongGapWithOneKeyFrame(Call call, int millis) throws IOException {
        start(call);

        disconnect(sender.client, millis);

        assertVideoReturns();
        assertEquals(1, sender.keyFrames);
        assertEquals(0, pacer.retransmissions);
    }

    /** libwebrtc drops frames while it gets no feedback, so the first report after an outage often covers only audio. */
    @Test
    void shouldNotProvokeRetransmissionsByItsFeedback() throws IOException {
        start(Call.SINGLE);
        disconnect(sender.client, 3_300);
        sender.still = true;
        disconnect(sender.client, 200);
        run(80);
        sender.still = false;

        assertVideoReturns();
        assertEquals(0, pacer.retransmissions);
    }

    @ParameterizedTest
    @CsvSource({"SINGLE, true, 500", "SINGLE, true, 1000", "SINGLE, false, 500", "RELAYED, true, 500"})
    void shouldRepairAShortGapWithoutAKeyFrame(Call call, boolean atSender, int millis) throws IOException {
        start(call);

        disconnect(atSender ? sender.client : viewer.client, millis);

        assertVideoReturns();
        assertEquals(0, sender.keyFrames);
    }

    @ParameterizedTest
    @CsvSource({"SINGLE, 2000", "SIMULCAST, 8000", "TWO_VIEWERS, 14000"})
    void shouldResumeAfterAViewersOutage(Call call, int millis) throws IOException {
        start(call);

        disconnect(viewer.client, millis);

        assertVideoReturns();
        int kbps = viewer.decoders.get(0).kbps(now - 1_000, now);
        assertTrue(kbps >= sender.fullKbps() * 9 / 10, kbps + " kbit/s");
        assertTrue(sender.keyFrames <= 2, sender.keyFrames + " key frames (expected: the node's, and one for a PLI)");
    }

    /** libwebrtc answers a large gap with one PLI and no NACK. That PLI is dropped if ICE is not yet writable again. */
    @Test
    void shouldResumeForAViewerThatAsksForNothing() throws IOException {
        start(Call.SINGLE);
        viewer.decoders.get(0).sendsPli = false;
        viewer.decoders.get(0).sendsVideoNack = false;

        disconnect(viewer.client, 6_000);

        assertVideoReturns();
        assertEquals(1, sender.keyFrames);
    }

    /** The viewer asks for the last 30 packets, which are 600 ms. */
    @Test
    void shouldNotRetransmitStaleAudioToAViewer() throws IOException {
        start(Call.SINGLE);
        disconnect(viewer.client, 2_000);

        run(1_000);

        int repaired = viewer.decoders.get(0).repairedAudioPackets;
        assertTrue(repaired > 0 && repaired <= 25, repaired + " packets of 20 ms");
    }

    /** libwebrtc would send all of it before any video. */
    @ParameterizedTest
    @CsvSource({"false, 500, 25", "false, 2000, 10", "true, 2000, 100"})
    void shouldRequestAllAudioOfALongGapOnlyForARecording(boolean recorded, int millis, int packets)
            throws IOException {
        start(Call.SINGLE);
        if (recorded) {
            node.tap(sender.client.session().id(), new MediaTap() {
                @Override
                public void onPacket(MediaKind kind, PacketBuffer packet) {}

                @Override
                public void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos) {}
            });
        }
        disconnect(sender.client, millis);

        run(200);

        assertEquals(packets, sender.requestedAudio.size());
    }

    @Test
    void shouldResumeAfterAnOutageBetweenNodes() throws IOException {
        start(Call.RELAYED);

        network.lose(datagram -> true);
        run(1_400);
        network.lose(datagram -> false);

        assertVideoReturns();
    }

    /** Such a sender is asked for a key frame whenever half of its store is full. */
    @Test
    void shouldNotTakeAnOutageForAStillScreenThatIgnoresRequests() throws IOException {
        start(Call.SINGLE);
        disconnect(sender.client, 4_000);

        run(8_000);

        assertEquals(1, sender.keyFrames);
    }

    @Test
    void shouldRepairTheGapOfASenderThatIgnoresRequests() throws IOException {
        start(Call.SINGLE);
        sender.ignoresPli = true;
        disconnect(sender.client, 1_500);

        run(900);
        assertEquals(0, pacer.retransmissions, "while the key frame may still come");
        run(5_100);

        assertTrue(viewer.decoders.get(0).frames(now - 1_000, now) >= 24);
    }

    /** The long time between two frames is no outage, since audio has arrived. */
    @ParameterizedTest
    @CsvSource({"SINGLE", "RELAYED"})
    void shouldRepairTheFirstFrameAfterAStillScreenAndKeepItForLateJoiners(Call call) throws IOException {
        start(call);
        holdStill(true, 6_039);
        sender.still = false;
        disconnect(sender.client, 35);
        int lostAt = now;
        holdStill(false, 250);
        assertTrue(viewer.decoders.get(0).frames(lostAt, now) > 0);
        run(2_750);
        holdStill(true, 5_000);

        SimulatedViewer late = new SimulatedViewer(node, List.of(sender), DOWNLINK_KBPS);
        viewers.add(late);
        run(5_000);

        assertTrue(late.decoders.get(0).frames(0, now) > 0);
    }

    /** Its reports are further apart than an outage is long. */
    @Test
    void shouldRepairTheFirstFrameAfterAStillScreenWithoutAudio() throws IOException {
        start(Call.SINGLE);
        sender.withoutAudio = true;
        holdStill(true, 439);
        for (int i = 0; i < 4; i++) {
            sender.client.sendMedia(
                    ByteBuffer.allocate(8).put((byte) 0x80).put((byte) 201).putShort((short) 1).putInt(5).array());
            run(1_400);
        }
        sender.still = false;
        disconnect(sender.client, 35);

        run(250);

        assertTrue(viewer.decoders.get(0).frames(now - 250, now) > 0);
    }

    /** Browsers make no key frame of a screen that does not change. */
    private void holdStill(boolean still, int millis) {
        sender.still = still;
        sender.ignoresPli = still;
        run(millis);
    }

    @Test
    void shouldStopAskingASenderThatIgnoresRequests() throws IOException {
        node = network.node(1, false);
        sender = new SimulatedEncoder(node, 8, false, 30);
        sender.ignoresPli = true;
        run(200);
        disconnect(sender.client, 1_500);
        run(35_000);
        long asked = node.counters().get(LoopCounter.PLI_SENT);

        run(4_000);

        assertTrue(asked > 0 && asked <= 15, asked + " requests");
        assertEquals(asked, node.counters().get(LoopCounter.PLI_SENT));
    }
}
