package starling.core.recording;

import java.io.IOException;
import starling.core.codec.OpusLength;

/**
 * Keeps an Opus track free of gaps and overlaps. Players decode packet after packet and ignore the timestamps, so a gap (DTX, loss, mute)
 * is filled with silence, and a packet is dropped when the sender's clock has produced too many.
 */
public abstract class AudioTimeline {
    /** Opus counts samples at 48 kHz. */
    public static final int TICKS_PER_MS = 48;

    /** One CELT frame of 20 ms with the silence flag. */
    private static final byte[] SILENCE = {(byte) 0xFC, (byte) 0xFF, (byte) 0xFE};
    private static final int SILENCE_TICKS = 20 * TICKS_PER_MS;
    /** The tolerances add up to more than one silent packet; otherwise each correction would trigger the opposite one. */
    private static final int MAX_EARLY_TICKS = 12 * TICKS_PER_MS;
    private static final int MAX_LATE_TICKS = 16 * TICKS_PER_MS;

    /** The end of the last packet in the track. */
    protected abstract long endTicks();

    /** Adds a packet of that duration at {@link #endTicks}. */
    protected abstract void append(int ticks, byte[] b, int off, int len) throws IOException;

    /** A packet that is not Opus counts as lost. */
    public final void write(long timeMs, byte[] b, int off, int len) throws IOException {
        fillUntil(timeMs);
        int ticks = OpusLength.samples(b, off, len);
        if (ticks > 0 && endTicks() - timeMs * TICKS_PER_MS <= MAX_LATE_TICKS) {
            append(ticks, b, off, len);
        }
    }

    public final void fillUntil(long timeMs) throws IOException {
        while (timeMs * TICKS_PER_MS - endTicks() > MAX_EARLY_TICKS) {
            append(SILENCE_TICKS, SILENCE, 0, SILENCE.length);
        }
    }

    /** Fills until {@code timeMs}, and far enough that the track ends after the video frame at {@code videoMs}. */
    public final void fillUntil(long timeMs, long videoMs) throws IOException {
        fillUntil(Math.max(timeMs, videoMs + 1 + MAX_EARLY_TICKS / TICKS_PER_MS));
    }

    /** Rounded up. */
    public final long endMs() {
        return (endTicks() + TICKS_PER_MS - 1) / TICKS_PER_MS;
    }
}
