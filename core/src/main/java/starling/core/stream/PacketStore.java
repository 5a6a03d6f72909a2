package starling.core.stream;

import java.util.Arrays;
import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RtpHeader;

/**
 * The last packets of one source in their forward form, for retransmission to anybody: one store per source however many
 * receivers there are. Belongs to one event loop.
 *
 * <p>Packets, each followed by the byte of its layer, are copied into blocks of 16 KB, which are given back when their last packet is
 * older than one second; the latest two stay, so that a slow source (a still screen) is repeated, too. Memory per source: the bytes of
 * the last second and at most three blocks more, and 16 bytes for each of its packets, rounded up to a power of two (twice that while the
 * rate changes).
 *
 * <p>Of a sender that makes key frames when it likes and not when it is asked, {@linkplain #keepPictures everything since the latest} can
 * stay, too. Of any sender it stays while it is little, or the picture stands still: time in which nothing comes makes nothing older.
 */
public final class PacketStore {
    static final int MIN_CAPACITY = 64;
    /** What 16 bits of a sequence number can tell apart. */
    static final int MAX_CAPACITY = 1 << 16;

    private static final long KEEP_NANOS = 1_000_000_000L;
    /** Where receivers on thin lines go on from here: a large key frame takes them so long. */
    private static final long KEEP_HELD_NANOS = 4_000_000_000L;
    private static final int KEPT_BLOCKS = 2;
    /** So much may stay since a key frame, time without pictures not counted: unless it is told otherwise, OBS makes one every 250 pictures. */
    static final long MOST_PICTURES_NANOS = 10_000_000_000L;
    static final int MOST_PICTURES_BYTES = 8 << 20;
    /** So little stays of any sender: the first strokes on a whiteboard. */
    private static final int FEW_PICTURES_BYTES = 128 << 10;
    private static final int ENTRY_BYTES = 16;
    /** One packet in so many numbers is enough for a larger index; what jumps further forgets what was before. */
    private static final int SPARSE = 4;

    private static final int OFFSET_BITS = 14;
    private static final int LENGTH_BITS = 12;
    private static final int KEY_FRAME = 1 << OFFSET_BITS + LENGTH_BITS;
    private static final int PRESENT = KEY_FRAME << 1;

    private final StoreSpace space;
    /** Blocks by their number modulo the length, from {@link #first} to {@link #end}. */
    private StoreSpace.Block[] blocks = new StoreSpace.Block[4];
    private int first;
    private int end;
    private int packets;
    private long keepNanos = KEEP_NANOS;

    private boolean keepsPictures;
    /** The packet that begins the latest key frame, -1 if something since then is missing; the block it lies in, and when it came. */
    private long keyFrame = -1;
    private long keyFrameTimestamp;
    private int keyFrameBlock;
    private long keyFrameNanos;
    /** For how long pictures have come since then, up to the moment at which that was counted last. */
    private long movedNanos;
    private long countedNanos;
    /** When the latest packet came, if there is none any more. */
    private long latestNanos;
    /** Pictures before that stay, too, for those who are not through with them: since when, and until when. */
    private long formerNanos;
    private long formerUntilNanos = Long.MIN_VALUE;
    private boolean tooMuch;
    private long forgotten;

    /** By unwrapped sequence number modulo the length: the number, its block's number, and where and what it is there. */
    private long[] seqs = new long[MIN_CAPACITY];
    private int[] homes = new int[MIN_CAPACITY];
    private int[] places = new int[MIN_CAPACITY];

    public PacketStore(StoreSpace space) {
        this.space = space;
    }

    /** From now on a receiver may take what it gets from here. */
    public void keepLonger() {
        keepNanos = KEEP_HELD_NANOS;
    }

    /**
     * From now on what came since the latest key frame stays, so that a receiver can begin there. If it gets too much it is forgotten up to
     * the next key frame.
     */
    public void keepPictures(boolean keeps) {
        keepsPictures = keeps;
    }

