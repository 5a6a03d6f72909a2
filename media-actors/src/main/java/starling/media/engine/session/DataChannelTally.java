package starling.media.engine.session;

import java.util.List;
import java.util.function.ObjLongConsumer;
import starling.core.datachannel.ChannelCounters;
import starling.core.datachannel.DataChannels;
import starling.core.datachannel.DataChannelsState;
import starling.core.sctp.SctpCounters;
import starling.media.engine.ConnectionCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopCounters;

/** What one connection's data channels have counted, for the loop's counters and the connection's. One loop's thread. */
final class DataChannelTally {
    private final DataChannels dataChannels;
    private final int count;
    private final LoopCounters loop;
    /** What the loop's counters know already. */
    private final SctpCounters told = new SctpCounters();
    private long toldForeign;
    private Runnable onGivenUp = () -> {};
    private long refused;
    private long dropped;

    /** @param count of the channels */
    DataChannelTally(DataChannels dataChannels, int count, LoopCounters loop) {
        this.dataChannels = dataChannels;
        this.count = count;
        this.loop = loop;
    }

    /** Passes on to the loop's counters what has come to it since the last time. */
    void settle() {
        SctpCounters now = dataChannels.counters();
        told.receivedPackets = add(LoopCounter.RECEIVED_SCTP, told.receivedPackets, now.receivedPackets);
        told.receivedBytes = add(LoopCounter.RECEIVED_SCTP_BYTES, told.receivedBytes, now.receivedBytes);
        told.sentPackets = add(LoopCounter.SENT_SCTP, told.sentPackets, now.sentPackets);
        told.sentBytes = add(LoopCounter.SENT_SCTP_BYTES, told.sentBytes, now.sentBytes);
        told.retransmitted = add(LoopCounter.SCTP_RETRANSMITTED, told.retransmitted, now.retransmitted);
        told.malformed = add(LoopCounter.SCTP_MALFORMED, told.malformed, now.malformed);
        if (told.droppedMessages != now.droppedMessages) {
            onGivenUp.run();
        }
        told.droppedMessages = add(LoopCounter.MESSAGES_EXPIRED, told.droppedMessages, now.droppedMessages);
        toldForeign = add(LoopCounter.MESSAGES_NOT_FORWARDED, toldForeign, dataChannels.foreignMessages());
    }

    /** For who wants to know when messages were given up on their way: see {@link DataChannels#givenUp}. */
    void onGivenUp(Runnable next) {
        onGivenUp = next;
    }

    /** Nobody gets one of the client's messages. */
    void refused() {
        refused++;
    }

    /** The client does not get one of the others' messages. */
    void dropped() {
        dropped++;
    }

    /** With what the client has said and heard. */
    DataChannelsState.Exchange state(long said, List<DataChannelsState.Heard> heard) {
        return new DataChannelsState.Exchange(said, heard, refused, dropped);
    }

    /** What other nodes have counted belongs to the connection, but not to this loop. */
    void resume(DataChannelsState state) {
        told.resume(state.association().counted());
        toldForeign = state.foreignMessages();
        refused += state.exchange().refused();
        dropped += state.exchange().dropped();
    }

    private long add(LoopCounter counter, long before, long now) {
        loop.add(counter, now - before);
        return now;
    }

    void forEach(ObjLongConsumer<ConnectionCounter> visitor) {
        SctpCounters sctp = dataChannels.counters();
        visitor.accept(ConnectionCounter.RECEIVED_SCTP, sctp.receivedPackets);
        visitor.accept(ConnectionCounter.RECEIVED_SCTP_BYTE_SIZE, sctp.receivedBytes);
        visitor.accept(ConnectionCounter.SENT_SCTP, sctp.sentPackets);
        visitor.accept(ConnectionCounter.SENT_SCTP_BYTE_SIZE, sctp.sentBytes);
        visitor.accept(ConnectionCounter.RETRANSMITTED_SCTP, sctp.retransmitted);
        ChannelCounters all = new ChannelCounters();
        for (int i = 0; i < count; i++) {
            ChannelCounters one = dataChannels.counters(i);
            all.receivedMessages += one.receivedMessages;
            all.receivedBytes += one.receivedBytes;
            all.sentMessages += one.sentMessages;
            all.sentBytes += one.sentBytes;
        }
        visitor.accept(ConnectionCounter.RECEIVED_MESSAGE, all.receivedMessages);
        visitor.accept(ConnectionCounter.RECEIVED_MESSAGE_BYTE_SIZE, all.receivedBytes);
        visitor.accept(ConnectionCounter.SENT_MESSAGE, all.sentMessages);
        visitor.accept(ConnectionCounter.SENT_MESSAGE_BYTE_SIZE, all.sentBytes);
        visitor.accept(ConnectionCounter.REFUSED_MESSAGE, refused + dataChannels.foreignMessages());
        visitor.accept(ConnectionCounter.DROPPED_MESSAGE, dropped + sctp.droppedMessages);
    }
}
