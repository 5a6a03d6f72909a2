package starling.core.rtp;

import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;

/**
 * Reads a packet with redundant audio (RFC 2198) and turns its blocks into plain packets. Reusable, not thread safe.
 *
 * <pre>
 * |1| payload type |  timestamp offset (14)  |  length (10)  |    for each redundant block, oldest first
 * |0| payload type |                                              for the primary block
 * the blocks' data, in the same order
 * </pre>
 */
public final class RedReader {
    public static final int BLOCK_HEADER_SIZE = 4;
    public static final int PRIMARY_HEADER_SIZE = 1;
    /** libwebrtc sends one by default and nine at most. */
    private static final int MAX_BLOCKS = 16;

    /** Where the data of each block begins; the primary block is the last. */
    private final int[] starts = new int[MAX_BLOCKS + 1];
    private int headers;
    private int blocks;
    private int end;

    /**
     * Parses a valid RTP packet.
     *
     * @return false if it is malformed, or has a block of another payload type
     */
    public boolean read(PacketBuffer packet, int payloadType) {
        byte[] b = packet.bytes;
        headers = RtpHeader.payloadOffset(b, packet.offset);
        end = headers + RtpHeader.payloadLength(b, packet.offset, packet.length);
        int at = headers;
        for (blocks = 0; at < end && b[at] < 0; blocks++, at += BLOCK_HEADER_SIZE) {
            if (blocks == MAX_BLOCKS || (b[at] & 0x7F) != payloadType) {
                return false;
            }
        }
        if (at >= end || b[at] != payloadType) {
            return false;
        }
        starts[0] = at + PRIMARY_HEADER_SIZE;
        for (int i = 0; i < blocks; i++) {
            starts[i + 1] = starts[i] + (BigEndian.u16(b, headers + BLOCK_HEADER_SIZE * i + 2) & 0x3FF);
        }
        return starts[blocks] <= end;
    }

    /** The number of redundant blocks. */
    public int blocks() {
        return blocks;
    }

    /** @param back 1 for the newest redundant block, up to {@link #blocks} */
    public int length(int back) {
        return starts[blocks - back + 1] - starts[blocks - back];
    }

    /** @param back as for {@link #length}, or 0 for the primary block */
    public int hash(PacketBuffer carrier, int back) {
        int hash = 1;
        for (int at = starts[blocks - back], to = back == 0 ? end : at + length(back); at < to; at++) {
            hash = 31 * hash + carrier.bytes[at];
        }
        return hash;
    }

    /** The RTP timestamp of a redundant block. */
    public int timestamp(PacketBuffer carrier, int back) {
        int offset = BigEndian.u16(carrier.bytes, headers + BLOCK_HEADER_SIZE * (blocks - back) + 1) >> 2;
        return (int) RtpHeader.timestamp(carrier.bytes, carrier.offset) - offset;
    }

    /**
     * Writes the packet that a redundant block repeats, with the carrier's sequence number.
     *
     * @param extensionBits the header extensions to copy from the carrier
     */
    public void recover(PacketBuffer carrier, int back, int extensionBits, PacketBuffer out) {
        byte[] b = carrier.bytes;
        int block = blocks - back;
        int headerLength = headers - carrier.offset;
        int length = length(back);
        out.reset();
        System.arraycopy(b, carrier.offset, out.bytes, out.offset, headerLength);
        System.arraycopy(b, starts[block], out.bytes, out.offset + headerLength, length);
        out.length = headerLength + length;
        out.arrivalNanos = carrier.arrivalNanos;
        RtpHeader.clearPaddingBit(out.bytes, out.offset);
        RtpHeader.setMarker(out.bytes, out.offset, false);
        RtpHeader.setPayloadType(out.bytes, out.offset, b[headers] & 0x7F);
        RtpHeader.setTimestamp(out.bytes, out.offset, timestamp(carrier, back));
        RtpExtensions.retain(out, extensionBits);
    }

    /** Turns the packet into its primary block, in place. No block can be recovered afterwards. */
    public void unwrap(PacketBuffer packet) {
        int payloadType = packet.bytes[starts[0] - PRIMARY_HEADER_SIZE];
        int removed = starts[blocks] - headers;
        System.arraycopy(packet.bytes, packet.offset, packet.bytes, packet.offset + removed, headers - packet.offset);
        packet.offset += removed;
        packet.length -= removed;
        RtpHeader.setPayloadType(packet.bytes, packet.offset, payloadType);
    }
}
