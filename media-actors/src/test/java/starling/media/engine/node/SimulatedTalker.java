package starling.media.engine.node;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import starling.core.id.BundleId;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageForm;
import starling.core.messaging.MessageLabel;
import starling.core.sctp.MessageBytes;
import starling.core.settings.SenderLimits;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.messaging.MessageReader;
import starling.media.engine.messaging.MessageSender;

/** Somebody on a simulated node who says and hears something under one label, without a transport of his own. */
final class SimulatedTalker implements MessageReader {
    private static final SenderLimits LIMITS = new SenderLimits(10_000_000, 1_000_000, true, true, 0, false, 8);

    /** What came, in its order. */
    final List<byte[]> taken = new ArrayList<>();
    private final ConnectionId id;
    private final LoopMessages messages;
    private final MessageLabel label;
    private final BundleId bundle;
    private final MessageSender sender;

    SimulatedTalker(SimulatedNode node, String label) {
        this.id = node.newId();
        this.messages = node.loop().sessions().messages();
        this.label = new MessageLabel(new ChannelId("room"), label);
        this.bundle = new BundleId(id.value());
        this.sender = messages.sender(id, bundle, LIMITS, () -> {
            throw new AssertionError("refused");
        });
        messages.add(this.label, this);
    }

    void leave() {
        messages.remove(label, this);
    }

    void say(String text) {
        say(text.getBytes(StandardCharsets.UTF_8));
    }

    void say(byte[] message) {
        messages.send(sender, label, false, message);
    }

    void sayTo(List<ConnectionId> receivers, String text) {
        messages.sendToListed(sender, label, false, listed(receivers, text));
    }

    /** As a client writes it. */
    static byte[] listed(List<ConnectionId> receivers, String text) {
        String ids = receivers.stream().map(ConnectionId::value).collect(Collectors.joining());
        return ((char) receivers.size() + ids + text).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** What came, as text. */
    List<String> heard() {
        return taken.stream().map(message -> new String(message, StandardCharsets.UTF_8)).toList();
    }

    @Override
    public ConnectionId connection() {
        return id;
    }

    @Override
    public BundleId bundle() {
        return bundle;
    }

    @Override
    public MessageForm form() {
        return MessageForm.PLAIN;
    }

    @Override
    public void take(ClientMessage said, MessageBytes message) {
        taken.add(message.bytes());
    }
}