    /** The number of the packet where a receiver can begin; -1: nowhere. */
    public long keyFrame() {
        return has(keyFrame) ? keyFrame : -1;
    }

    /** When that packet came. */
    public long keyFrameNanos() {
        return keyFrameNanos;
    }

    /** When the latest packet came. */
    public long latestNanos() {
        return first == end ? latestNanos : block(end - 1).latestNanos;
    }

    /** Whether there is no key frame to begin with, or half of what may stay since then. */
    public boolean isHalfFull() {
        return keyFrame() < 0 || movedNanos > MOST_PICTURES_NANOS / 2
                || bytesSince(keyFrameBlock) > MOST_PICTURES_BYTES / 2;
    }

    /** Whether there is too much since the latest key frame. */
    public boolean isTooMuch() {
        return tooMuch;
    }

    /** How often the pictures since a key frame got too much. */
    public long forgotten() {
        return forgotten;
    }

    /** Keeps a copy of a packet under its number, unless it is far behind. */
    public void put(PacketBuffer p, long nowNanos) {
        long seq = p.sequence;
        if (first == end || block(end - 1).used + p.length >= StoreSpace.BLOCK_BYTES) {
            open(nowNanos);
        }
        int slot = slot(seq);
        while (isPresent(slot) && seqs[slot] != seq) {
            if (seqs[slot] > seq) {
                return;
            }
            if (seqs.length == MAX_CAPACITY || packets * SPARSE < seqs.length) {
                break;
            }
            index(2 * seqs.length);
            slot = slot(seq);
        }
        StoreSpace.Block block = block(end - 1);
        System.arraycopy(p.bytes, p.offset, block.bytes, block.used, p.length);
        seqs[slot] = seq;
        homes[slot] = end - 1;
        places[slot] = PRESENT | (p.keyFrame ? KEY_FRAME : 0) | p.length << OFFSET_BITS | block.used;
        block.used += p.length;
        block.bytes[block.used++] = (byte) p.layer;
        block.latestNanos = nowNanos;
        block.packets++;
        packets++;
        if (p.keyFrame) {
            onKeyFrame(seq, RtpHeader.timestamp(p.bytes, p.offset), nowNanos);
        } else if (seq - keyFrame >= MAX_CAPACITY) {
            keyFrame = -1; // most of what came since is missing, but for each newcomer all numbers would be looked for
        }
    }

    /** Parameters and first slice may come in packets of their own, each of which seems to begin the key frame. */
    private void onKeyFrame(long seq, long timestamp, long nowNanos) {
        if (keyFrame >= 0 && timestamp == keyFrameTimestamp) {
            keyFrame = Math.min(keyFrame, seq);
            return;
        }
        if (seq < keyFrame) {
            return;
        }
        if (keepsPictures && keyFrame >= 0 && nowNanos >= formerUntilNanos) {
            formerNanos = keyFrameNanos;
            formerUntilNanos = nowNanos + Math.min(nowNanos - keyFrameNanos, MOST_PICTURES_NANOS) / 2;
        }
        tooMuch = false;
        keyFrame = seq;
        keyFrameTimestamp = timestamp;
        keyFrameBlock = end - 1;
        keyFrameNanos = nowNanos;
        movedNanos = 0;
        countedNanos = nowNanos;
    }

    /** A copy of the packet with that number, valid until any store of the same space is asked again; null if it is not here. */
    public PacketBuffer get(long seq) {
        if (!has(seq)) {
            return null;
        }
        int slot = slot(seq);
        int place = places[slot];
        PacketBuffer copy = space.copy();
        copy.reset();
        copy.length = place >>> OFFSET_BITS & (1 << LENGTH_BITS) - 1;
        copy.sequence = seq;
        copy.keyFrame = (place & KEY_FRAME) != 0;
        byte[] bytes = block(homes[slot]).bytes;
        int from = place & (1 << OFFSET_BITS) - 1;
        System.arraycopy(bytes, from, copy.bytes, copy.offset, copy.length);
        copy.layer = bytes[from + copy.length] & 0xFF;
        return copy;
    }

