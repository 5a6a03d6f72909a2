package starling.browser;

import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** Finds the RTP packet in a datagram: bare, as TURN channel data, or in a TURN indication, which Firefox uses. */
final class RtpInDatagram {
    private static final int RTP_HEADER = 12;
    private static final int RTP_SSRC = 8;
    private static final int CHANNEL_DATA_HEADER = 4;
    private static final int STUN_HEADER = 20;
    private static final int STUN_TRANSACTION = 8;
    private static final int SEND_INDICATION = 0x0016;
    private static final int DATA_INDICATION = 0x0017;
    private static final int DATA_ATTRIBUTE = 0x0013;

    private RtpInDatagram() {}

    /** Empty for what is not RTP. */
    static OptionalLong ssrc(byte[] datagram) {
        ByteBuffer bytes = ByteBuffer.wrap(datagram);
        int rtp = payload(bytes);
        // RFC 5761 4: 192-223 in the second byte is RTCP.
        if (datagram.length < rtp + RTP_HEADER || (datagram[rtp] & 0xC0) != 0x80
                || (datagram[rtp + 1] & 0xE0) == 0xC0) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Integer.toUnsignedLong(bytes.getInt(rtp + RTP_SSRC)));
    }

    /** RTP without the padding bit: browsers probe the bandwidth with packets of padding between those of a stream. */
    static boolean isMedia(byte[] datagram) {
        return ssrc(datagram).isPresent() && (datagram[payload(ByteBuffer.wrap(datagram))] & 0x20) == 0;
    }

    /** Eight bytes of the transaction id, if the datagram carries a STUN message of this type. */
    static OptionalLong transaction(byte[] datagram, int stunType) {
        ByteBuffer bytes = ByteBuffer.wrap(datagram);
        int start = payload(bytes);
        return start + STUN_HEADER <= datagram.length && bytes.getChar(start) == stunType
                ? OptionalLong.of(bytes.getLong(start + STUN_TRANSACTION))
                : OptionalLong.empty();
    }

    private static int payload(ByteBuffer datagram) {
        int type = datagram.limit() < 2 ? 0 : datagram.getChar(0);
        if (type == SEND_INDICATION || type == DATA_INDICATION) {
            int at = STUN_HEADER;
            while (at + 4 <= datagram.limit() && datagram.getChar(at) != DATA_ATTRIBUTE) {
                at += 4 + ((datagram.getChar(at + 2) + 3) & ~3);
            }
            return at + 4;
        }
        // RFC 8656 12.4: channel data begins with 0x4000-0x4FFF.
        return (type & 0xF000) == 0x4000 ? CHANNEL_DATA_HEADER : 0;
    }
}
