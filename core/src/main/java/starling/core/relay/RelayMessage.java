package starling.core.relay;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import starling.core.buffer.BigEndian;
import starling.core.datachannel.DataChannels;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageLabel;

/**
 * What a client says to others, as its node tells it to another one:
 *
 * <pre>
 * where the message begins (16 bits), sender's connection id (26 characters),
 * bundle, channel and label, each behind its length (8 bits), the number (48 bits; older nodes neither write nor read it),
 * what later versions may add, the message
 * </pre>
 */
public final class RelayMessage {
    /** Of the largest message, with room for what later versions add. */
    public static final int MAX_SIZE = DataChannels.MAX_MESSAGE_BYTES + 2048;

    private static final int ID_SIZE = 26;
    private static final int NAMES_AT = 2 + ID_SIZE;
    private static final int NAMES = 3;
    private static final int NUMBER_SIZE = 6;

    private RelayMessage() {}

    public static byte[] write(ClientMessage message) {
        byte[][] names = {utf8(message.bundle().value()), utf8(message.label().channel().value()),
                utf8(message.label().text())};
        int begin = NAMES_AT + (message.number() == 0 ? 0 : NUMBER_SIZE);
        for (byte[] name : names) {
            begin += 1 + name.length;
        }
        ByteBuffer out = ByteBuffer.allocate(begin + message.bytes().length).putShort((short) begin)
                .put(message.sender().value().getBytes(StandardCharsets.US_ASCII));
        for (byte[] name : names) {
            out.put((byte) name.length).put(name);
        }
        if (message.number() != 0) {
            out.putShort((short) (message.number() >> 32)).putInt((int) message.number());
        }
        return out.put(message.bytes()).array();
    }

    /** Null if it is none. */
    public static ClientMessage read(byte[] b) {
        int begin = b.length < NAMES_AT ? 0 : BigEndian.u16(b, 0);
        if (begin < NAMES_AT || begin > b.length || b.length - begin > DataChannels.MAX_MESSAGE_BYTES) {
            return null;
        }
        String[] names = new String[NAMES];
        int at = NAMES_AT;
        for (int i = 0; i < NAMES; i++) {
            int end = at < begin ? at + 1 + BigEndian.u8(b, at) : Integer.MAX_VALUE;
            if (end > begin) {
                return null;
            }
            names[i] = text(b, at + 1, end, StandardCharsets.UTF_8);
            at = end;
        }
        String sender = text(b, 2, NAMES_AT, StandardCharsets.US_ASCII);
        if (!ConnectionId.isValid(sender) || !BundleId.isValid(names[0]) || !ChannelId.isValid(names[1])) {
            return null;
        }
        long number = begin - at < NUMBER_SIZE ? 0 : (long) BigEndian.u16(b, at) << 32 | BigEndian.u32(b, at + 2);
        byte[] bytes = new byte[b.length - begin];
        System.arraycopy(b, begin, bytes, 0, bytes.length);
        return new ClientMessage(new MessageLabel(new ChannelId(names[1]), names[2]), new ConnectionId(sender),
                new BundleId(names[0]), number, bytes);
    }

    private static byte[] utf8(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] b, int from, int to, Charset charset) {
        return new String(b, from, to - from, charset);
    }
}
