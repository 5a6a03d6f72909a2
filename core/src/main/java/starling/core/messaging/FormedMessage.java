package starling.core.messaging;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import starling.core.datachannel.DataChannels;

/**
 * A message in every form in which somebody gets it, each built once however many that are. Never changes: threads and send queues
 * share its bytes.
 */
public final class FormedMessage {
    private static final MessageForm[] FORMS = MessageForm.values();

    private final ClientMessage message;
    private final byte[][] forms = new byte[FORMS.length][];

    private FormedMessage(ClientMessage message) {
        this.message = message;
    }

    /**
     * @param sent the same compressed, if the sender did that; else null. Not used if it lists receivers, who are not told of each other
     * @param wanted set of forms, see {@link MessageForm#bit}
     */
    public static FormedMessage of(ClientMessage message, byte @Nullable [] sent, int wanted,
            MessageDeflater deflater) {
        FormedMessage formed = new FormedMessage(message);
        byte[] named = isWanted(MessageForm.NAMED, wanted) || isWanted(MessageForm.COMPRESSED_NAMED, wanted)
                ? named(message)
                : null;
        for (MessageForm form : FORMS) {
            byte[] content = form.namesSender() ? named : message.bytes();
            if (isWanted(form, wanted) && content.length <= DataChannels.MAX_MESSAGE_BYTES) {
                boolean asSent = form == MessageForm.COMPRESSED && sent != null && !message.receivers().areChosen();
                formed.forms[form.ordinal()] = asSent
                        ? sent
                        : form.isCompressed() ? deflater.deflate(content) : content;
            }
        }
        return formed;
    }

    private static boolean isWanted(MessageForm form, int wanted) {
        return (form.bit() & wanted) != 0;
    }

    private static byte[] named(ClientMessage message) {
        byte[] name = message.sender().value().getBytes(StandardCharsets.US_ASCII);
        byte[] named = Arrays.copyOf(name, name.length + message.bytes().length);
        System.arraycopy(message.bytes(), 0, named, name.length, message.bytes().length);
        return named;
    }

    public ClientMessage message() {
        return message;
    }

    /** Not to be changed. Null: too long in this form, or nobody wanted it when the message was sent. */
    public byte[] bytes(MessageForm form) {
        return forms[form.ordinal()];
    }

    /** What it takes. */
    public int heldBytes() {
        int held = message.sizeBytes();
        for (byte[] form : forms) {
            held += form == null || form == message.bytes() ? 0 : form.length;
        }
        return held;
    }
}
