package starling.media.engine.layer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.LayerReader;
import starling.core.layer.LayerMeter;
import starling.core.layer.LayerSelector;
import starling.core.layer.LayerTarget;
import starling.core.media.Codec;
import starling.core.rtp.RtpHeader;

/**
 * For the fuzzer ({@code docs/testing.md}): a codec, then packets, each behind its length and a byte for target and key frame. Their
 * layers are read, measured and selected, and the selector must remember what it has decided.
 */
public final class LayerFuzz {
    private static final List<Codec> CODECS = List.of(Codec.VP8, Codec.VP9, Codec.AV1, Codec.H264);
    private static final int KEY_FRAME = 0x80;
    static final int REMEMBERED_CHANGES = 128;

    private LayerFuzz() {}

    public static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (Codec codec : CODECS) {
            LayeredEncoder encoder = new LayeredEncoder(codec, 96,
                    codec == Codec.VP9 || codec == Codec.AV1 ? "L3T3_KEY" : "L1T3");
            encoder.kbps = 1;
            ByteBuffer seed = ByteBuffer.allocate(1 + 10 * encoder.activeLayers * 102)
                    .put((byte) CODECS.indexOf(codec));
            for (int frame = 0; frame < 10; frame++) {
                for (byte[] packet : encoder.next()) {
                    seed.put((byte) packet.length).put((byte) (seed.position() == 2 ? KEY_FRAME : frame)).put(packet);
                }
            }
            seeds.add(seed.array());
        }
        return seeds;
    }

    public static void fuzzerTestOneInput(byte[] input) {
        LayerReader reader = new LayerReader();
        LayerMeter meter = new LayerMeter();
        LayerSelector selector = new LayerSelector();
        List<PacketBuffer> packets = new ArrayList<>();
        List<Integer> decisions = new ArrayList<>();
        for (int at = 1; at + 2 <= input.length && packets.size() < REMEMBERED_CHANGES;) {
            PacketBuffer packet = new PacketBuffer();
            packet.length = Math.min(input[at] & 0xFF, input.length - at - 2);
            packet.offset = packet.bytes.length - packet.length; // so that reading beyond it throws
            int flags = input[at + 1] & 0xFF;
            System.arraycopy(input, at + 2, packet.bytes, packet.offset, packet.length);
            at += 2 + packet.length;
            if (RtpHeader.isValid(packet.bytes, packet.offset, packet.length)) {
                packet.sequence = RtpHeader.sequenceNumber(packet.bytes, packet.offset);
                packet.keyFrame = flags >= KEY_FRAME;
                packet.layer = reader.read(CODECS.get(input[0] & 3), packet);
                meter.onPacket(packet);
                selector.target(new LayerTarget(0, flags % 3, meter.temporalLayerFor(flags & 31)));
                packets.add(packet);
                decisions.add(selector.select(packet, (flags & 64) != 0));
            }
        }
        if (!decisions.equals(packets.stream().map(selector::recall).toList())) {
            throw new IllegalStateException("a retransmission would differ from the first transmission");
        }
    }
}
