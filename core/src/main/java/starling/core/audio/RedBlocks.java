package starling.core.audio;

import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RedReader;
import starling.core.rtp.RtpHeader;

/**
 * The redundant blocks (RFC 2198) for one packet of an audio source: the payloads just before it. They are collected once, and each receiver
 * takes as many as it needs. Not thread safe.
 */
public final class RedBlocks {
    /** Covers a burst of three lost packets. */
    public static final int MAX_DEPTH = 3;
    /** How many sequence numbers back a block may be. */
    static final int REACH = 16;
    static final int ALL = (1 << REACH) - 1;
    /** Leaves room for SRTP, TURN and IPv6 within an MTU of 1280 bytes. It also keeps each length within its 10 bits. */
    private static final int MAX_PACKET_BYTES = 1_023;
    private static final int MAX_TIMESTAMP_OFFSET = (1 << 14) - 1;

    private final LongFunction<@Nullable PacketBuffer> store;
    /** The blocks in the order of a RED packet, ending at the end of the array. */
    private final byte[] data = new byte[MAX_PACKET_BYTES];
    /** Newest first: the low 24 bits of each block's header, and where its data begins. */
    private final int[] headers = new int[MAX_DEPTH];
    private final int[] starts = new int[MAX_DEPTH];
    private long sequence = -1;
    private int generation;
    private int collectedFrom;
    private int collected;

    /** @param store returns the source's packet with a sequence number */
    public RedBlocks(LongFunction<@Nullable PacketBuffer> store) {
        this.store = store;
    }

    /**
     * Collects the blocks for a packet. If the packet came from the store, this overwrites it.
     *
     * @param allowed a set of the packets before it: bit 0 stands for the previous sequence number
     * @return those of them that are blocks; padding and lost packets leave gaps
     */
    int collect(PacketBuffer primary, int allowed) {
        if (primary.sequence == sequence && primary.generation == generation && allowed == collectedFrom) {
            return collected;
        }
        sequence = primary.sequence;
        generation = primary.generation;
        collectedFrom = allowed;
        collected = 0;
        long timestamp = RtpHeader.timestamp(primary.bytes, primary.offset);
        boolean padded = RtpHeader.paddingLength(primary.bytes, primary.offset, primary.length) > 0;
        int room = padded ? 0 : MAX_PACKET_BYTES - primary.length - RedReader.PRIMARY_HEADER_SIZE;
        int start = data.length;
        for (int back = 0, count = 0; back < REACH && count < MAX_DEPTH; back++) {
            PacketBuffer before = (allowed >> back & 1) == 0 ? null : store.apply(sequence - back - 1);
            if (before == null || before.isEmpty()) {
                continue;
            }
            int length = RtpHeader.payloadLength(before.bytes, before.offset, before.length);
            int offset = (int) (timestamp - RtpHeader.timestamp(before.bytes, before.offset));
            room -= RedReader.BLOCK_HEADER_SIZE + length;
            if (room < 0 || offset <= 0 || offset > MAX_TIMESTAMP_OFFSET) {
                break;
            }
            start -= length;
            System.arraycopy(before.bytes, RtpHeader.payloadOffset(before.bytes, before.offset), data, start, length);
            starts[count] = start;
            headers[count++] = offset << 10 | length;
            collected |= 1 << back;
        }
        return collected;
    }

    /**
     * Turns a plain packet into a RED packet with the newest blocks, in place.
     *
     * @param depth 1 up to the number of blocks collected
     * @return the new length
     */
    int wrap(byte[] b, int off, int length, int depth, int redPayloadType) {
        int payloadType = RtpHeader.payloadType(b, off);
        int at = RtpHeader.payloadOffset(b, off);
        int bytes = data.length - starts[depth - 1];
        int added = depth * RedReader.BLOCK_HEADER_SIZE + RedReader.PRIMARY_HEADER_SIZE + bytes;
        System.arraycopy(b, at, b, at + added, off + length - at);
        for (int i = depth - 1; i >= 0; i--, at += RedReader.BLOCK_HEADER_SIZE) {
            b[at] = (byte) (0x80 | payloadType);
            BigEndian.put24(b, at + 1, headers[i]);
        }
        b[at] = (byte) payloadType;
        System.arraycopy(data, starts[depth - 1], b, at + RedReader.PRIMARY_HEADER_SIZE, bytes);
        RtpHeader.setPayloadType(b, off, redPayloadType);
        return length + added;
    }
}
