package starling.core.audio;

import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RtpHeader;

/**
 * Adds redundancy to the packets of one audio source on their way to one receiver. It remembers which block each packet had: a retransmission
 * reuses the SRTP index, so it must be the same byte for byte. Not thread safe.
 */
public final class RedSender {
    /** 2.5 s of audio. */
    private static final int REMEMBERED = 128;

    private final RedundancyControl control;
    private final RedBlocks blocks;
    private final int payloadType;
    /** Sequence number and block (as a set of one) of the latest packets. */
    private final long[] sent = new long[REMEMBERED];
    /** Earlier packets stay plain and are never repeated as blocks: they may be from before the subscription. */
    private final long first;
    private boolean paused;
    /** The highest outgoing sequence number that the receiver has requested, and its number in the source. */
    private int requested;
    private long requestedInSource;

    /** @param first the source's sequence number from which on all packets pass through here; above 0 */
    public RedSender(RedundancyControl control, RedBlocks blocks, int payloadType, long first) {
        this.control = control;
        this.blocks = blocks;
        this.payloadType = payloadType;
        this.first = first;
    }

    /** While paused, new packets stay plain. Retransmissions keep their first form. */
    public void setPaused(boolean paused) {
        this.paused = paused;
    }

    /**
     * Adds redundancy to the receiver's copy of a packet, in place.
     *
     * @return the new length
     */
    public int wrap(PacketBuffer original, byte[] b, int off, int length, long nowNanos) {
        long sequence = original.sequence;
        if (sequence < first || sent[slot(sequence)] >>> RedBlocks.REACH >= sequence) {
            return length;
        }
        int distance = paused ? 0 : control.distanceFor(original, nowNanos);
        int set = distance == 0 ? 0 : blocks.collect(original, RedBlocks.ALL);
        set &= (1 << (int) Math.min(sequence - first, RedBlocks.REACH)) - 1;
        while (Integer.bitCount(set) > distance) {
            set -= Integer.highestOneBit(set);
        }
        sent[slot(sequence)] = sequence << RedBlocks.REACH | Integer.highestOneBit(set);
        if (set == 0) {
            return length;
        }
        int wrapped = blocks.wrap(b, off, length, Integer.bitCount(set), payloadType);
        control.onSent(wrapped - length, nowNanos);
        return wrapped;
    }

    /**
     * Gives a retransmission the form that its packet had the first time, and measures the bursts by it.
     *
     * @return the new length; 0 if that form is not known any more
     */
    public int wrapAgain(PacketBuffer original, byte[] b, int off, int length) {
        long sequence = original.sequence;
        if (sequence < first) {
            return length;
        }
        if (sequence > requestedInSource) {
            int outgoing = RtpHeader.sequenceNumber(b, off); // unlike the source's numbers, these skip padding
            control.onRequested((short) (outgoing - requested) != 1);
            requested = outgoing;
            requestedInSource = sequence;
        }
        long entry = sent[slot(sequence)];
        int set = (int) entry & RedBlocks.ALL;
        if (entry >>> RedBlocks.REACH != sequence || blocks.collect(original, set) != set) {
            return 0;
        }
        return set == 0 ? length : blocks.wrap(b, off, length, 1, payloadType);
    }

    private static int slot(long sequence) {
        return (int) sequence & REMEMBERED - 1;
    }
}
