package starling.api.websocket;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import starling.core.buffer.BigEndian;

/**
 * Reads the frames a WebSocket client sends (RFC 6455 section 5) from pieces of the byte stream. Holds at most one message
 * of the given size; what is longer, or binary, is announced once and its bytes are skipped. Not thread safe; no clock.
 */
final class FrameDecoder {

    /** What the stream said, in order. */
    interface Events {
        void text(String message);

        /** A binary message began. */
        void binary();

        /** After {@link FrameDecoder#keepBinary}, in place of that: a whole binary message. The array is valid during the call. */
        default void binary(byte[] message, int length) {}

        /** A text message is longer than the limit, or says that it will be; nothing of it is kept. */
        void oversized();

        void ping(byte[] payload);

        void pong();

        /** The client's Close frame; code 1005 if it carried none. Nothing follows. */
        void close(int code, String reason);

        /** The stream breaks RFC 6455; to be closed with this code. Nothing follows. */
        void violation(int code, String reason);
    }

    private static final int CONTINUATION = 0x0;
    private static final int TEXT = 0x1;
    private static final int BINARY = 0x2;
    private static final int CLOSE = 0x8;
    private static final int PING = 0x9;
    private static final int PONG = 0xA;

    private static final int MAX_CONTROL_PAYLOAD = 125;
    private static final int KEPT_BUFFER = 128;
    /** Any audio frame fits, so none allocates. */
    private static final int KEPT_BINARY_BUFFER = 2_560;
    private static final byte[] EMPTY = {};

    private int maxMessageBytes;
    private final byte[] header = new byte[14];
    /** Made for the first control frame: many clients send none but the last. */
    private byte[] control = EMPTY;
    private int headerLength;
    private boolean inPayload;
    private boolean ended;

    private boolean fin;
    private int opcode;
    private long payloadLength;
    private long payloadRead;
    private final byte[] mask = new byte[4];

    private byte[] message = EMPTY;
    private int messageLength;
    private boolean inMessage;
    private boolean skipping;
    private boolean binary;
    private boolean keepsBinary;

    FrameDecoder(int maxMessageBytes) {
        this.maxMessageBytes = maxMessageBytes;
    }

    /** Messages may be so long from now on. */
    void limit(int bytes) {
        maxMessageBytes = bytes;
    }

    /** Binary messages are delivered from now on. */
    void keepBinary() {
        keepsBinary = true;
    }

    /** What is kept of the message that is coming. */
    int heldBytes() {
        return message.length;
    }

    /** Reads until one event was told ({@code true}: there may be more in the input) or the input is used up. */
    boolean decode(ByteBuffer in, Events events) {
        while (!ended) {
            if (!inPayload) {
                int needed = headerSize();
                while (headerLength < needed) {
                    if (!in.hasRemaining()) {
                        return false;
                    }
                    header[headerLength++] = in.get();
                    needed = headerSize();
                }
                if (!startFrame(events)) {
                    return true;
                }
            }
            boolean skippingBefore = skipping;
            readPayload(in);
            if (opcode < CLOSE && skipping && !skippingBefore) {
                events.oversized();
                return true;
            }
            if (payloadRead < payloadLength) {
                return false;
            }
            inPayload = false;
            headerLength = 0;
            if (endFrame(events)) {
                return true;
            }
        }
        in.position(in.limit());
        return false;
    }

    /** Size of the frame header as far as it can be told from what is there. */
    private int headerSize() {
        if (headerLength < 2) {
            return 2;
        }
        int length = header[1] & 0x7F;
        int extended = length == 127 ? 8 : length == 126 ? 2 : 0;
        return 2 + extended + ((header[1] & 0x80) != 0 ? 4 : 0);
    }

    /** Returns false if an event was told instead: a violation, or that a binary message began. */
    private boolean startFrame(Events events) {
        fin = (header[0] & 0x80) != 0;
        opcode = header[0] & 0x0F;
        payloadRead = 0;
        String wrong = wrongHeader();
        if (wrong != null) {
            return violation(events, CloseCode.PROTOCOL_ERROR, wrong);
        }
        System.arraycopy(header, headerLength - 4, mask, 0, 4);
        inPayload = true;
        if (opcode == TEXT || opcode == BINARY) {
            inMessage = true;
            messageLength = 0;
            binary = opcode == BINARY;
            skipping = binary && !keepsBinary;
            if (skipping) {
                events.binary();
                return false;
            }
        }
        return true;
    }

