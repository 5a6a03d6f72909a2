package starling.core.messaging;

import java.util.List;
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

    /** A receipt needs the sender's id to differ from a message, and a checksum of compressed bytes would be of no use to an SDK's user. */
    public boolean hasReceipts() {
        return offer.protocol().equals(Receipt.PROTOCOL) && namesSender && !compressed;
    }

    /** The auth webhook's declaration keeps the receipts that the client has asked for, unless it names a protocol. */
    public MessagingChannel replacing(List<MessagingChannel> declared) {
        boolean keeps = offer.protocol().isEmpty()
                && declared.stream().anyMatch(own -> own.label().equals(label()) && own.hasReceipts());
        return keeps
                ? new MessagingChannel(new ChannelOffer(label(), Receipt.PROTOCOL, offer.ordered(),
                        offer.maxPacketLifeTimeMillis(), offer.maxRetransmits()), sends, receives, compressed,
                        namesSender, namesReceivers)
                : this;
    }

    public String label() {
        return offer.label();
    }
}
