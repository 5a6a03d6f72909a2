package starling.core.webm;

import java.util.Arrays;
import starling.core.buffer.BigEndian;

/**
 * Frames that no cluster has taken yet, as SimpleBlocks in the order of their time, behind room for a cluster's head. One array, used again
 * and again, which grows to what the stream needs.
 */
final class HeldBlocks {
    /** Cluster and its length in 4 bytes, Timestamp in 8. */
    static final int CLUSTER_HEAD = 18;
    static final int KEY_FRAME = 0x80;
    /** Track, time and flags before the frame. */
    static final int BLOCK_HEAD = 4;

    /** One frame may be larger. */
    static final int MAX_CLUSTER_BYTES = 1 << 20;
    private static final int LARGE = 1 << 20;
    private static final int MAX_CLUSTER_MS = 2_000;

    private static final int LEAST_BYTES = 1 << 14;
    private static final int LEAST_BLOCKS = 128;
    /** In {@link #begins} and {@link #times}. */
    private static final int PLACE_BYTES = 12;

    private byte[] b = new byte[LEAST_BYTES];
    private int end = CLUSTER_HEAD;
    private int[] begins = new int[LEAST_BLOCKS];
    private long[] times = new long[LEAST_BLOCKS];
    private int count;

    int count() {
        return count;
    }

    /** Of the first blocks. */
    int bytes(int blocks) {
        return begin(blocks) - CLUSTER_HEAD;
    }

    long timeMs(int block) {
        return times[block];
    }

    byte[] array() {
        return b;
    }

    /**
     * Behind those of the same time.
     *
     * @param offsetMs added to the block's timestamp: negative for a B-frame, otherwise 0
     */
    void insert(int track, long timeMs, int offsetMs, boolean keyFrame, byte[] frame, int off, int len) {
        int sizeBytes = VarInt.length(BLOCK_HEAD + len);
        int length = 1 + sizeBytes + BLOCK_HEAD + len;
        int at = makeRoom(timeMs, length);
        b[at] = (byte) Ids.SIMPLE_BLOCK;
        long size = VarInt.of(BLOCK_HEAD + len, sizeBytes);
        for (int i = sizeBytes; i > 0; i--) {
            b[at + i] = (byte) size;
            size >>= 8;
        }
        int head = at + 1 + sizeBytes;
        b[head] = (byte) (0x80 | track);
        BigEndian.put16(b, head + 1, offsetMs);
        b[head + 3] = (byte) (keyFrame ? KEY_FRAME : 0);
        System.arraycopy(frame, off, b, head + BLOCK_HEAD, len);
    }

    /** The track's last block, or -1 if none is held. */
    int last(int track) {
        int block = count - 1;
        while (block >= 0 && track(block) != track) {
            block--;
        }
        return block;
    }

    /** Gives a block that is not a B-frame another time, and its place in the order. */
    void move(int block, long timeMs) {
        int track = track(block);
        boolean keyFrame = isKeyFrame(block);
        byte[] frame = Arrays.copyOfRange(b, head(block) + BLOCK_HEAD, begin(block + 1));
        remove(block, 1);
        insert(track, timeMs, 0, keyFrame, frame, 0, frame.length);
    }

    /** How many blocks, {@code limit} at most, make the next cluster. */
    int clusterBlocks(int limit) {
        int blocks = 1;
        while (blocks < limit && !beginsCluster(blocks)) {
            blocks++;
        }
        return blocks;
    }

    /** Writes the head of a cluster of that many blocks; it then begins where the array does. @return its length */
    int toCluster(int blocks) {
        int length = begin(blocks);
        BigEndian.put32(b, 0, Ids.CLUSTER);
        BigEndian.put32(b, 4, VarInt.of(length - 8, 4));
        b[8] = (byte) Ids.TIMESTAMP;
        b[9] = (byte) 0x88;
        BigEndian.put64(b, 10, times[0]);
        for (int i = 0; i < blocks; i++) {
            int at = head(i) + 1;
            BigEndian.put16(b, at, (short) BigEndian.u16(b, at) + (int) (times[i] - times[0]));
        }
        return length;
    }

    int track(int block) {
        return b[head(block)] & 0x7F;
    }

    boolean isKeyFrame(int block) {
        return b[head(block) + 3] < 0;
    }

    void remove(int blocks) {
        remove(0, blocks);
    }

    private void remove(int first, int blocks) {
        int from = begin(first);
        int removed = begin(first + blocks) - from;
        System.arraycopy(b, from + removed, b, from, end - from - removed);
        end -= removed;
        count -= blocks;
        for (int i = first; i < count; i++) {
            begins[i] = begins[i + blocks] - removed;
            times[i] = times[i + blocks];
        }
        if (b.length > LARGE && b.length / 8 > end) {
            b = Arrays.copyOf(b, b.length / 4); // one large frame must not cost memory for a day
        }
    }

    /** Memory that it takes. */
    int heldBytes() {
        return b.length + times.length * PLACE_BYTES;
    }

    /** Takes no more memory than there is something for. */
    void trim() {
        b = Arrays.copyOf(b, Math.max(LEAST_BYTES, end));
        begins = Arrays.copyOf(begins, Math.max(LEAST_BLOCKS, count));
        times = Arrays.copyOf(times, begins.length);
    }

    private boolean beginsCluster(int block) {
        return track(block) == TrackEntries.VIDEO && isKeyFrame(block) || times[block] - times[0] >= MAX_CLUSTER_MS
                || begin(block + 1) > MAX_CLUSTER_BYTES;
    }

    private int begin(int block) {
        return block == count ? end : begins[block];
    }

    private int head(int block) {
        return blockHead(b, begins[block]);
    }

    /** Where the track of the block at {@code at} stands, behind id and length. */
    static int blockHead(byte[] b, int at) {
        return at + 1 + VarInt.length(b[at + 1]);
    }

    /** @return where the new block begins */
    private int makeRoom(long timeMs, int length) {
        int block = count;
        while (block > 0 && times[block - 1] > timeMs) {
            block--;
        }
        int at = begin(block);
        if (end + length > b.length) {
            b = Arrays.copyOf(b, Math.max(2 * b.length, end + length));
        }
        if (count == times.length) {
            times = Arrays.copyOf(times, 2 * count);
            begins = Arrays.copyOf(begins, 2 * count);
        }
        System.arraycopy(b, at, b, at + length, end - at);
        for (int i = count; i > block; i--) {
            times[i] = times[i - 1];
            begins[i] = begins[i - 1] + length;
        }
        times[block] = timeMs;
        begins[block] = at;
        end += length;
        count++;
        return at;
    }
}
