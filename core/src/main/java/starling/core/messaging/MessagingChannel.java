package starling.core.messaging;

import starling.core.datachannel.ChannelOffer;

/**
 * A data channel for the messages of an application, as one client has declared it.
 *
 * @param offer how it is opened; the label begins with {@code #}
 * @param sends whether the client may send there
 * @param receives whether it gets what others send there
 * @param compressed whether its messages are compressed, both ways
 * @param namesSender whether what it gets begins with the sender's connection id
 * @param namesReceivers whether what it sends begins with a list of {@link Receivers}
 */
public record MessagingChannel(ChannelOffer offer, boolean sends, boolean receives, boolean compressed,
        boolean namesSender, boolean namesReceivers) {

    /** What it sends there is for all. */
    public MessagingChannel(ChannelOffer offer, boolean sends, boolean receives, boolean compressed,
            boolean namesSender) {
        this(offer, sends, receives, compressed, namesSender, false);
    }

    public String label() {
        return offer.label();
    }
}
