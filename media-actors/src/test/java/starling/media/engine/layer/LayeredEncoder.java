package starling.media.engine.layer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpHeader;

/**
 * Makes the RTP packets of a sender with three temporal layers at 30 frames a second. Each packet ends with a {@link FrameStamp}. The
 * pattern is that of libvpx, eight frames long, in which only the first half has switch points. All numbers wrap within the first
 * seconds.
 */
public final class LayeredEncoder {
    private static final int[] TEMPORAL = {0, 2, 1, 2, 0, 2, 1, 2};
    /** How many frames back each one refers to. */
    private static final int[][] REFERENCES = {{4}, {1}, {2}, {1, 2}, {4}, {1, 2, 3}, {2, 4}, {1, 2}};
    /** Of a frame's mean size, so that the layers take 40, 20 and 40 %. */
    private static final int[] TEMPORAL_PERCENT = {160, 80, 80};
    private static final int PACKET_BYTES = 1_000;
    private static final int NOT_PRESENT = 0;
    private static final int SWITCH = 2;
    private static final int REQUIRED = 3;

    private final Codec codec;
    private final int payloadType;
    private final int spatialLayers;
    private final boolean keyMode;
    /** Of all layers; each spatial layer takes three times as much as the one below. */
    public int kbps = 570;
    /** The spatial layers above are not sent. */
    public int activeLayers;
    /** False: it marks no switch points. */
    public boolean marksSwitchPoints = true;
    /** True: every eighth frame lacks its top spatial layer and so its marker, as when Chromium's VP9 encoder overshoots. */
    public boolean skipsTopLayer;
    public int keyFrames;
    private boolean keyFrameDue = true;
    private int frame;
    private int keyFrame;
    private int sequence = 65_400;
    private int baseFrames = 240;
    private int descriptorNumber = 65_500;
    private int firstTemplate = 50;

    /** @param mode as in {@code scalabilityMode}, with three temporal layers */
    public LayeredEncoder(Codec codec, int payloadType, String mode) {
        this.codec = codec;
        this.payloadType = payloadType;
        this.spatialLayers = mode.charAt(1) - '0';
        this.keyMode = mode.endsWith("_KEY");
        this.activeLayers = spatialLayers;
    }

    public void requestKeyFrame() {
        keyFrameDue = true;
    }

    public int frames() {
        return frame;
    }

    /** The packets of the next frame, with all its spatial layers. */
    public List<byte[]> next() {
        boolean key = keyFrameDue;
        if (key) {
            keyFrameDue = false;
            keyFrame = frame;
            keyFrames++;
            firstTemplate += 3 * spatialLayers; // as for another structure
        }
        int position = (frame - keyFrame) % TEMPORAL.length;
        int temporal = TEMPORAL[position];
        baseFrames += temporal == 0 ? 1 : 0;
        List<byte[]> packets = new ArrayList<>();
        for (int s = 0; s < activeLayers - (skipsTopLayer && position == 7 ? 1 : 0); s++) {
            int share = (int) (200 * Math.pow(3, s) / (Math.pow(3, spatialLayers) - 1));
            int bytes = kbps * 1_000 / 8 / 30 * share / 100 * TEMPORAL_PERCENT[temporal] / 100 * (key ? 2 : 1);
            int count = 1 + bytes / PACKET_BYTES;
            int references = 0;
            for (int back : key ? new int[0] : REFERENCES[position]) {
                references |= 1 << back;
            }
            references |= s > 0 && (key || !keyMode) ? 1 : 0;
            for (int i = 0; i < count; i++) {
                packets.add(
                        packet(new FrameStamp(frame, s, temporal, i, count, references), key, position, bytes / count));
            }
            descriptorNumber++;
        }
        frame++;
        return packets;
    }

