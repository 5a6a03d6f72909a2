package starling.core.relay;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import starling.core.buffer.BigEndian;
import starling.core.datachannel.DataChannels;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageLabel;
import starling.core.messaging.Receivers;

/**
 * What a client says to others, as its node tells it to another one:
 *
 * <pre>
 * where the message begins (16 bits), sender's connection id (26 characters),
 * bundle, channel and label, each behind its length (8 bits), the number (48 bits; older nodes neither write nor read it),
 * what later versions may add, the message
 * </pre>
 *
 * One to chosen receivers has two zeros and their {@linkplain Receivers list} before all that. Nodes that know no such list would pass over
 * an addition and hand the message to everybody; one that begins at 0 they refuse.
 */
public final class RelayMessage {
    /** Of the largest message, with room for what later versions add. A list of receivers is part of what a client may send. */
    public static final int MAX_SIZE = DataChannels.MAX_MESSAGE_BYTES + 2048;

    private static final int LIST_AT = 2;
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
        boolean chosen = message.receivers().areChosen();
        ByteBuffer out = ByteBuffer.allocate((chosen ? LIST_AT : 0) + begin + message.sizeBytes());
        if (chosen) {
            message.receivers().write(out.position(LIST_AT));
        }
        out.putShort((short) begin).put(message.sender().value().getBytes(StandardCharsets.US_ASCII));
        for (byte[] name : names) {
            out.put((byte) name.length).put(name);
        }
        if (message.number() != 0) {
            out.putShort((short) (message.number() >> 32)).putInt((int) message.number());
        }
        return out.put(message.bytes()).array();
    }

    /** Null if it is none. */
    public static @Nullable ClientMessage read(byte[] b) {
        if (b.length < LIST_AT || BigEndian.u16(b, 0) != 0) {
            return read(b, 0, Receivers.ALL);
        }
        Receivers chosen = Receivers.read(b, LIST_AT);
        return chosen == null ? null : read(b, Receivers.end(b, LIST_AT), chosen);
    }

    private static @Nullable ClientMessage read(byte[] b, int off, Receivers receivers) {
        int namesAt = off + NAMES_AT;
        int begin = b.length < namesAt ? 0 : off + BigEndian.u16(b, off);
        if (begin < namesAt || begin > b.length || b.length - begin > DataChannels.MAX_MESSAGE_BYTES) {
            return null;
        }
        String[] names = new String[NAMES];
        int at = namesAt;
        for (int i = 0; i < NAMES; i++) {
            int end = at < begin ? at + 1 + BigEndian.u8(b, at) : Integer.MAX_VALUE;
            if (end > begin) {
                return null;
            }
            names[i] = text(b, at + 1, end, StandardCharsets.UTF_8);
            at = end;
        }
        String sender = text(b, off + 2, namesAt, StandardCharsets.US_ASCII);
        if (!ConnectionId.isValid(sender) || !BundleId.isValid(names[0]) || !ChannelId.isValid(names[1])) {
            return null;
        }
        long number = begin - at < NUMBER_SIZE ? 0 : (long) BigEndian.u16(b, at) << 32 | BigEndian.u32(b, at + 2);
        byte[] bytes = new byte[b.length - begin];
        System.arraycopy(b, begin, bytes, 0, bytes.length);
        return new ClientMessage(new MessageLabel(new ChannelId(names[1]), names[2]), new ConnectionId(sender),
                new BundleId(names[0]), number, receivers, bytes);
    }

    private static byte[] utf8(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] b, int from, int to, Charset charset) {
        return new String(b, from, to - from, charset);
    }
}
