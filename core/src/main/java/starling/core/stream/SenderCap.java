package starling.core.stream;

import java.util.Arrays;
import java.util.List;
import starling.core.media.Codec;
import starling.core.media.SentEncodings;

/**
 * Saves a sender the simulcast encodings that nobody watches: tells it to send no more than the smaller ones need, and a browser stops the
 * larger. A wish ends the cap at once, its end begins one after a while. Belongs to one event loop.
 */
public final class SenderCap {
    static final long UNWATCHED_NANOS = 5_000_000_000L;
    /** A sender that goes on for so long needs a lower cap, or does not heed any. */
    static final long OBEYED_NANOS = 3_000_000_000L;
    private static final int ATTEMPTS = 3;
    private static final int LOWER_PERCENT = 85;
    private static final int MEASURED_PERCENT = 110;

    private final int[] sizes;
    /** None above this one is to be sent. */
    private int highest;
    /** Since when less would do; {@link Long#MAX_VALUE} = it would not. */
    private long lessSinceNanos = Long.MAX_VALUE;
    private long toldNanos;
    private int attempt;
    private int percent;

    /** @param encodings how many the sender has */
    public SenderCap(int encodings) {
        sizes = new int[encodings];
        highest = encodings - 1;
    }

    /**
     * What another node needs to go on with the same cap.
     *
     * @param sizes of the encodings' pictures, which only key frames tell
     */
    public record State(List<Integer> sizes, int highest) {}

    public State state() {
        return new State(Arrays.stream(sizes).boxed().toList(), highest);
    }

    public void resume(State state, long nowNanos) {
        Arrays.setAll(sizes, state.sizes()::get);
        highest = state.highest();
        toldNanos = nowNanos;
        percent = 100;
    }

    /** @param size as {@link starling.core.codec.FrameSizes} tells it; 0: unknown */
    public void onSize(int encoding, int size) {
        sizes[encoding] = size > 0 ? size : sizes[encoding];
    }

    /**
     * What the sender's video may take now. To be asked once a second, and at once when more is watched.
     *
     * @param watched encodings, one bit for each
     * @param measuredKbps what each takes, or took when it was sent last: an application may have made them larger than usual
     * @return kbit/s, 0 = no limit
     */
    public int kbps(Codec codec, int watched, SentEncodings sent, int[] measuredKbps, long nowNanos) {
        choose(watched == 0 ? 0 : 31 - Integer.numberOfLeadingZeros(watched), nowNanos);
        int cap = EncodingRates.capKbps(codec, sizes, highest);
        if (cap == 0) {
            return 0;
        }
        int measured = 0;
        for (int i = 0; i <= highest; i++) {
            measured += measuredKbps[i];
        }
        cap = Math.max(cap, measured * MEASURED_PERCENT / 100);
        if (sent.sent() >> highest == 1) {
            toldNanos = nowNanos;
        } else if (!sent.isSent(highest) && nowNanos - toldNanos >= OBEYED_NANOS) {
            attempt = ATTEMPTS; // it has stopped what is watched
        } else if (attempt < ATTEMPTS && nowNanos - toldNanos >= OBEYED_NANOS) {
            attempt++;
            percent = percent * LOWER_PERCENT / 100;
            toldNanos = nowNanos;
        }
        return attempt < ATTEMPTS ? cap * percent / 100 : 0;
    }

    private void choose(int wanted, long nowNanos) {
        if (wanted == highest) {
            lessSinceNanos = Long.MAX_VALUE;
            return;
        }
        if (wanted < highest) {
            lessSinceNanos = Math.min(lessSinceNanos, nowNanos);
            if (nowNanos - lessSinceNanos < UNWATCHED_NANOS) {
                return;
            }
        }
        highest = wanted;
        lessSinceNanos = Long.MAX_VALUE;
        toldNanos = nowNanos;
        attempt = 0;
        percent = 100;
    }
}
