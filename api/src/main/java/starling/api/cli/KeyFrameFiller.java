package starling.api.cli;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import starling.core.codec.KeyFrames;
import starling.core.media.Codec;

/**
 * Repeats the last key frame while a sender's video pauses, because FFmpeg ends an HLS segment only at a key frame. The sender's video
 * continues with its next key frame, since the frames before that refer to frames that the decoder has dropped.
 */
@NullMarked
final class KeyFrameFiller implements PauseFiller {
    /** The repeats stay this far behind real time. A still screen sends a frame every second, and needs none. */
    private static final int DELAY_TICKS = 2_500 * TICKS_PER_MILLI;
    private static final int REPEAT_MILLIS = 500;
    private static final int MAX_PACKETS = 2_000;
    private static final int MARKER = 0x80;

    private final int payloadType;
    private final Codec codec;
    /** The key frame that is arriving, by the distance from its first packet. */
    private final TreeMap<Integer, byte[]> arriving = new TreeMap<>();
    private short firstSequence;
    private int keyTimestamp;
    private List<byte[]> keyFrame = List.of();
    private int repeated;
    /** These three describe the newest packet of the output. */
    private long lastTicks;
    private short sequence;
    private int timestamp;
    private int sequenceOffset;
    private boolean started;
    private boolean filling;
    private long deadlineTicks;

    KeyFrameFiller(int payloadType, Codec codec) {
        this.payloadType = payloadType;
        this.codec = codec;
    }

    @Override
    public void rewrite(ByteBuffer packet, long nowTicks) {
        deadlineTicks = nowTicks + TIMEOUT_TICKS;
        if (packet.limit() <= RTP_HEADER_BYTES || (packet.get(1) & 0x7F) != payloadType) {
            return;
        }
        // Not compared with the repeats: after a stall the sender's timestamps may stay behind them for good.
        boolean newer = arriving.isEmpty() || packet.getInt(4) - keyTimestamp > 0;
        if (newer && beginsKeyFrame(packet)) {
            sequenceOffset = filling ? sequence + 1 - packet.getShort(2) : sequenceOffset;
            filling = false;
            repeated = 0;
            arriving.clear();
            firstSequence = packet.getShort(2);
            keyTimestamp = packet.getInt(4);
        } else if (filling) {
            packet.limit(0);
            return;
        }
        if (packet.getInt(4) == keyTimestamp) {
            keep(packet);
        }
        packet.putShort(2, (short) (packet.getShort(2) + sequenceOffset));
        if (!started || (short) (packet.getShort(2) - sequence) > 0) {
            started = true;
            sequence = packet.getShort(2);
            timestamp = packet.getInt(4);
            lastTicks = nowTicks;
        }
    }

    /** RFC 3550 5.1 and 5.3.1 */
    private boolean beginsKeyFrame(ByteBuffer packet) {
        int payload = RTP_HEADER_BYTES + 4 * (packet.get(0) & 0x0F);
        if ((packet.get(0) & 0x10) != 0 && payload + 4 <= packet.limit()) {
            payload += 4 + 4 * Short.toUnsignedInt(packet.getShort(payload + 2));
        }
        return KeyFrames.isKeyFrame(codec, packet.array(), packet.arrayOffset() + payload, packet.limit() - payload);
    }

    private void keep(ByteBuffer packet) {
        int index = (packet.getShort(2) - firstSequence) & 0xFFFF;
        if (index < MAX_PACKETS) {
            byte[] copy = new byte[packet.limit()];
            packet.get(0, copy);
            arriving.put(index, copy);
            if (arriving.lastKey() == arriving.size() - 1 && (arriving.lastEntry().getValue()[1] & MARKER) != 0) {
                keyFrame = List.copyOf(arriving.values());
            }
        }
    }

    @Override
    public boolean fill(ByteBuffer packet, long nowTicks) {
        if (repeated == 0) {
            if (keyFrame.isEmpty() || nowTicks - lastTicks < DELAY_TICKS || nowTicks > deadlineTicks) {
                return false;
            }
            filling = true;
            lastTicks += REPEAT_MILLIS * TICKS_PER_MILLI;
            timestamp += REPEAT_MILLIS * 90;
        }
        packet.clear().put(keyFrame.get(repeated)).putShort(2, ++sequence).putInt(4, timestamp).flip();
        repeated = (repeated + 1) % keyFrame.size();
        return true;
    }
}
