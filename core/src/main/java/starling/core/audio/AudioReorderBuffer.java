package starling.core.audio;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.buffer.PacketBuffer;
import starling.core.codec.OpusLength;
import starling.core.rtp.RtpHeader;

/**
 * Orders one Opus stream for a consumer that has no jitter buffer. Packets behind a gap wait for its retransmission; all others pass at once.
 * Buffers are allocated at the first gaps and then reused. Not thread safe.
 */
@NullMarked
public final class AudioReorderBuffer {
    /** Several requests at an RTT of 200 ms. It is shorter than the pause that ends speech, so an agent has the audio before that event. */
    static final long WAIT_NANOS = 400_000_000L;
    /** Covers the wait with 10 ms packets. Padding is not held. A full buffer gives up its first gap. */
    static final int CAPACITY = 64;
    /** A sender that leaves so many gaps in a row unfilled does not retransmit. Waiting resumes with its next late packet. */
    private static final int MAX_UNFILLED_GAPS = 5;

    /** Takes the RTP packets that have a payload, in order. */
    public interface Output {
        void onRtp(byte[] b, int offset, int length, long arrivalNanos);
    }

    private final Output output;
    /** The first {@link #count} wait, ordered by sequence number. The others are spare. */
    private final List<PacketBuffer> buffers = new ArrayList<>();
    private int count;
    private boolean started;
    private long nextSequence;
    private int nextTimestamp;
    private int unfilledGaps;

    public AudioReorderBuffer(Output output) {
        this.output = output;
    }

    /**
     * @param sequence unwrapped
     * @param length 0 if this sequence number carries no audio
     */
    public void add(long sequence, byte[] b, int offset, int length, long arrivalNanos) {
        int at = count;
        while (at > 0 && buffers.get(at - 1).sequence >= sequence) {
            at--;
        }
        boolean passed = started && sequence < nextSequence;
        if (passed || at < count) {
            unfilledGaps = 0;
        }
        if (passed || (at < count && buffers.get(at).sequence == sequence)) {
            return;
        }
        if (!started || sequence == nextSequence) {
            pass(sequence, b, offset, length, arrivalNanos);
        } else if (length > 0) {
            PacketBuffer copy = count < buffers.size() ? buffers.remove(count) : new PacketBuffer();
            System.arraycopy(b, offset, copy.bytes, copy.offset, length);
            copy.length = length;
            copy.sequence = sequence;
            copy.arrivalNanos = arrivalNanos;
            buffers.add(at, copy);
            count++;
        }
        release(arrivalNanos);
    }

    /** Passes on the packets that need not wait any longer. */
    public void release(long nowNanos) {
        while (count > 0) {
            if (lacksAudio()) {
                if (mayWait(nowNanos)) {
                    return;
                }
                unfilledGaps = Math.min(MAX_UNFILLED_GAPS, unfilledGaps + 1);
            }
            passFirst();
        }
    }

    /** Passes on all that waits. The next packet may have any sequence number. */
    public void flush() {
        while (count > 0) {
            passFirst();
        }
        started = false;
    }

    /** A gap between continuous timestamps is padding, which no browser retransmits. */
    private boolean lacksAudio() {
        PacketBuffer first = buffers.get(0);
        return first.sequence != nextSequence && (int) RtpHeader.timestamp(first.bytes, first.offset) != nextTimestamp;
    }

    private boolean mayWait(long nowNanos) {
        for (int i = 0; i < count; i++) {
            if (nowNanos - buffers.get(i).arrivalNanos >= WAIT_NANOS) {
                return false;
            }
        }
        return count < CAPACITY && unfilledGaps < MAX_UNFILLED_GAPS;
    }

    private void passFirst() {
        PacketBuffer first = buffers.remove(0);
        buffers.add(first);
        count--;
        pass(first.sequence, first.bytes, first.offset, first.length, first.arrivalNanos);
    }

    private void pass(long sequence, byte[] b, int offset, int length, long arrivalNanos) {
        started = true;
        nextSequence = sequence + 1;
        if (length > 0) {
            nextTimestamp = (int) RtpHeader.timestamp(b, offset) + OpusLength.samples(b,
                    RtpHeader.payloadOffset(b, offset), RtpHeader.payloadLength(b, offset, length));
            output.onRtp(b, offset, length, arrivalNanos);
        }
    }
}
