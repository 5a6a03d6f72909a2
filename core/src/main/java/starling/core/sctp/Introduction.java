package starling.core.sctp;

import starling.core.buffer.BigEndian;

/**
 * What a side says of itself in INIT and INIT ACK (RFC 9260 sections 3.3.2 and 3.3.3), as far as it matters here.
 *
 * @param tag has to be in every packet to that side
 * @param window bytes it takes before it has acknowledged them
 * @param forwardTsn whether it understands that messages are given up (RFC 3758)
 */
record Introduction(int tag, long window, int outgoingStreams, int incomingStreams, int initialTsn,
        boolean forwardTsn) {
    static final int FIXED_BYTES = 16;
    private static final int STATE_COOKIE = 7;
    private static final int SUPPORTED_EXTENSIONS = 0x8008;
    private static final int FORWARD_TSN_SUPPORTED = 0xC000;
    private static final int MAX_STREAMS = 65535;

    /** Null if it is none. */
    static Introduction read(byte[] b, int at, int length) {
        if (length < FIXED_BYTES || BigEndian.i32(b, at) == 0) {
            return null;
        }
        int parameters = at + FIXED_BYTES;
        return read(b, at, findParameter(b, parameters, at + length, FORWARD_TSN_SUPPORTED) >= 0);
    }

    static Introduction read(byte[] b, int at, boolean forwardTsn) {
        return new Introduction(BigEndian.i32(b, at), BigEndian.u32(b, at + 4), BigEndian.u16(b, at + 8),
                BigEndian.u16(b, at + 10), BigEndian.i32(b, at + 12), forwardTsn);
    }

    /** The fixed part. */
    void write(byte[] b, int at) {
        BigEndian.put32(b, at, tag);
        BigEndian.put32(b, at + 4, window);
        BigEndian.put16(b, at + 8, outgoingStreams);
        BigEndian.put16(b, at + 10, incomingStreams);
        BigEndian.put32(b, at + 12, initialTsn);
    }

    static Introduction of(SctpState.Peer peer) {
        return new Introduction(peer.tag(), peer.window(), peer.outgoingStreams(), peer.incomingStreams(),
                peer.initialTsn(), peer.forwardTsn());
    }

    SctpState.Peer state() {
        return new SctpState.Peer(tag, window, outgoingStreams, incomingStreams, initialTsn, forwardTsn);
    }

    static Introduction own(int tag, int initialTsn) {
        return new Introduction(tag, IncomingData.WINDOW_BYTES, MAX_STREAMS, MAX_STREAMS, initialTsn, true);
    }

    /** Begins INIT, or INIT ACK with a cookie, and writes all but the cookie. @return where that goes */
    int write(PacketWriter writer, int type, int cookieLength) {
        int cookieBytes = cookieLength == 0 ? 0 : PacketReader.CHUNK_HEADER_BYTES + cookieLength;
        int at = writer.chunk(type, 0, FIXED_BYTES + 8 + 4 + cookieBytes);
        byte[] b = writer.bytes();
        write(b, at);
        at = parameter(b, at + FIXED_BYTES, SUPPORTED_EXTENSIONS, 2);
        b[at] = (byte) ChunkType.RE_CONFIG;
        b[at + 1] = (byte) ChunkType.FORWARD_TSN;
        b[at + 2] = 0;
        b[at + 3] = 0;
        at = parameter(b, at + 4, FORWARD_TSN_SUPPORTED, 0);
        return cookieLength == 0 ? at : parameter(b, at, STATE_COOKIE, cookieLength);
    }

    private static int parameter(byte[] b, int at, int type, int length) {
        BigEndian.put16(b, at, type);
        BigEndian.put16(b, at + 2, length + PacketReader.CHUNK_HEADER_BYTES);
        return at + PacketReader.CHUNK_HEADER_BYTES;
    }

    /** The cookie in an INIT ACK; null if there is none. */
    static byte[] cookie(byte[] b, int at, int length) {
        int found = findParameter(b, at + FIXED_BYTES, at + length, STATE_COOKIE);
        if (found < 0) {
            return null;
        }
        byte[] cookie = new byte[BigEndian.u16(b, found + 2) - PacketReader.CHUNK_HEADER_BYTES];
        System.arraycopy(b, found + PacketReader.CHUNK_HEADER_BYTES, cookie, 0, cookie.length);
        return cookie;
    }

    /** Where a parameter begins, whole; -1: nowhere. */
    private static int findParameter(byte[] b, int from, int end, int type) {
        int at = from;
        while (end - at >= PacketReader.CHUNK_HEADER_BYTES) {
            int length = BigEndian.u16(b, at + 2);
            if (length < PacketReader.CHUNK_HEADER_BYTES || length > end - at) {
                return -1;
            }
            if (BigEndian.u16(b, at) == type) {
                return at;
            }
            at += length + 3 & ~3;
        }
        return -1;
    }
}