    private byte[] packet(FrameStamp stamp, boolean key, int position, int bytes) {
        boolean begins = stamp.index() == 0;
        boolean ends = stamp.index() == stamp.count() - 1;
        boolean first = key && begins && stamp.spatial() == 0;
        ByteBuffer b = ByteBuffer.allocate(Math.max(bytes, 100));
        RtpHeader.writeFixed(b.array(), 0, payloadType, ends && stamp.spatial() == activeLayers - 1,
                sequence++ & 0xFFFF,
                -90_000L + 3_000L * frame & 0xFFFF_FFFFL, 5);
        b.position(RtpHeader.FIXED_SIZE);
        short pictureId = (short) (0x8000 | 32_700 + frame);
        boolean switchPoint = marksSwitchPoints && position == 0;
        if (codec == Codec.VP8) {
            boolean sync = marksSwitchPoints && (position == 1 || position == 2);
            b.put((byte) (begins ? 0x90 : 0x80)).put((byte) 0xE0).putShort(pictureId).put((byte) baseFrames)
                    .put((byte) (stamp.temporal() << 6 | (sync ? 0x20 : 0))).put((byte) (key ? 0 : 1));
        } else if (codec == Codec.VP9) {
            boolean unusedAbove = keyMode && !key || stamp.spatial() == activeLayers - 1;
            b.put((byte) (0xA0 | (key ? 0 : 0x40) | (begins ? 0x08 : 0) | (ends ? 0x04 : 0) | (unusedAbove ? 1 : 0)))
                    .putShort(pictureId)
                    .put((byte) (stamp.temporal() << 5 | (switchPoint ? 0x10 : 0) | stamp.spatial() << 1))
                    .put((byte) baseFrames);
        } else {
            byte[] descriptor = descriptor(stamp, begins, ends, first, switchPoint);
            int words = (2 + descriptor.length + 3) / 4;
            b.array()[0] |= 0x10;
            b.putShort((short) 0x1000).putShort((short) words).put((byte) HeaderExtension.DEPENDENCY_DESCRIPTOR.id())
                    .put((byte) descriptor.length).put(descriptor).position(RtpHeader.FIXED_SIZE + 4 + 4 * words);
            b.put((byte) (codec == Codec.AV1 ? first ? 0x08 : 0 : first ? 0x67 : 0x41));
        }
        stamp.write(b.array());
        return b.array();
    }

    /** The templates of the base layer are switch points; a frame that is none has its own indications. Chains are left out. */
    private byte[] descriptor(FrameStamp stamp, boolean begins, boolean ends, boolean structure, boolean switchPoint) {
        StringBuilder bits = new StringBuilder();
        put(bits, (begins ? 2 : 0) | (ends ? 1 : 0), 2);
        put(bits, firstTemplate + 3 * stamp.spatial() + stamp.temporal(), 6);
        put(bits, descriptorNumber, 16);
        int count = 3 * spatialLayers;
        if (structure) {
            put(bits, 0b10000, 5);
            put(bits, firstTemplate, 6);
            put(bits, count - 1, 5);
            for (int i = 0; i < count; i++) {
                put(bits, i == count - 1 ? 3 : i % 3 == 2 ? 2 : 1, 2);
            }
            for (int i = 0; i < count; i++) {
                putIndications(bits, i / 3, i % 3, i % 3 == 0);
            }
        } else if (stamp.temporal() == 0 && !switchPoint) {
            put(bits, 0b01100, 5);
            put(bits, (1 << 3 * activeLayers) - 1, count);
            putIndications(bits, stamp.spatial(), 0, false);
        }
        byte[] bytes = new byte[(bits.length() + 7) / 8];
        for (int i = 0; i < bits.length(); i++) {
            bytes[i / 8] |= (byte) (bits.charAt(i) - '0' << 7 - i % 8);
        }
        return bytes;
    }

    private void putIndications(StringBuilder bits, int spatial, int temporal, boolean switchPoint) {
        for (int target = 0; target < 3 * spatialLayers; target++) {
            boolean present = target % 3 >= temporal && (keyMode ? target / 3 == spatial : target / 3 >= spatial);
            put(bits, !present ? NOT_PRESENT : switchPoint && target / 3 == spatial ? SWITCH : REQUIRED, 2);
        }
    }

    private static void put(StringBuilder bits, int value, int count) {
        for (int i = count - 1; i >= 0; i--) {
            bits.append(value >> i & 1);
        }
    }
}