    /** Gives back what is too old. Happens by itself while packets come. */
    public void expire(long nowNanos) {
        movedNanos += Math.max(0, latestNanos() - countedNanos);
        countedNanos = nowNanos;
        if (keyFrame >= 0 && (movedNanos > MOST_PICTURES_NANOS || bytesSince(keyFrameBlock) > MOST_PICTURES_BYTES
                || !keepsPictures && movedNanos > KEEP_NANOS && bytesSince(keyFrameBlock) > FEW_PICTURES_BYTES)) {
            keyFrame = -1;
            tooMuch = keepsPictures;
            forgotten += keepsPictures ? 1 : 0;
        }
        while (end - first > KEPT_BLOCKS && nowNanos - block(first).latestNanos > keepNanos
                && !isPicture(block(first).latestNanos, nowNanos)) {
            release();
        }
        if (seqs.length > MIN_CAPACITY && packets * 2 * SPARSE < seqs.length) {
            index(seqs.length / 2);
        }
    }

    /** Whether somebody may need what came at that time to begin; the first packet of a key frame may have come later than the rest. */
    private boolean isPicture(long arrivalNanos, long nowNanos) {
        boolean former = nowNanos < formerUntilNanos && bytesSince(first) <= MOST_PICTURES_BYTES;
        long earlierNanos = keepsPictures ? KEEP_NANOS : KEEP_NANOS / 10;
        return keyFrame >= 0 && arrivalNanos >= (former ? formerNanos : keyFrameNanos) - earlierNanos;
    }

    private long bytesSince(int number) {
        return (long) (end - number) * StoreSpace.BLOCK_BYTES;
    }

    /** Gives back everything. */
    public void clear() {
        latestNanos = latestNanos();
        keyFrame = -1;
        tooMuch = false;
        while (first != end) {
            release();
        }
        index(MIN_CAPACITY);
    }

    /** Memory it has now. */
    public long heldBytes() {
        return bytesSince(first) + (long) seqs.length * ENTRY_BYTES;
    }

    private void open(long nowNanos) {
        expire(nowNanos);
        if (end - first == blocks.length) {
            StoreSpace.Block[] more = new StoreSpace.Block[2 * blocks.length];
            for (int number = first; number != end; number++) {
                more[number & more.length - 1] = block(number);
            }
            blocks = more;
        }
        blocks[end++ & blocks.length - 1] = space.take();
    }

    private void release() {
        StoreSpace.Block oldest = block(first);
        blocks[first++ & blocks.length - 1] = null;
        packets -= oldest.packets;
        space.give(oldest);
    }

    private StoreSpace.Block block(int number) {
        return blocks[number & blocks.length - 1];
    }

    private int slot(long seq) {
        return (int) seq & seqs.length - 1;
    }

    private boolean has(long seq) {
        int slot = slot(seq);
        return seqs[slot] == seq && isPresent(slot);
    }

    private boolean isPresent(int slot) {
        return places[slot] != 0 && homes[slot] - first >= 0;
    }

    private void index(int capacity) {
        long[] oldSeqs = seqs;
        int[] oldHomes = homes;
        int[] oldPlaces = places;
        seqs = new long[capacity];
        homes = new int[capacity];
        places = new int[capacity];
        for (int i = 0; i < oldSeqs.length; i++) {
            int slot = slot(oldSeqs[i]);
            if (oldPlaces[i] != 0 && oldHomes[i] - first >= 0 && (places[slot] == 0 || seqs[slot] < oldSeqs[i])) {
                seqs[slot] = oldSeqs[i];
                homes[slot] = oldHomes[i];
                places[slot] = oldPlaces[i];
            }
        }
    }
}
