package starling.core.audio;

import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RedReader;
import starling.core.rtp.RtpHeader;

/**
 * The redundant blocks (RFC 2198) for one packet of an audio source: the payloads just before it. They are collected once, and each receiver
 * takes one of them. Not thread safe.
 */
public final class RedBlocks {
    /** Covers a burst of three lost packets. */
    static final int MAX_DISTANCE = 3;
    /** How many sequence numbers back a block may be. */
    static final int REACH = 16;
    static final int ALL = (1 << REACH) - 1;
    /** Leaves room for SRTP, TURN and IPv6 within an MTU of 1280 bytes. It also keeps each length within its 10 bits. */
    private static final int MAX_PACKET_BYTES = 1_023;
    private static final int MAX_TIMESTAMP_OFFSET = (1 << 14) - 1;
    private static final int HEADER_BYTES = RedReader.BLOCK_HEADER_SIZE + RedReader.PRIMARY_HEADER_SIZE;

    private final LongFunction<@Nullable PacketBuffer> store;
    /** Newest first. */
    private final byte[][] data = new byte[MAX_DISTANCE][MAX_PACKET_BYTES];
    /** The low 24 bits of each block's header: timestamp offset and length. */
    private final int[] headers = new int[MAX_DISTANCE];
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
        int room = padded ? 0 : MAX_PACKET_BYTES - primary.length - HEADER_BYTES;
        for (int back = 0, count = 0; back < REACH && count < MAX_DISTANCE; back++) {
            PacketBuffer before = (allowed >> back & 1) == 0 ? null : store.apply(sequence - back - 1);
            if (before == null || before.isEmpty()) {
                continue;
            }
            int length = RtpHeader.payloadLength(before.bytes, before.offset, before.length);
            int offset = (int) (timestamp - RtpHeader.timestamp(before.bytes, before.offset));
            if (length > room || offset <= 0 || offset > MAX_TIMESTAMP_OFFSET) {
                break;
            }
            System.arraycopy(before.bytes, RtpHeader.payloadOffset(before.bytes, before.offset), data[count], 0,
                    length);
            headers[count++] = offset << 10 | length;
            collected |= 1 << back;
        }
        return collected;
    }

    /**
     * Turns a plain packet into a RED packet with one block, in place.
     *
     * @param distance 1 for the newest block, up to the number of blocks collected
     * @return the new length
     */
    int wrap(byte[] b, int off, int length, int distance, int redPayloadType) {
        int payloadType = RtpHeader.payloadType(b, off);
        int at = RtpHeader.payloadOffset(b, off);
        int bytes = headers[distance - 1] & 0x3FF;
        int added = HEADER_BYTES + bytes;
        System.arraycopy(b, at, b, at + added, off + length - at);
        b[at] = (byte) (0x80 | payloadType);
        BigEndian.put24(b, at + 1, headers[distance - 1]);
        b[at + RedReader.BLOCK_HEADER_SIZE] = (byte) payloadType;
        System.arraycopy(data[distance - 1], 0, b, at + HEADER_BYTES, bytes);
        RtpHeader.setPayloadType(b, off, redPayloadType);
        return length + added;
    }
}
