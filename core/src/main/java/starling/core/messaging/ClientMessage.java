package starling.core.messaging;

import starling.core.id.BundleId;
import starling.core.id.ConnectionId;

/**
 * What a client says to others.
 *
 * @param bundle of the sender: its members do not get the message, nor does the sender itself
 * @param number higher than that of all the sender has said before, under any label and on any node; 0: an older node has not told it
 * @param bytes as the application gave them, not compressed; must not be changed
 */
public record ClientMessage(MessageLabel label, ConnectionId sender, BundleId bundle, long number, byte[] bytes) {
    /** Without a number. */
    public ClientMessage(MessageLabel label, ConnectionId sender, BundleId bundle, byte[] bytes) {
        this(label, sender, bundle, 0, bytes);
    }
}
