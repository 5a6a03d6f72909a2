package starling.media.engine.messaging;

import starling.core.id.BundleId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageForm;
import starling.core.sctp.MessageBytes;

/** Somebody who receives one label on a loop. Called on the loop's thread, behind audio and video. */
public interface MessageReader {
    /** By which senders choose it. */
    ConnectionId connection();

    /** Gets nothing from who has the same. */
    BundleId bundle();

    MessageForm form();

    /**
     * Has a message sent, at the end of the turn by {@link LoopMessages#flushLater}.
     *
     * @param said as its sender has
     * @param message the same for all readers of this loop who want that form; null: in this form it is too long
     */
    void take(ClientMessage said, MessageBytes message);
}