    private String wrongHeader() {
        if ((header[0] & 0x70) != 0) {
            return "reserved bit set";
        }
        if ((header[1] & 0x80) == 0) {
            return "frame not masked";
        }
        int length = header[1] & 0x7F;
        payloadLength = length;
        if (length >= 126) {
            payloadLength = 0;
            for (int i = 2; i < headerLength - 4; i++) {
                payloadLength = payloadLength << 8 | header[i] & 0xFF;
            }
            if (payloadLength < (length == 126 ? 126 : 65_536)) {
                return "payload length not in its shortest form";
            }
        }
        return switch (opcode) {
            case CONTINUATION -> inMessage ? null : "continuation without a message";
            case TEXT, BINARY -> inMessage ? "message inside a message" : null;
            case CLOSE, PING,
                    PONG ->
                !fin || payloadLength > MAX_CONTROL_PAYLOAD
                        ? "control frame fragmented or too long"
                        : null;
            default -> "unknown opcode";
        };
    }

    private void readPayload(ByteBuffer in) {
        int count = (int) Math.min(in.remaining(), payloadLength - payloadRead);
        if (opcode >= CLOSE) {
            control = control.length == 0 ? new byte[MAX_CONTROL_PAYLOAD] : control;
            in.get(control, (int) payloadRead, count);
            unmask(control, (int) payloadRead, count);
        } else {
            // A sum could overflow: payloadLength is what the client says, up to 2^63 - 1.
            if (!skipping && payloadLength - payloadRead > maxMessageBytes - messageLength) {
                skipping = true;
                message = EMPTY;
            }
            if (skipping) {
                in.position(in.position() + count);
            } else {
                makeRoom(messageLength + count);
                in.get(message, messageLength, count);
                unmask(message, messageLength, count);
                messageLength += count;
            }
        }
        payloadRead += count;
    }

    /**
     * By what has come, never by what is announced. Most messages come whole and get what they need; for others it is doubled, so that
     * small pieces cost no more than large ones.
     */
    private void makeRoom(int needed) {
        if (message.length < needed) {
            int more = messageLength == 0 ? needed : Math.min(maxMessageBytes, Math.max(1024, message.length * 2));
            message = Arrays.copyOf(message, Math.max(needed, more));
        }
    }

    private void unmask(byte[] b, int off, int count) {
        int phase = (int) (payloadRead & 3);
        for (int i = 0; i < count; i++) {
            b[off + i] ^= mask[phase + i & 3];
        }
    }

    /** Returns true if an event was told. */
    private boolean endFrame(Events events) {
        int length = (int) payloadLength;
        switch (opcode) {
            case PING -> events.ping(Arrays.copyOf(control, length));
            case PONG -> events.pong();
            case CLOSE -> endWithClose(length, events);
            default -> {
                return fin && endMessage(events);
            }
        }
        return true;
    }

    private boolean endMessage(Events events) {
        inMessage = false;
        if (skipping) {
            skipping = false;
            return false;
        }
        if (binary) {
            events.binary(message, messageLength);
            message = message.length > KEPT_BINARY_BUFFER ? EMPTY : message;
            return true;
        }
        String text = utf8(message, messageLength);
        if (message.length > KEPT_BUFFER) {
            message = EMPTY;
        }
        if (text == null) {
            violation(events, CloseCode.NOT_UTF8, "text is not UTF-8");
        } else {
            events.text(text);
        }
        return true;
    }

    private void endWithClose(int length, Events events) {
        if (length == 0) {
            ended = true;
            events.close(CloseCode.NONE, "");
            return;
        }
        int code = length == 1 ? 0 : BigEndian.u16(control, 0);
        if (!CloseCode.mayBeSent(code)) {
            violation(events, CloseCode.PROTOCOL_ERROR, "close code not allowed");
            return;
        }
        String reason = utf8(Arrays.copyOfRange(control, 2, length), length - 2);
        if (reason == null) {
            violation(events, CloseCode.NOT_UTF8, "close reason is not UTF-8");
            return;
        }
        ended = true;
        events.close(code, reason);
    }

    private boolean violation(Events events, int code, String reason) {
        ended = true;
        message = EMPTY;
        events.violation(code, reason);
        return false;
    }

    private static String utf8(byte[] b, int length) {
        String lenient = new String(b, 0, length, StandardCharsets.UTF_8);
        if (lenient.indexOf('\uFFFD') < 0) { // nothing was replaced, so no strict decoder and no second copy is needed
            return lenient;
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPORT)
                    .onUnmappableCharacter(CodingErrorAction.REPORT).decode(ByteBuffer.wrap(b, 0, length)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
