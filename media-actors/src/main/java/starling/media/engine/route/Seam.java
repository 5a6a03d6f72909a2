package starling.media.engine.route;

import java.util.BitSet;

/**
 * Where a source has changed from one upstream to another, which may bring packets once more, and with other timestamps if it sends them in a
 * hurry. Receivers and the store must see each number once. Used by the loop's thread alone.
 */
final class Seam {
    /** The newest packet that had come by the way before. */
    private final long highest;
    /** Those before it that had not, by how far they are behind. */
    private final BitSet missing = new BitSet();

    Seam(SentPackets store, long highest) {
        this.highest = highest;
        int oldest = 0;
        for (int behind = 0; behind <= Source.NEAR_PACKETS && behind <= highest; behind++) {
            boolean kept = store.get(highest - behind) != null;
            missing.set(behind, !kept);
            oldest = kept ? behind : oldest;
        }
        missing.clear(oldest, Source.NEAR_PACKETS + 1); // what is kept no longer has come all the same
    }

    /** The number before the oldest recent packet that is still missing, or {@code newest} if there is none. */
    long completeUpTo(long newest) {
        int behind = missing.previousSetBit((int) Math.max(-1, Source.NEAR_PACKETS / 2 - (newest - highest)));
        return behind < 0 ? newest : highest - behind - 1;
    }

    /** Whether a packet of the new upstream is new to the source, too. */
    boolean takes(long sequence) {
        long behind = highest - sequence;
        if (behind < 0) {
            return true;
        }
        if (behind > Source.NEAR_PACKETS || !missing.get((int) behind)) {
            return false;
        }
        missing.clear((int) behind);
        return true;
    }
}
