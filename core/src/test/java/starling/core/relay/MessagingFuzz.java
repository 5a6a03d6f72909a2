package starling.core.relay;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.FormedMessage;
import starling.core.messaging.MessageDeflater;
import starling.core.messaging.MessageForm;
import starling.core.messaging.MessageInflater;
import starling.core.messaging.MessageLabel;

/**
 * For the fuzzer ({@code docs/testing.md}): what a client says to others, as it comes from the client or from another node, on its way
 * into the forms in which others get it, and to the next node. The first byte says which forms these are, where it comes from, and whether
 * a client has listed its receivers.
 */
public final class MessagingFuzz {
    private static final int COMPRESSED = 0x10;
    private static final int OF_ANOTHER_NODE = 0x20;
    private static final int LISTED = 0x40;
    private static final int MAX_LABEL_BYTES = 255;
    private static final ConnectionId SENDER = ConnectionId.random(new Random(1), 1);
    private static final MessageDeflater DEFLATER = new MessageDeflater();
    private static final MessageInflater INFLATER = new MessageInflater();

    private MessagingFuzz() {}

    public static List<byte[]> seeds() {
        String compressed = "7801cb48cdc9c957c84090003a2e067d";
        String relayed = "002951435030303154423339345a48395035385038303234325a3257" + "0162" + "04726f6f6d"
                + "052363686174" + "6869";
        String list = "01" + HexFormat.of().formatHex(SENDER.value().getBytes(StandardCharsets.US_ASCII));
        return List
                .of("0f" + "6869", "1f" + compressed, "14" + "789c030000000001", "2f" + relayed, "4f" + list + "6869",
                        "2f0000" + list + relayed, "2f" + "00".repeat(11) + "01" + "00".repeat(14) + relayed)
                .stream()
                .map(HexFormat.of()::parseHex).toList();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length == 0) {
            return;
        }
        byte[] came = Arrays.copyOfRange(input, 1, input.length);
        RoutedMessage routed = RoutedMessage.read(came);
        if (routed != null && !Arrays.equals(came, routed.write())) {
            throw new AssertionError("forwarded it is another message");
        }
        byte[] sent = (input[0] & COMPRESSED) == 0 ? null : came;
        ClientMessage message = (input[0] & OF_ANOTHER_NODE) == 0
                ? said(sent == null ? came : inflate(came))
                : RelayMessage.read(came);
        if (message != null && (input[0] & (LISTED | OF_ANOTHER_NODE)) == LISTED) {
            message = message.toListed();
        }
        if (message != null) {
            form(message, (input[0] & OF_ANOTHER_NODE) == 0 ? sent : null, input[0]);
            relay(message);
        }
    }

    private static byte[] inflate(byte[] compressed) {
        INFLATER.begin(compressed);
        while (!INFLATER.step()) {
            // to the end
        }
        return INFLATER.result();
    }

    private static ClientMessage said(byte[] bytes) {
        MessageLabel label = new MessageLabel(new ChannelId("room"), "#chat");
        return bytes == null ? null : new ClientMessage(label, SENDER, new BundleId("b"), bytes);
    }

    private static void form(ClientMessage message, byte[] sent, int wanted) {
        FormedMessage formed = FormedMessage.of(message, sent, wanted, DEFLATER);
        byte[] compressed = formed.bytes(MessageForm.COMPRESSED);
        if (compressed != null && !Arrays.equals(message.bytes(), inflate(compressed))) {
            throw new AssertionError("compressed it is another message");
        }
        byte[] named = formed.bytes(MessageForm.NAMED);
        byte[] both = formed.bytes(MessageForm.COMPRESSED_NAMED);
        if (named != null && both != null && !Arrays.equals(named, inflate(both))) {
            throw new AssertionError("compressed it has another sender");
        }
    }

    private static void relay(ClientMessage message) {
        if (message.label().text().getBytes(StandardCharsets.UTF_8).length > MAX_LABEL_BYTES) {
            return; // no client declares that
        }
        ClientMessage read = RelayMessage.read(RelayMessage.write(message));
        if (read == null || !read.label().equals(message.label()) || !read.sender().equals(message.sender())
                || read.receivers().count() != message.receivers().count() || !read.bundle().equals(message.bundle())
                || !Arrays.equals(read.bytes(), message.bytes())) {
            throw new AssertionError("the next node reads " + read);
        }
    }
}
