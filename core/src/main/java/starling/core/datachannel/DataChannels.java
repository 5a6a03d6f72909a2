package starling.core.datachannel;

import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import starling.core.limit.SharedBudget;
import starling.core.sctp.MessageBytes;
import starling.core.sctp.Reliability;
import starling.core.sctp.SctpAssociation;
import starling.core.sctp.SctpCounters;
import starling.core.sctp.SctpEnd;
import starling.core.sctp.SctpLimits;
import starling.core.sctp.SctpOutput;
import starling.core.sctp.SctpStream;
import starling.core.sctp.StateChecks;

/**
 * The data channels of one connection (RFC 8831, RFC 8832), seen from the side that opens them all and is the DTLS server. Either
 * side may start the association. No clock, no socket, not thread safe; after each call the deadline may be another one.
 */
public final class DataChannels {
    /** The port that belongs into our {@code a=sctp-port}. */
    public static final int LOCAL_PORT = 5000;
    /** The largest message either side may send; belongs into our {@code a=max-message-size}. */
    public static final int MAX_MESSAGE_BYTES = SctpLimits.MAX_MESSAGE_BYTES;
    /** Of messages between clients that may not be left out: for a client whose line is slow for a while. */
    public static final int MAX_RELIABLE_BYTES = 16 << 20;
    private static final SctpLimits LIMITS = new SctpLimits(MAX_MESSAGE_BYTES, 1 << 20, MAX_RELIABLE_BYTES);

    /**
     * What the channels want of their owner, called from within the methods of {@link DataChannels}. The owner may call
     * {@link DataChannels#send} from {@link #opened} and {@link #received}, nothing else; it may drop the object from
     * {@link #ended}.
     */
    public interface Output {
        /** One SCTP packet; the bytes are lent for the call. */
        void send(byte[] bytes, int offset, int length);

        /**
         * The client has acknowledged the channel: messages can go both ways.
         *
         * @param channel index in the list given to the constructor
         */
        void opened(int channel);

        /** A whole message; the array is the owner's from now on. */
        void received(int channel, boolean text, byte[] message);

        /** The channel is closed in both directions, by whomever. */
        void closed(int channel);

        /** The association is over, and all channels with it; nothing follows. */
        void ended(SctpEnd why);
    }

    private final Output output;
    private final SctpAssociation association;
    private final Channel[] channels;
    private final ForeignStreams foreign;
    private final int maxMessageBytes;
    private int closed;
    private boolean ended;
    private long foreignMessages;

    /** As below, for a client that takes messages as large as ours. */
    public DataChannels(List<ChannelOffer> offers, int remotePort, RandomGenerator random, SharedBudget.Share memory,
            Output output) {
        this(offers, remotePort, MAX_MESSAGE_BYTES, random, memory, output);
    }

    /**
     * @param offers the channels that this side opens as soon as the association is up
     * @param remotePort the client's {@code a=sctp-port}
     * @param maxMessageBytes the client's {@code a=max-message-size}; {@link Integer#MAX_VALUE} if that is 0, which means any size
     *        (RFC 8841 section 6.1)
     * @param random cryptographically strong outside of tests
     * @param memory this connection's share of what all may hold for received and waiting messages. It is closed with the
     *        association; when it is taken away, {@link #onEvicted} is to be called
     */
    public DataChannels(List<ChannelOffer> offers, int remotePort, int maxMessageBytes, RandomGenerator random,
            SharedBudget.Share memory, Output output) {
        this.output = output;
        this.association = new SctpAssociation(LOCAL_PORT, remotePort, LIMITS, random, memory, new Listener());
        this.foreign = new ForeignStreams(association);
        this.maxMessageBytes = Math.min(maxMessageBytes, MAX_MESSAGE_BYTES);
        this.channels = new Channel[offers.size()];
        for (int i = 0; i < channels.length; i++) {
            ChannelOffer offer = offers.get(i);
            channels[i] = new Channel(offer, association.open(2 * i + 1, !offer.isMessaging()), maxMessageBytes);
        }
    }

    /** Starts the association, as soon as DTLS is up. Browsers do so, too; other clients leave it to whoever made the offer. */
    public void connect(long nowNanos) {
        association.connect(nowNanos);
    }

