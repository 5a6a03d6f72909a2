package starling.media.engine.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.core.codec.PacketLayer.TOP;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.KeyFrames;
import starling.core.codec.LayerReader;
import starling.core.codec.PacketLayer;
import starling.core.layer.LayerMeter;
import starling.core.layer.LayerSelector;
import starling.core.layer.LayerTarget;
import starling.core.layer.PacketEdits;
import starling.core.media.Codec;
import starling.core.rtp.RtpHeader;

/** Reader, meter and selector with unusual senders. {@code LayerSelectionTest} of the engine plays whole calls. */
class LayerSelectorTest {
    private final LayerReader reader = new LayerReader();
    private final LayerMeter meter = new LayerMeter();
    private final LayerSelector selector = new LayerSelector();
    private Codec codec;
    private LayeredEncoder encoder;
    private long sequence;

    private void open(Codec of, String mode) {
        codec = of;
        encoder = new LayeredEncoder(of, 96, mode);
    }

    /** Not read yet. */
    private List<PacketBuffer> frame() {
        List<PacketBuffer> packets = new ArrayList<>();
        for (byte[] bytes : encoder.next()) {
            PacketBuffer packet = new PacketBuffer();
            System.arraycopy(bytes, 0, packet.bytes, packet.offset, bytes.length);
            packet.length = bytes.length;
            packet.sequence = sequence++;
            packet.keyFrame = KeyFrames.isKeyFrame(codec, bytes, RtpHeader.payloadOffset(bytes, 0),
                    RtpHeader.payloadLength(bytes, 0, bytes.length));
            packets.add(packet);
        }
        return packets;
    }

    private List<PacketBuffer> play(int frames) {
        List<PacketBuffer> all = new ArrayList<>();
        for (int i = 0; i < frames; i++) {
            for (PacketBuffer packet : frame()) {
                packet.layer = reader.read(codec, packet);
                meter.onPacket(packet);
                selector.select(packet, false);
                all.add(packet);
            }
        }
        return all;
    }

    private static FrameStamp stamp(PacketBuffer packet) {
        return FrameStamp.of(Arrays.copyOfRange(packet.bytes, packet.offset, packet.offset + packet.length));
    }

    @ParameterizedTest
    @CsvSource({"VP8,L1T3,1", "VP9,L2T3,2", "AV1,L3T3_KEY,3", "H264,L1T3,1"})
    void shouldMeasureEachLayer(Codec of, String mode, int spatialLayers) {
        open(of, mode);
        encoder.kbps = 2_000;
        play(130);

        assertEquals(spatialLayers, meter.spatialLayers());
        assertEquals(3, meter.temporalLayers());
        assertEquals(2_000, meter.kbps(TOP, TOP), 60);
        assertEquals(800, meter.kbps(TOP, 0), 30);
        assertEquals(2 * 2_000 / (Math.pow(3, spatialLayers) - 1), meter.kbps(0, TOP), 30);
        assertEquals(List.of(TOP, 0, 0, 1, 1, TOP),
                List.of(0, 1, 8, 15, 20, 30).stream().map(meter::temporalLayerFor).toList());
    }

    @Test
    void shouldReadLatePacketsByTheStructureOfTheirOwnKeyFrame() {
        open(Codec.AV1, "L3T3");
        play(3);
        List<PacketBuffer> late = frame();
        encoder = new LayeredEncoder(codec, 96, "L1T3");
        List<PacketBuffer> next = play(4);

        late.forEach(packet -> packet.layer = reader.read(codec, packet));

        late.addAll(next);
        for (PacketBuffer packet : late) {
            assertEquals(stamp(packet).spatial() + " " + stamp(packet).temporal(),
                    PacketLayer.spatial(packet.layer) + " " + PacketLayer.temporal(packet.layer));
        }
    }

    @Test
    void shouldForwardWhatIsOfNoKnownTemplate() {
        open(Codec.AV1, "L1T3");
        selector.target(new LayerTarget(0, TOP, 0));
        play(1);
        encoder.requestKeyFrame();
        frame(); // lost with the new structure

        for (PacketBuffer packet : play(2)) {
            assertEquals(0, packet.layer);
            assertEquals(PacketEdits.NONE, selector.recall(packet));
        }
    }

    @Test
    void shouldTakeLayersOutOfRangeForTheTop() {
        open(Codec.VP9, "L1T3");
        PacketBuffer packet = frame().get(0);
        packet.bytes[packet.offset + RtpHeader.FIXED_SIZE + 3] = (byte) 0xFF;

        int layer = reader.read(codec, packet);

        assertEquals(List.of(TOP, TOP, 0),
                List.of(PacketLayer.spatial(layer), PacketLayer.temporal(layer), PacketLayer.switchTo(layer)));
    }

    @Test
    void shouldAskForAKeyFrameOnlyIfASenderMarksNoSwitchPoints() {
        open(Codec.VP8, "L1T3");
        encoder.marksSwitchPoints = false;
        selector.target(new LayerTarget(0, TOP, 0));
        play(200);
        selector.target(new LayerTarget(0, TOP, TOP));
        play(100);
        assertFalse(selector.pollKeyFrameRequest(0));

        play(50);

        assertEquals(0, selector.temporal());
        assertTrue(selector.pollKeyFrameRequest(0));
        assertFalse(selector.pollKeyFrameRequest(999_999_999L));
    }

    @Test
    void shouldNotRepeatAPacketWhoseSelectionIsForgotten() {
        open(Codec.VP8, "L1T3");
        selector.target(new LayerTarget(0, TOP, 0));
        play(4);
        PacketBuffer base = play(LayerFuzz.REMEMBERED_CHANGES).get(0);
        assertEquals(3, PacketEdits.droppedFrames(selector.recall(base)));

        play(LayerFuzz.REMEMBERED_CHANGES);

        assertEquals(LayerSelector.DROP, selector.recall(base));
    }

    @Test
    void shouldSurviveDamagedPackets() {
        Random random = new Random(58);
        for (byte[] seed : LayerFuzz.seeds()) {
            for (int i = 0; i < 100; i++) {
                byte[] damaged = seed.clone();
                for (int changes = 0; changes < 20; changes++) {
                    damaged[random.nextInt(changes < 3 ? 60 : damaged.length)] = (byte) random.nextInt();
                }
                LayerFuzz.fuzzerTestOneInput(damaged);
            }
        }
    }
}
