package starling.core.messaging;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import starling.core.id.BundleId;
import starling.core.id.ConnectionId;

/**
 * What a client says to others.
 *
 * @param bundle of the sender: its members do not get the message, nor does the sender itself, even if they are chosen
 * @param number higher than that of all the sender has said before, under any label and on any node; 0: an older node has not told it
 * @param bytes as the application gave them, not compressed; must not be changed
 */
public record ClientMessage(MessageLabel label, ConnectionId sender, BundleId bundle, long number, Receivers receivers,
        byte[] bytes) {
    /** To all. */
    public ClientMessage(MessageLabel label, ConnectionId sender, BundleId bundle, long number, byte[] bytes) {
        this(label, sender, bundle, number, Receivers.ALL, bytes);
    }

    /** To all, without a number. */
    public ClientMessage(MessageLabel label, ConnectionId sender, BundleId bundle, byte[] bytes) {
        this(label, sender, bundle, 0, bytes);
    }

    /** For those alone who are listed at the beginning of its bytes, and without that list. Null: it lists nobody. */
    public @Nullable ClientMessage toListed() {
        Receivers listed = Receivers.read(bytes, 0);
        return listed == null
                ? null
                : new ClientMessage(label, sender, bundle, number, listed,
                        Arrays.copyOfRange(bytes, Receivers.end(bytes, 0), bytes.length));
    }

    /** What it takes while it waits. */
    public int sizeBytes() {
        return receivers.sizeBytes() + bytes.length;
    }
}