    /**
     * All that they are now; that changes nothing. Not from within {@link Output}.
     *
     * @throws IllegalStateException if the association has not begun, or is over
     */
    public DataChannelsState state(long nowNanos) {
        return new DataChannelsState(association.state(streams(foreign.streams()), nowNanos),
                Arrays.stream(channels).map(Channel::state).toList(), foreignMessages, DataChannelsState.Exchange.NONE);
    }

    /**
     * In place of {@link #connect}: they become what those of another node were, of which {@link Output} is told nothing.
     * {@link #onNewWay} is to follow, by which their memory counts here.
     *
     * @throws IllegalArgumentException if it is the state of other channels, or holds more than is allowed; nothing has changed then
     */
    public void resume(DataChannelsState state, long nowNanos) {
        StateChecks.that(Arrays.stream(channels).map(channel -> channel.offer.label()).toList()
                .equals(state.channels().stream().map(DataChannelsState.One::label).toList()), "the same labels");
        List<SctpStream> unasked = state.association().streams().stream().skip(channels.length)
                .map(stream -> association.open(stream.id(), false)).toList();
        StateChecks.range("foreign streams", unasked.size(), 0, ForeignStreams.MAX);
        association.resume(state.association(), streams(unasked), nowNanos);
        foreign.resume(unasked);
        foreignMessages = state.foreignMessages();
        for (int i = 0; i < channels.length; i++) {
            channels[i].resume(state.channels().get(i));
            closed += channels[i].isClosed() ? 1 : 0;
        }
    }

    private List<SctpStream> streams(List<SctpStream> unasked) {
        return Stream.concat(Arrays.stream(channels).map(channel -> channel.stream), unasked.stream()).toList();
    }

    /** See {@link SctpAssociation#resynchronize}. */
    public void resynchronize() {
        association.resynchronize();
    }

    /** See {@link SctpAssociation#isSynchronized}. */
    public boolean isSynchronized() {
        return association.isSynchronized();
    }

    /** After a pause in which packets were lost, here or on another node: what is unacknowledged is repeated quickly. */
    public void onNewWay(long nowNanos) {
        association.onNewWay(nowNanos);
    }

    /** What came in a DTLS record: any bytes at all. They must not change during the call. */
    public void onPacket(byte[] b, int off, int len, long nowNanos) {
        association.onPacket(b, off, len, nowNanos);
    }

    /**
     * Sends a message, at once if the network allows. The array may be shared with other receivers and must not change.
     *
     * @return false: too much waits already, the message is larger than the client or {@link #MAX_MESSAGE_BYTES} allows, or the channel is not open. Unreliable channels drop by their own rule instead, and return true
     */
    public boolean send(int channel, boolean text, byte[] message, long nowNanos) {
        boolean accepted = queue(channel, text, message, nowNanos);
        association.flush(nowNanos);
        return accepted;
    }

    /**
     * As {@link #send}, but nothing leaves before {@link #flush}: messages of one turn share packets, and what surrounds each of
     * them.
     */
    public boolean queue(int channel, boolean text, byte[] message, long nowNanos) {
        return channels[channel].queue(association, text, message, nowNanos);
    }

    /** As {@link #queue}, for a binary message that others may get, too. */
    public boolean queue(int channel, MessageBytes message, long nowNanos) {
        return channels[channel].queue(association, false, message, nowNanos);
    }

    /** What the client has not got yet of all that was sent, about. */
    public int waitingBytes() {
        return association.waitingBytes();
    }

    /** What the client takes, as far as it may be sent. */
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    /** Whether the client has acknowledged the channel, and nobody has begun to close it. */
    public boolean isOpen(int channel) {
        return !ended && channels[channel].isOpen();
    }

    /** Sends what was queued, as far as the network allows; the rest follows by itself. */
    public void flush(long nowNanos) {
        association.flush(nowNanos);
    }

    /** Closes every channel; {@link Output#closed} follows for each. What was sent before arrives first. */
    public void closeAll(long nowNanos) {
        if (ended) {
            return;
        }
        boolean known = association.isEstablished();
        for (int i = 0; i < channels.length; i++) {
            if (known) {
                association.close(channels[i].stream);
            } else if (channels[i].close()) {
                tellClosed(i);
            }
        }
        association.flush(nowNanos);
    }

