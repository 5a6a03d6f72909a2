package starling.core.datachannel;

import starling.core.sctp.MessageBytes;
import starling.core.sctp.Reliability;
import starling.core.sctp.SctpAssociation;
import starling.core.sctp.SctpLimits;
import starling.core.sctp.SctpStream;

/** One data channel: a pair of streams, ours and the peer's, with the same id. */
final class Channel {
    final ChannelOffer offer;
    final SctpStream stream;
    final ChannelCounters counters = new ChannelCounters();
    private final Reliability reliability;
    private final int maxMessageBytes;
    private boolean open;
    private boolean ourEnd;
    private boolean theirEnd;

    /** @param maxMessageBytes what the peer takes */
    Channel(ChannelOffer offer, SctpStream stream, int maxMessageBytes) {
        this.offer = offer;
        this.stream = stream;
        this.reliability = reliability(offer);
        this.maxMessageBytes = Math.min(maxMessageBytes, SctpLimits.MAX_MESSAGE_BYTES);
    }

    private static Reliability reliability(ChannelOffer offer) {
        if (offer.isReliable() && offer.ordered()) {
            return Reliability.FULL;
        }
        int lifetime = offer.maxPacketLifeTimeMillis();
        int retransmits = offer.maxRetransmits();
        return new Reliability(offer.ordered(), lifetime < 0 ? Long.MAX_VALUE : lifetime * 1_000_000L,
                retransmits < 0 ? Integer.MAX_VALUE : retransmits);
    }

    /** Both sides know it. @return false: it was so before */
    boolean open() {
        boolean first = !open;
        open = true;
        return first;
    }

    /** Whether messages can be sent there. */
    boolean isOpen() {
        return open && !stream.isClosing();
    }

    /** @return false: it is not open, too much waits, or the message is too large */
    boolean queue(SctpAssociation association, boolean text, byte[] message, long nowNanos) {
        return queue(association, text, MessageBytes.own(message), nowNanos);
    }

    /** The same for what others may get, too. */
    boolean queue(SctpAssociation association, boolean text, MessageBytes message, long nowNanos) {
        if (!open || message.length() > maxMessageBytes) {
            return false;
        }
        int id = PayloadId.of(text, message.bytes());
        if (!association.queue(stream, id, PayloadId.wrap(message), reliability, nowNanos)) {
            counters.refusedMessages++;
            return false;
        }
        counters.sentMessages++;
        counters.sentBytes += message.length();
        return true;
    }

    void countReceived(byte[] message) {
        counters.receivedMessages++;
        counters.receivedBytes += message.length;
    }

    boolean isClosed() {
        return ourEnd && theirEnd;
    }

    /** Before the peer has heard of it. @return false: it was closed before */
    boolean close() {
        return closeTheirEnd() | closeOurEnd();
    }

    /** The peer knows that we send nothing more. @return whether the channel is closed by that */
    boolean closeOurEnd() {
        boolean first = !isClosed();
        ourEnd = true;
        return first && theirEnd;
    }

    /** The peer sends nothing more. @return whether the channel is closed by that */
    boolean closeTheirEnd() {
        boolean first = !isClosed();
        theirEnd = true;
        return first && ourEnd;
    }

    DataChannelsState.One state() {
        return new DataChannelsState.One(offer.label(), open, ourEnd, theirEnd, counters.receivedMessages,
                counters.receivedBytes, counters.sentMessages, counters.sentBytes, counters.refusedMessages);
    }

    void resume(DataChannelsState.One state) {
        open = state.open();
        ourEnd = state.ourEnd();
        theirEnd = state.theirEnd();
        counters.receivedMessages = state.receivedMessages();
        counters.receivedBytes = state.receivedBytes();
        counters.sentMessages = state.sentMessages();
        counters.sentBytes = state.sentBytes();
        counters.refusedMessages = state.refusedMessages();
    }
}
