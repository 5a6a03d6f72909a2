package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.allocation.PictureReason;
import starling.core.health.FlowHistory;
import starling.core.health.LineState;
import starling.core.health.ReceivedState;
import starling.core.load.LoadLevel;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpHeader;

/** A real loop in virtual time, on which each sent packet takes CPU time. */
class OverloadTest {
    private static final long MILLI = 1_000_000;
    private static final int FRAME_MILLIS = 20;
    private static final int FRAMES_PER_SECOND = 1_000 / FRAME_MILLIS;
    private static final int VIDEO_PACKETS = 4;
    private static final int FRAMES_PER_TURN = 4;
    private static final long VIDEO_SSRC = 2_000;

    private final List<SimulatedClient> viewers = new ArrayList<>();
    private SimulatedNode node;
    private SimulatedClient speaker;
    private SimulatedClient camera;
    private int frame;
    private long frameNanos;

    @BeforeEach
    void join() throws IOException {
        node = new SimulatedNode();
        speaker = node.join(false).sends(Codec.OPUS);
        camera = node.join(false).sends(Codec.VP8);
        for (int i = 0; i < 16; i++) {
            SimulatedClient viewer = node.join(false);
            viewer.negotiate(List.of(), List.of(Tracks.received(speaker.id, Codec.OPUS, 1_000),
                    Tracks.received(camera.id, Codec.VP8, VIDEO_SSRC)));
            viewers.add(viewer);
        }
        frameNanos = node.nowNanos();
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    /** All media is 80 packets a frame, so the loop is full at 250 µs a packet. */
    private void play(int seconds, int microsPerPacket) {
        for (long end = node.nowNanos() + seconds * 1_000L * MILLI; node.nowNanos() < end;) {
            node.pass(Math.max(0, frameNanos - MILLI - node.nowNanos()));
            for (int last = frame + FRAMES_PER_TURN; frame < last
                    && frameNanos <= node.nowNanos() + MILLI; frameNanos += FRAME_MILLIS * MILLI, frame++) {
                speaker.sendMedia(Tracks.opus(frame));
                for (int i = 0; i < VIDEO_PACKETS; i++) {
                    camera.sendMedia(Tracks.packet(Codec.VP8, VIDEO_PACKETS * frame + i, i == 0 && frame % 25 == 0,
                            Tracks.SSRC, 100));
                }
            }
            long sent = node.sent();
            node.run(1);
            long began = node.nowNanos();
            node.pass((node.sent() - sent) * microsPerPacket * 1_000);
            node.loop().endTurn(began, node.nowNanos());
        }
    }

    private static long count(SimulatedClient viewer, int payloadType) {
        return viewer.media.stream().filter(packet -> RtpHeader.payloadType(packet, 0) == payloadType).count();
    }

    private static PictureReason reason(SimulatedClient viewer) {
        return viewer.session().videos().get(0).reason();
    }

    @Test
    void shouldPauseTheVideoOfTheLatestViewersAndGiveItBack() {
        SimulatedClient first = viewers.get(0);
        SimulatedClient last = viewers.get(viewers.size() - 1);
        LoadWatch watch = new LoadWatch(() -> List.of(node.loop().load()), true);
        play(2, 100);
        watch.look();
        assertEquals(LoadLevel.NORMAL, watch.load().level());
        assertEquals(40, watch.load().percent(), 2);

        play(6, 400);
        watch.look();
        assertEquals(LoadLevel.BUSY, watch.load().level(), "a node that has just started refuses nobody");
        IntStream.range(0, 9).forEach(second -> watch.look());
        assertEquals(LoadLevel.OVERLOADED, watch.load().level());
        assertTrue(watch.isBusy(0));
        assertTrue(node.loop().load().second().lateNanos() < 50 * MILLI,
                () -> "it does not keep up: " + node.loop().load());
        assertEquals(PictureReason.NODE_OVERLOADED, reason(last));
        assertEquals((long) VIDEO_PACKETS * frame, count(first, Tracks.VIDEO_PT));
        FlowHistory<TrackKey> history = last.session().history().get();
        assertTrue(history.line().get(0).has(LineState.NODE_LATE), "the diagnosis blames the node");
        assertEquals(PictureReason.NODE_OVERLOADED,
                ReceivedState.reason(history.flows().get(new TrackKey(camera.id, MediaKind.VIDEO)).get(0)));

        play(15, 100);
        viewers.forEach(viewer -> assertEquals(frame, count(viewer, Tracks.AUDIO_PT)));
        viewers.forEach(viewer -> viewer.media.clear());
        play(1, 100);
        viewers.forEach(viewer -> assertEquals(VIDEO_PACKETS * FRAMES_PER_SECOND, count(viewer, Tracks.VIDEO_PT), 10));
    }

    @Test
    void shouldNotBlameTheNetworkForLossWhileItIsOverloaded() {
        play(2, 100);
        play(1, 400);
        frame += 2 * FRAMES_PER_SECOND; // as if the socket had dropped them
        play(14, 100);

        assertEquals(List.of(), speaker.unstableLevels);

        frame += 2 * FRAMES_PER_SECOND;
        play(6, 100);
        assertFalse(speaker.unstableLevels.isEmpty(), "the same loss without an overload");
    }
}
