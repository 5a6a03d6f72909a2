package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.allocation.PictureReason;
import starling.core.health.FlowHistory;
import starling.core.health.LineState;
import starling.core.health.ReceivedState;
import starling.core.health.SentState;
import starling.core.health.Stretch;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.rtp.RtpHeader;

/** What is written down of lines and tracks, second by second. */
class FlowWatchTest extends SimulcastRoom {
    private SimulatedClient camera;
    private SimulatedClient viewer;
    private int sequence;

    @BeforeEach
    void join() {
        camera = node.join(false).sends(Codec.VP8);
        viewer = node.join(false).receives(camera, Codec.VP8);
    }

    /** @param lost each so many-th packet does not come; 0: all do */
    private void film(int seconds, int lost) {
        for (int i = 0; i < 30 * seconds; i++) {
            sequence++;
            if (lost == 0 || sequence % lost != 0) {
                camera.sendMedia(Tracks.packet(Codec.VP8, sequence, sequence == 1, Tracks.SSRC, 500));
            }
            network.run(33);
        }
    }

    private Stretch latest(SimulatedClient of) {
        FlowHistory<TrackKey> history = of.session().history().get();
        return history.flows().get(new TrackKey(camera.id, MediaKind.VIDEO)).get(0);
    }

    /** For how many seconds it was written down that a key frame is missing. */
    private int lacking() {
        return camera.session().history().get().flows().get(new TrackKey(camera.id, MediaKind.VIDEO)).stream()
                .filter(stretch -> stretch.has(SentState.NO_KEY_FRAME)).mapToInt(Stretch::seconds).sum();
    }

    @Test
    void shouldWriteDownWhatASenderLosesAsHisOwn() {
        film(5, 0);
        assertEquals(0, latest(camera).lostPercent());
        assertEquals(125, latest(camera).kbps(), 20);

        film(5, 2);

        assertEquals(50, latest(camera).lostPercent(), 10);
        assertEquals(0, latest(viewer).lostPercent(), "not the viewer's");
    }

    /** @param swapped whether the network swaps every two frames, in place of the encoder */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTellBFramesFromReorderedPackets(boolean swapped) {
        camera = node.join(false).sends(Codec.H264);
        for (int i = 0; i < 45; i++) {
            byte[] frame = Tracks.packet(Codec.H264, swapped ? i ^ 1 : i, false, Tracks.SSRC, 500);
            RtpHeader.setTimestamp(frame, 0, (i ^ 1) * 3_000L);
            camera.sendMedia(frame);
            network.run(33);
        }

        assertEquals(!swapped, latest(camera).has(SentState.B_FRAMES));
    }

    @Test
    void shouldKnowSinceWhenAPictureStandsStill() {
        film(6, 0);
        network.run(4_000);

        assertEquals(0, latest(camera).kbps());
        assertEquals(4, latest(camera).ago(), 1);
        assertEquals(PictureReason.NOT_SENT, ReceivedState.reason(latest(viewer)));
        assertEquals(-1, ReceivedState.encoding(latest(viewer)));
    }

    @Test
    void shouldWriteDownThatAKeyFrameDoesNotCome() {
        film(3, 0);
        SimulatedClient late = node.join(false).receives(camera, Codec.VP8);
        film(2, 0);
        assertTrue(!latest(camera).has(SentState.NO_KEY_FRAME), "it may take a moment");
        film(2, 0);

        assertTrue(latest(camera).has(SentState.NO_KEY_FRAME), latest(camera)::toString);
        assertTrue(late.session().history().get().line().get(0).has(LineState.HEARD));
    }

    /** It is asked less and less often, and still lacks one. */
    @Test
    void shouldKnowSinceWhenThereIsNoKeyFrame() {
        film(3, 0);
        node.join(false).receives(camera, Codec.VP8);
        film(20, 0);

        assertEquals(18, lacking(), 1);
    }

    /** Browsers make none then, and the node asks nevertheless: to know which kind of sender it is. */
    @Test
    void shouldNotMissAKeyFrameOfAPictureThatStandsStill() {
        film(3, 0);
        network.run(8_000);
        assertEquals(0, lacking());
    }

    /** What clients encrypt from end to end shows nobody here what it is. */
    @Test
    void shouldNotMissAKeyFrameThatItCouldNotKnow() {
        sequence = 100;
        film(3, 0);
        node.join(false).receives(camera, Codec.VP8);
        film(8, 0);
        assertEquals(0, lacking());
    }

    @Test
    void shouldForgetATrackThatNobodyNegotiatesAnyMore() {
        film(3, 0);
        viewer.negotiate(List.of(), List.of());
        network.run(2_000);

        Map<TrackKey, List<Stretch>> flows = viewer.session().history().get().flows();
        assertTrue(flows.get(new TrackKey(camera.id, MediaKind.VIDEO)).get(0).isAbsent(), flows::toString);
    }
}
