package starling.core.webm;

import java.io.IOException;
import starling.core.buffer.BigEndian;
import starling.core.recording.UnfinishedFile;

/**
 * Goes through the clusters of a file up to the first that is not whole. After a power failure parts may be missing anywhere in what was
 * written last, so every block has to fit; a damaged length ends the walk, and every step goes forward.
 */
final class ClusterWalk {
    private static final int PIECE = 1 << 16;
    private static final int LONGEST_BLOCK_HEAD = 1 + Integer.BYTES + HeldBlocks.BLOCK_HEAD;
    private static final int LENGTH_BITS = 0x0FFF_FFFF;
    /** 34 years. */
    private static final long MAX_MS = 1L << 40;

    private final UnfinishedFile file;
    private final long size;
    private final Cues cues = new Cues();
    private long end = FileHeader.LENGTH;
    private long lastMs;

    private final byte[] b = new byte[PIECE + LONGEST_BLOCK_HEAD];
    private long pieceAt;
    private int pieceLength;

    private ClusterWalk(UnfinishedFile file) throws IOException {
        this.file = file;
        this.size = file.size();
    }

    static ClusterWalk through(UnfinishedFile file) throws IOException {
        ClusterWalk walk = new ClusterWalk(file);
        while (walk.passCluster()) {
            // goes on
        }
        return walk;
    }

    Cues cues() {
        return cues;
    }

    /** Behind the last whole cluster. */
    long end() {
        return end;
    }

    /** The last block's time. */
    long lastMs() {
        return lastMs;
    }

    private boolean passCluster() throws IOException {
        int at = load(end, HeldBlocks.CLUSTER_HEAD);
        int length = BigEndian.i32(b, at + 4);
        long clusterEnd = end + 8 + (length & LENGTH_BITS);
        long clusterMs = BigEndian.u64(b, at + 10);
        boolean head = BigEndian.i32(b, at) == Ids.CLUSTER && length >>> 28 == 1
                && BigEndian.u16(b, at + 8) == (Ids.TIMESTAMP << 8 | 0x88);
        if (!head || clusterEnd > size || clusterMs < lastMs || clusterMs > MAX_MS) {
            return false;
        }
        long first = end + HeldBlocks.CLUSTER_HEAD;
        long last = lastBlockMs(first, clusterEnd, clusterMs);
        if (last < 0) {
            return false;
        }
        int block = HeldBlocks.blockHead(b, load(first, LONGEST_BLOCK_HEAD));
        cues.cluster(end, clusterMs, b[block] & 0x7F, b[block + 3] < 0);
        lastMs = last;
        end = clusterEnd;
        return true;
    }

    /** -1 if the blocks do not fill the cluster. */
    private long lastBlockMs(long first, long clusterEnd, long clusterMs) throws IOException {
        long last = first < clusterEnd ? clusterMs : -1;
        long at = first;
        while (at < clusterEnd && last >= 0) {
            int i = load(at, LONGEST_BLOCK_HEAD);
            int head = HeldBlocks.blockHead(b, i);
            int sizeBytes = head - i - 1;
            if (b[i] != (byte) Ids.SIMPLE_BLOCK || sizeBytes > Integer.BYTES) {
                return -1;
            }
            int length = BigEndian.i32(b, i + 1) >>> 8 * (Integer.BYTES - sizeBytes) & (1 << 7 * sizeBytes) - 1;
            at += 1 + sizeBytes + length;
            long timeMs = clusterMs + (short) BigEndian.u16(b, head + 1);
            boolean whole = length >= HeldBlocks.BLOCK_HEAD && at <= clusterEnd && isOurs(head);
            boolean mayBeBFrame = b[head] == (byte) (0x80 | TrackEntries.VIDEO) && b[head + 3] == 0;
            last = whole && (timeMs >= last || mayBeBFrame) ? Math.max(last, timeMs) : -1;
        }
        return last;
    }

    private boolean isOurs(int head) {
        int track = b[head] & 0xFF;
        return (track == (0x80 | TrackEntries.VIDEO) || track == (0x80 | TrackEntries.AUDIO))
                && (b[head + 3] & 0x7F) == 0;
    }

    /**
     * Has {@code length} bytes at hand, fewer only if the file ends. What is behind its end is of no meaning, and the lengths tell.
     *
     * @return where they begin in the array
     */
    private int load(long position, int length) throws IOException {
        if (position < pieceAt || position + length > pieceAt + pieceLength) {
            pieceAt = position;
            pieceLength = file.read(position, b, 0, PIECE);
        }
        return (int) (position - pieceAt);
    }
}
