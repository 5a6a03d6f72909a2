package starling.core.layer;

/**
 * The latest changes of a receiver's selection. A late packet is treated like the rest of its frame, and a retransmission has the same
 * bytes as the first transmission: SRTP must never protect two different packets under one index.
 */
final class SelectionHistory {
    static final int FORGOTTEN = -1;
    /** With VP8 each dropped frame is a change: more than five seconds at 30 frames a second. */
    private static final int CAPACITY = 128;

    /** Of each change: the highest sequence number before it, the first packet that arrived of its frame, and that frame's timestamp. */
    private final long[] before = new long[CAPACITY];
    private final long[] first = new long[CAPACITY];
    private final int[] timestamps = new int[CAPACITY];
    private final int[] selections = new int[CAPACITY];
    private long count;

    void clear() {
        count = 0;
    }

    void add(long highestBefore, long sequence, int timestamp, int selection) {
        int i = (int) (count++ % CAPACITY);
        before[i] = highestBefore;
        first[i] = sequence;
        timestamps[i] = timestamp;
        selections[i] = selection;
    }

    /** The selection for a packet: {@code initial} before the first change, or {@link #FORGOTTEN}. */
    int find(long sequence, int timestamp, int initial) {
        for (long n = count - 1; n >= Math.max(0, count - CAPACITY); n--) {
            int i = (int) (n % CAPACITY);
            if (sequence >= first[i] || sequence > before[i] && timestamp == timestamps[i]) {
                return selections[i];
            }
        }
        return count > CAPACITY ? FORGOTTEN : initial;
    }
}
