package starling.core.messaging;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;

/**
 * The node's answer to a client's message, on a label that asks for it ({@code docs/signaling.md}, "Receipts"). It looks like a message from the client's own
 * connection, which no other client can forge. It names the message by a checksum, because a counter would be wrong after a takeover.
 */
@NullMarked
public enum Receipt {
    /** The label has receipts. It is about no message. */
    READY, ACCEPTED,
    /** The label's direction or the client's permissions forbid it. */
    FORBIDDEN,
    /** It is malformed, or exceeds a limit. */
    REFUSED;

    /** The data channel protocol that asks for receipts. */
    public static final String PROTOCOL = "starling-receipts";
    /** What a client that obeys the pauses may have sent without a receipt. */
    public static final int WINDOW_BYTES = 1 << 20;
    public static final int WINDOW_MESSAGES = 256;
    private static final int MAX_PAUSE_MILLIS = 0xFFFF;

    /**
     * @param message as the client has sent it
     * @param pauseNanos how long the client has to wait before its next message
     */
    public byte[] write(ConnectionId client, byte[] message, long pauseNanos) {
        CRC32 checksum = new CRC32();
        checksum.update(message);
        byte[] id = client.value().getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(id.length + 7).put(id).put((byte) wireValue()).putInt((int) checksum.getValue())
                .putShort((short) Math.min(MAX_PAUSE_MILLIS, TimeUnit.NANOSECONDS.toMillis(pauseNanos))).array();
    }

    private int wireValue() {
        return switch (this) {
            case READY -> 0;
            case ACCEPTED -> 1;
            case FORBIDDEN -> 2;
            case REFUSED -> 3;
        };
    }
}
