package starling.api.cli;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Fills the pauses of an Opus RTP stream with silence. FFmpeg's filters can fill a pause only after its end; until then muxers hold the video
 * back and players stall.
 */
@NullMarked
final class SilenceFiller implements PauseFiller {
    private static final int FRAME_TICKS = 20 * TICKS_PER_MILLI;
    /** Silence stays this far behind real time, so that it does not displace delayed packets. DTX pauses for 400 ms. */
    private static final int DELAY_TICKS = 600 * TICKS_PER_MILLI;
    /** Without audio, the node may hold video back for two key frame intervals. Silence that began earlier would be ahead of it. */
    private static final int START_TICKS = 9_000 * TICKS_PER_MILLI;
    private static final byte[] OPUS_SILENCE = {(byte) 0xF8, (byte) 0xFF, (byte) 0xFE};
    private static final int SENDER_REPORT_BYTES = 28;
    private static final byte SENDER_REPORT = (byte) 200;

    private final int payloadType;
    /** These four describe the newest packet of the output. */
    private long lastTicks = START_TICKS;
    private short sequence;
    private int timestamp;
    private int ssrc;
    private int sequenceOffset;
    private int timestampOffset;
    private boolean hasTimestampOffset;
    private boolean paused = true;
    private long deadlineTicks;

    SilenceFiller(int payloadType) {
        this.payloadType = payloadType;
    }

    @Override
    public void rewrite(ByteBuffer packet, long nowTicks) {
        deadlineTicks = nowTicks + TIMEOUT_TICKS;
        if (packet.limit() >= SENDER_REPORT_BYTES && packet.get(1) == SENDER_REPORT) {
            shiftTimestamp(packet, 16, nowTicks);
        } else if (packet.limit() >= RTP_HEADER_BYTES && (packet.get(1) & 0x7F) == payloadType) {
            shiftTimestamp(packet, 4, nowTicks);
            if (paused) {
                paused = false;
                sequenceOffset = sequence + 1 - packet.getShort(2);
            }
            packet.putShort(2, (short) (packet.getShort(2) + sequenceOffset));
            if ((short) (packet.getShort(2) - sequence) > 0) {
                sequence = packet.getShort(2);
                timestamp = packet.getInt(4);
                ssrc = packet.getInt(8);
                lastTicks = nowTicks;
            }
        }
    }

    private void shiftTimestamp(ByteBuffer packet, int index, long nowTicks) {
        if (!hasTimestampOffset) {
            hasTimestampOffset = true;
            timestampOffset = timestamp + (int) (nowTicks - lastTicks) - packet.getInt(index);
        }
        packet.putInt(index, packet.getInt(index) + timestampOffset);
    }

    @Override
    public boolean fill(ByteBuffer packet, long nowTicks) {
        if (nowTicks - lastTicks < DELAY_TICKS || nowTicks > deadlineTicks) {
            return false;
        }
        paused = true;
        lastTicks += FRAME_TICKS;
        timestamp += FRAME_TICKS;
        packet.clear().put((byte) 0x80).put((byte) payloadType).putShort(++sequence).putInt(timestamp).putInt(ssrc)
                .put(OPUS_SILENCE).flip();
        return true;
    }
}
