package starling.api.websocket;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import starling.core.buffer.SharedEncoding;

/** Writes the frames of the server's side (RFC 6455 section 5.2): not fragmented, not masked. */
final class Frames {
    static final int BINARY = 0x2;
    static final int PING = 0x9;
    static final int MAX_HEADER_BYTES = 10;

    private static final int FIN = 0x80;
    private static final int MAX_REASON_BYTES = 123;
    private static final SharedEncoding<byte[]> SHARED = new SharedEncoding<>();

    private Frames() {}

    /** May be shared with others who are sent the same text: must not be changed. */
    static byte[] text(String message) {
        return SHARED.of(message, text -> frame(0x1, text.getBytes(StandardCharsets.UTF_8)));
    }

    static byte[] pong(byte[] payload) {
        return frame(0xA, payload);
    }

    /** A Close frame; a reason over 123 bytes is cut between two characters. */
    static byte[] close(int code, String reason) {
        byte[] utf8 = reason.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(utf8.length, MAX_REASON_BYTES);
        while (length < utf8.length && length > 0 && (utf8[length] & 0xC0) == 0x80) {
            length--;
        }
        byte[] payload = new byte[2 + length];
        payload[0] = (byte) (code >> 8);
        payload[1] = (byte) code;
        System.arraycopy(utf8, 0, payload, 2, length);
        return frame(0x8, payload);
    }

    /** The answer to a client's Close frame: its code, or none if it had none. */
    static byte[] echo(int code) {
        return code == CloseCode.NONE ? frame(0x8, new byte[0]) : close(code, "");
    }

    private static byte[] frame(int opcode, byte[] payload) {
        int length = payload.length;
        int headerSize = length < 126 ? 2 : length < 65_536 ? 4 : MAX_HEADER_BYTES;
        return header(ByteBuffer.allocate(headerSize + length), opcode, length).put(payload).array();
    }

    /** Begins a frame with so many bytes of payload. */
    static ByteBuffer header(ByteBuffer out, int opcode, int length) {
        out.put((byte) (FIN | opcode));
        if (length < 126) {
            return out.put((byte) length);
        }
        return length < 65_536 ? out.put((byte) 126).putShort((short) length) : out.put((byte) 127).putLong(length);
    }
}
