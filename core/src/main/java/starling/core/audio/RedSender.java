package starling.core.audio;

import starling.core.buffer.PacketBuffer;

/**
 * Adds redundancy to the packets of one audio source on their way to one receiver. It remembers how many blocks each packet had: a retransmission
 * reuses the SRTP index, so it must be the same byte for byte. Not thread safe.
 */
public final class RedSender {
    /** 2.5 s of audio. */
    private static final int REMEMBERED = 128;
    private static final int DEPTH_BITS = 2;

    private final RedundancyControl control;
    private final RedBlocks blocks;
    private final int payloadType;
    /** Sequence number and depth of the latest packets. */
    private final long[] sent = new long[REMEMBERED];
    /** Earlier packets stay plain and are never repeated as blocks: they may be from before the subscription. */
    private final long first;

    /** @param first the source's sequence number from which on all packets pass through here; above 0 */
    public RedSender(RedundancyControl control, RedBlocks blocks, int payloadType, long first) {
        this.control = control;
        this.blocks = blocks;
        this.payloadType = payloadType;
        this.first = first;
    }

    /**
     * Adds redundancy to the receiver's copy of a packet, in place.
     *
     * @return the new length
     */
    public int wrap(PacketBuffer original, byte[] b, int off, int length, long nowNanos) {
        long sequence = original.sequence;
        if (sequence < first || sent[slot(sequence)] >> DEPTH_BITS >= sequence) {
            return length;
        }
        int depth = (int) Math.min(control.depthFor(original, nowNanos), sequence - first);
        depth = depth == 0 ? 0 : Math.min(depth, blocks.collect(original));
        sent[slot(sequence)] = sequence << DEPTH_BITS | depth;
        if (depth == 0) {
            return length;
        }
        int wrapped = blocks.wrap(b, off, length, depth, payloadType);
        control.onSent(wrapped - length, nowNanos);
        return wrapped;
    }

    /**
     * Gives a retransmission the form that its packet had the first time.
     *
     * @return the new length; 0 if that form is not known any more
     */
    public int wrapAgain(PacketBuffer original, byte[] b, int off, int length) {
        long sequence = original.sequence;
        if (sequence < first) {
            return length;
        }
        long entry = sent[slot(sequence)];
        int depth = (int) entry & (1 << DEPTH_BITS) - 1;
        if (entry >> DEPTH_BITS != sequence || depth > 0 && blocks.collect(original) < depth) {
            return 0;
        }
        return depth == 0 ? length : blocks.wrap(b, off, length, depth, payloadType);
    }

    private static int slot(long sequence) {
        return (int) sequence & REMEMBERED - 1;
    }
}
