package starling.media.actor.connection;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import starling.core.buffer.SharedEncoding;
import starling.core.signaling.SignalingSession;

/**
 * Text as it travels by data channel: one finished zlib stream for each message (RFC 1950). What goes to many clients is compressed
 * once. Thread safe.
 */
final class DataChannelText {
    private static final SharedEncoding<byte[]> SHARED = new SharedEncoding<>();
    /** Each holds a quarter of a megabyte outside the heap; actors run on few threads. */
    private static final ThreadLocal<Deflater> DEFLATER = ThreadLocal.withInitial(Deflater::new);
    private static final ThreadLocal<Inflater> INFLATER = ThreadLocal.withInitial(Inflater::new);
    /** RFC 1950 section 2.2: the method, in the lower half of the first byte. No JSON begins like that. */
    private static final int DEFLATE_METHOD = 8;

    private DataChannelText() {}

    /** May be shared with others who are sent the same text: must not be changed. */
    static byte[] write(String text) {
        return SHARED.of(text, DataChannelText::compress);
    }

    private static byte[] compress(String text) {
        Deflater deflater = DEFLATER.get();
        deflater.reset();
        deflater.setInput(text.getBytes(StandardCharsets.UTF_8));
        deflater.finish();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] part = new byte[1024];
        while (!deflater.finished()) {
            out.write(part, 0, deflater.deflate(part));
        }
        return out.toByteArray();
    }

    /** What a client has sent, compressed or plain; empty if it is neither, torn, or too large for a message of signaling. */
    static Optional<String> read(byte[] message) {
        boolean plain = message.length == 0 || (message[0] & 0x0F) != DEFLATE_METHOD;
        return plain
                ? Optional.of(new String(message, StandardCharsets.UTF_8))
                : inflate(message).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    private static Optional<byte[]> inflate(byte[] message) {
        Inflater inflater = INFLATER.get();
        inflater.reset();
        inflater.setInput(message);
        byte[] text = new byte[Math.min(SignalingSession.MAX_FRAME_BYTES, Math.max(1024, 4 * message.length))];
        int length = 0;
        try {
            while (true) {
                int more = inflater.inflate(text, length, text.length - length);
                length += more;
                if (inflater.finished()) {
                    return inflater.getRemaining() == 0 ? Optional.of(Arrays.copyOf(text, length)) : Optional.empty();
                }
                if (length < text.length && more == 0 || length == SignalingSession.MAX_FRAME_BYTES) {
                    return Optional.empty();
                }
                if (length == text.length) {
                    text = Arrays.copyOf(text, Math.min(SignalingSession.MAX_FRAME_BYTES, 2 * length));
                }
            }
        } catch (DataFormatException e) {
            return Optional.empty();
        }
    }
}
