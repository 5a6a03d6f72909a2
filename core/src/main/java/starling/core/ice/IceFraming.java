package starling.core.ice;

import starling.core.buffer.BigEndian;
import starling.core.stun.StunType;
import starling.core.turn.TurnFraming;

/** Datagrams in a TCP connection to a host candidate: each behind its length (RFC 6544 section 3, RFC 4571 section 2). */
public final class IceFraming {
    public static final int HEADER = 2;

    private IceFraming() {}

    /**
     * Whether a connection begins with a framed check. Where that has its type, a message to a TURN server has its length, which is never odd.
     *
     * @param available bytes that have come; false while they are fewer than four
     */
    public static boolean beginsWithCheck(byte[] b, int off, int available) {
        return available >= HEADER + 2 && BigEndian.u16(b, off + HEADER) == StunType.BINDING_REQUEST;
    }

    /** As {@link TurnFraming#length}, the header included. A frame may have nothing else. */
    public static int length(byte[] b, int off, int available, int longest) {
        if (available < HEADER) {
            return TurnFraming.MORE;
        }
        int length = HEADER + BigEndian.u16(b, off);
        if (length > longest) {
            return TurnFraming.INVALID;
        }
        return length > available ? TurnFraming.MORE : length;
    }

    /** Writes the header in front of a datagram; returns the length of both. */
    public static int frame(byte[] b, int off, int len) {
        BigEndian.put16(b, off - HEADER, len);
        return HEADER + len;
    }
}
