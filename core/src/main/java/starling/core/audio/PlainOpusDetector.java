package starling.core.audio;

import java.util.Arrays;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.OpusLength;
import starling.core.rtp.RtpHeader;

/**
 * Decides whether a source is plain Opus rather than an application's ciphertext, which RED would silence: libwebrtc passes a whole RED payload
 * to an encoded transform. In doubt it is not plain. Not thread safe.
 *
 * <p>Many ciphers leave the first bytes clear, so the evidence is the last byte. In Opus it takes many values, unevenly: it holds the end of
 * SILK's range code, or CELT's first raw bits (RFC 6716 sections 5.1.5 and 4.1.4). A ciphertext ends in a uniform byte, a constant or a counter.
 */
@NullMarked
public final class PlainOpusDetector {
    /** The result expires after so many packets without new proof: an application may start to encrypt. Dense music needs about 1,000. */
    static final int WINDOW_PACKETS = 1_500;
    /** About as many as the store keeps. */
    private static final int BACKLOG_PACKETS = 400;
    private static final long STALE_NANOS = 5_000_000_000L;
    /** Shorter payloads are silence or DTX, which a cipher may leave clear. */
    private static final int MIN_PAYLOAD_BYTES = 16;
    /** Fewer values may be a cipher's flags or padding lengths. */
    private static final int MIN_VALUES = 17;
    /** How far the equal pairs must exceed those of uniform bytes. The constant covers small samples, which are not normally distributed. */
    private static final int MARGIN_DEVIATIONS = 7;
    private static final int MARGIN_PAIRS = 12;

    private final LongFunction<@Nullable PacketBuffer> store;
    /** By the value of the last byte. */
    private final short[] counts = new short[256];
    private int packets;
    private int samples;
    private int values;
    private int equalPairs;
    private boolean plain;

    private long readSequence = -1;
    private long readNanos;
    private int nextTimestamp;
    private byte previousByte;
    private byte previousStep;

    /** @param store returns the source's packet with a sequence number */
    public PlainOpusDetector(LongFunction<@Nullable PacketBuffer> store) {
        this.store = store;
    }

    /** Reads the packets that were stored since the last call. Call it each second while the result is needed. */
    public boolean isPlain(long highestSequence, long nowNanos) {
        if (nowNanos - readNanos > STALE_NANOS) {
            decide(false);
        }
        for (long next = Math.max(readSequence, highestSequence - BACKLOG_PACKETS)
                + 1; next <= highestSequence; next++) {
            PacketBuffer packet = store.apply(next);
            if (packet != null && !packet.isEmpty()) {
                read(packet);
            }
        }
        readSequence = highestSequence;
        readNanos = nowNanos;
        return plain;
    }

    private void read(PacketBuffer packet) {
        int start = RtpHeader.payloadOffset(packet.bytes, packet.offset);
        int length = RtpHeader.payloadLength(packet.bytes, packet.offset, packet.length);
        if (length < MIN_PAYLOAD_BYTES) {
            return;
        }
        int duration = OpusLength.samples(packet.bytes, start, length);
        if (duration == 0 || ++packets > WINDOW_PACKETS) {
            decide(false);
            return;
        }
        int timestamp = (int) RtpHeader.timestamp(packet.bytes, packet.offset);
        byte last = packet.bytes[start + length - 1];
        byte step = (byte) (last - previousByte);
        if (timestamp == nextTimestamp && step != previousStep) { // constants and counters have equal steps
            previousStep = step;
            sample(last & 0xFF);
        }
        previousByte = last;
        nextTimestamp = timestamp + duration;
    }

    /** A collision test for uniformity. */
    private void sample(int value) {
        values += counts[value] == 0 ? 1 : 0;
        equalPairs += counts[value]++;
        samples++;
        double expected = samples * (samples - 1) / 2.0 / counts.length;
        if (values >= MIN_VALUES && equalPairs > expected + MARGIN_DEVIATIONS * Math.sqrt(expected) + MARGIN_PAIRS) {
            decide(true);
        }
    }

    private void decide(boolean isPlain) {
        plain = isPlain;
        Arrays.fill(counts, (short) 0);
        packets = 0;
        samples = 0;
        values = 0;
        equalPairs = 0;
    }
}