    public boolean isAllClosed() {
        return ended || closed == channels.length;
    }

    /** Sends ABORT and gives its memory back; no output follows but that packet. */
    public void abort() {
        ended = true;
        association.abort();
    }

    /** Its share of the memory was taken away: ends the association with {@link SctpEnd#OUT_OF_MEMORY}. */
    public void onEvicted() {
        association.onEvicted();
    }

    /** Does what is due. */
    public void onDeadline(long nowNanos) {
        association.onDeadline(nowNanos);
    }

    /** When {@link #onDeadline} wants to be called; {@link Long#MAX_VALUE}: not at all. */
    public long nextDeadlineNanos() {
        return association.nextDeadlineNanos();
    }

    public SctpCounters counters() {
        return association.counters();
    }

    /** @param channel index in the list given to the constructor */
    public ChannelCounters counters(int channel) {
        return channels[channel].counters;
    }

    /** Messages for the client that were given up on their way, as the channel allows it. */
    public long givenUp(int channel) {
        return channels[channel].stream.givenUp();
    }

    /** Messages on channels that are not ours, which nobody gets. */
    public long foreignMessages() {
        return foreignMessages;
    }

    private void tellClosed(int channel) {
        closed++;
        output.closed(channel);
    }

    /** The channel with that stream id, or -1. We are the DTLS server, so ours are odd (RFC 8832 section 6). */
    private int indexOf(int stream) {
        return stream > 0 && (stream & 1) == 1 && stream >> 1 < channels.length ? stream >> 1 : -1;
    }

    private final class Listener implements SctpOutput {
        @Override
        public void send(byte[] b, int off, int len) {
            output.send(b, off, len);
        }

        @Override
        public void established() {
            if (association.streamLimit() < 2 * channels.length) {
                abort();
                output.ended(SctpEnd.NOT_SUPPORTED);
                return;
            }
            for (Channel channel : channels) {
                if (!channel.isClosed()) {
                    association.queue(channel.stream, PayloadId.DCEP, Dcep.open(channel.offer), Reliability.FULL, 0);
                }
            }
        }

        @Override
        public void received(int stream, int payloadId, byte[] message) {
            int index = indexOf(stream);
            if (index < 0) {
                if (payloadId == PayloadId.DCEP && Dcep.isOpen(message)) {
                    foreign.onOpen(stream);
                } else if (PayloadId.isMessage(payloadId)) {
                    foreignMessages++;
                }
                return;
            }
            if (channels[index].isClosed()) {
                return;
            }
            boolean isMessage = PayloadId.isMessage(payloadId);
            // Data on a channel says as much as its ACK, which it may overtake if the channel is unordered.
            boolean known = isMessage || payloadId == PayloadId.DCEP && Dcep.isAck(message);
            if (known && channels[index].open()) {
                output.opened(index);
            }
            if (isMessage) {
                byte[] received = PayloadId.unwrap(payloadId, message);
                channels[index].countReceived(received);
                output.received(index, PayloadId.isText(payloadId), received);
            }
        }

        @Override
        public void streamReset(int stream) {
            int index = indexOf(stream);
            if (index >= 0) {
                closeTheirEnd(index);
            } else if (stream == SctpOutput.ALL_STREAMS) {
                for (int i = 0; i < channels.length; i++) {
                    closeTheirEnd(i);
                }
            }
            foreign.onReset(stream);
        }

        /** Browsers tell the application only when both directions are closed, so ours follows. */
        private void closeTheirEnd(int index) {
            association.close(channels[index].stream);
            if (channels[index].closeTheirEnd()) {
                tellClosed(index);
            }
        }

        @Override
        public void streamClosed(SctpStream stream) {
            int index = indexOf(stream.id());
            if (index < 0) {
                foreign.onClosed(stream);
            } else if (channels[index].closeOurEnd()) {
                tellClosed(index);
            }
        }

        @Override
        public void ended(SctpEnd why) {
            ended = true;
            output.ended(why);
        }
    }
}
