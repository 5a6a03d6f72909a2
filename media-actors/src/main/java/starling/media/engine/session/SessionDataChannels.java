package starling.media.engine.session;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import starling.core.datachannel.ChannelOffer;
import starling.core.datachannel.DataChannels;
import starling.core.datachannel.DataChannelsState;
import starling.core.dtls.DtlsAssociation;
import starling.core.limit.SharedBudget;
import starling.core.media.RemoteTransport;
import starling.core.messaging.MessagingTerms;
import starling.core.sctp.MessageBytes;
import starling.core.sctp.SctpEnd;
import starling.media.engine.LoopCounter;
import starling.media.engine.MediaEvents;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.messaging.Backlog;
import starling.media.engine.messaging.DeclaredLabels;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.way.SessionTools;

/**
 * The data channels of one connection on its loop: SCTP packets travel in DTLS records, and what they bring is told to the connection's
 * owner.
 */
final class SessionDataChannels implements DataChannels.Output {
    /** What waits for a client goes along while it hears nothing: with more than this it has to read first. */
    private static final int MOVABLE_BYTES = 4 << 20;

    private final SessionTools session;
    private final DtlsAssociation.ApplicationData toClient;
    private final SessionDeadline end;
    private final LoopTools tools;
    private final MediaEvents events;
    private final DataChannels dataChannels;
    private final DataChannelTally tally;
    private final List<ChannelOffer> offers;
    /** Null if the client exchanges none with others. */
    private @Nullable SessionMessages messages;
    /** Null unless they stand still, as the client is between two nodes: nothing is sent, taken or told then. */
    private @Nullable Backlog backlog;
    /** When a delayed {@link #leave} closes the channels. */
    private long closeAtNanos = Long.MAX_VALUE;
    private int opened;
    private boolean ended;

    /**
     * @param end of the session, once they are closed
     * @param all what all clients may hold
     */
    SessionDataChannels(SessionTools session, SessionDtls dtls, SessionDeadline end, SharedBudget all,
            List<ChannelOffer> offers, RemoteTransport client) {
        this(session, dtls::send, end, all, offers, client);
        dtls.onApplicationData(this::onPacket);
    }

    /** @param toClient takes SCTP packets; those of the client are for {@link #onPacket} */
    SessionDataChannels(SessionTools session, DtlsAssociation.ApplicationData toClient, SessionDeadline end,
            SharedBudget all,
            List<ChannelOffer> offers, RemoteTransport client) {
        this.session = session;
        this.toClient = toClient;
        this.end = end;
        this.tools = session.loop();
        this.events = session.events();
        this.offers = offers;
        SharedBudget.Share memory = all.open(session.clientAddress(), () -> session.execute(this::evict));
        memory.authorize();
        this.dataChannels = new DataChannels(offers, client.sctpPort(), client.maxMessageBytes(), tools.random(),
                memory, this);
        this.tally = new DataChannelTally(dataChannels, offers.size(), tools.counters());
    }

    /** Some of them are for messages of clients to each other. */
    void exchange(MessagingTerms terms, LoopMessages loop, DeclaredLabels labels) {
        messages = new SessionMessages(session, loop, labels, offers, terms, dataChannels, tally);
    }

    void onPacket(byte[] bytes, int offset, int length) {
        if (backlog == null) {
            dataChannels.onPacket(bytes, offset, length, tools.nowNanos());
            tally.settle();
        }
    }

    /** For a joining client, before its handshake. */
    void subscribe() {
        if (messages != null) {
            messages.subscribe();
        }
    }

    /** DTLS is up. */
    void connect(long nowNanos) {
        if (messages != null) {
            messages.connected();
        }
        dataChannels.connect(nowNanos);
    }

    /** In place of {@link #connect}: the client is still on another node, which has {@linkplain #prepareToLeave prepared} for this. */
    void expect(long nowNanos) {
        backlog = new Backlog();
        if (messages != null) {
            messages.expect(backlog);
        }
    }

    /** Whether all that others say reaches the client, if the other node freezes now. */
    boolean isListening(long nowNanos) {
        return backlog != null && backlog.isComplete() && (messages == null || messages.isListening());
    }

    /**
     * The expected client has come; DTLS is up.
     *
     * @throws IllegalArgumentException if the state is not of these channels; they still expect it then
     */
    void resume(DataChannelsState state, long nowNanos) {
        if (backlog != null && backlog.isComplete()) {
            dataChannels.resume(state, nowNanos);
            tally.resume(state);
            opened = offers.size();
            if (messages != null) {
                messages.arrive(state.exchange(), nowNanos);
            }
        }
        goOn(nowNanos);
    }

    /** For a standby; changes nothing. */
    DataChannelsState state(long nowNanos) {
        return dataChannels.state(nowNanos).with(tally.state(0, List.of()));
    }

    /** An upper bound: each packet and each message begins at most one chunk. */
    long sentChunks() {
        return dataChannels.counters().sentPackets + dataChannels.counters().sentMessages;
    }

    /** In place of {@link #connect}: a standby continues from a checkpoint. */
    void takeOver(DataChannelsState state, long nowNanos) {
        dataChannels.resume(state, nowNanos);
        dataChannels.resynchronize();
        tally.resume(state);
        opened = offers.size();
        if (messages != null) {
            IntStream.range(0, opened).forEach(messages::opened);
        }
        dataChannels.onNewWay(nowNanos);
    }

    /** After {@link #takeOver}: whether the client no longer accepts DTLS records of the former owner. */
    boolean isOwnerFenced() {
        return !ended && dataChannels.isSynchronized();
    }

    /** A move begins: before the other node expects the client. */
    void prepareToLeave(long nowNanos) {
        if (messages != null) {
            messages.prepareToLeave(nowNanos);
        }
    }

    boolean canMove() {
        return !ended && backlog == null && !end.isLeaving() && waitingBytes() <= MOVABLE_BYTES
                && (messages == null || messages.canLeave())
                && IntStream.range(0, offers.size()).allMatch(dataChannels::isOpen);
    }

    /** Only if they {@link #canMove}. They stand still until {@link #thaw} or {@link #close}. */
    DataChannelsState freeze(long nowNanos) {
        DataChannelsState state = dataChannels.state(nowNanos);
        backlog = new Backlog();
        return state.with(messages == null ? tally.state(0, List.of()) : messages.freeze(backlog));
    }

    /** The move has failed, before or after {@link #freeze}. */
    void thaw(long nowNanos) {
        if (messages != null) {
            messages.stay();
        }
        goOn(nowNanos);
    }

    private void goOn(long nowNanos) {
        Backlog collected = backlog;
        if (collected == null || ended) {
            return;
        }
        backlog = null;
        if (messages != null) {
            messages.goOn();
        }
        if (collected.isComplete()) {
            collected.deliver();
            dataChannels.onNewWay(nowNanos);
        } else {
            collected.discard();
            dataChannels.abort();
            ended(SctpEnd.OUT_OF_MEMORY);
        }
        tally.settle();
        session.reschedule();
    }

    /** False: the client does not read, or the channel is not open. */
    boolean send(int channel, boolean text, byte[] message, long nowNanos) {
        if (ended) {
            return false;
        }
        if (backlog != null) {
            // If there is no room, the channels end as soon as they go on.
            backlog.add(MessageBytes.own(message), true, () -> sendCollected(channel, text, message));
            return true;
        }
        boolean accepted = dataChannels.send(channel, text, message, nowNanos);
        tally.settle();
        if (!accepted) {
            tools.counters().increment(LoopCounter.MESSAGES_REFUSED);
        }
        return accepted;
    }

    private void sendCollected(int channel, boolean text, byte[] message) {
        if (!ended && !send(channel, text, message, tools.nowNanos())) {
            events.dataChannelsClosed(false);
        }
    }

    /** Closes the channels behind what was sent; false if there is nothing to wait for. */
    boolean leave(long delayNanos, long nowNanos) {
        if (ended || opened == 0 || backlog != null) {
            return false;
        }
        end.leave(nowNanos);
        endMessages();
        closeAtNanos = nowNanos + delayNanos;
        closeIfDue(nowNanos);
        return !dataChannels.isAllClosed();
    }

    private void closeIfDue(long nowNanos) {
        if (nowNanos >= closeAtNanos) {
            closeAtNanos = Long.MAX_VALUE;
            dataChannels.closeAll(nowNanos);
            tally.settle();
        }
    }

    private void left() {
        end.left(tools.nowNanos());
        session.reschedule();
    }

    private void endMessages() {
        if (messages != null) {
            messages.close();
        }
    }

    void onTimer(long nowNanos) {
        if (nowNanos >= nextDeadlineNanos()) {
            closeIfDue(nowNanos);
            dataChannels.onDeadline(nowNanos);
            tally.settle();
        }
    }

    long nextDeadlineNanos() {
        return ended || backlog != null ? Long.MAX_VALUE : Math.min(closeAtNanos, dataChannels.nextDeadlineNanos());
    }

    List<ChannelOffer> offers() {
        return offers;
    }

    Optional<MessagingTerms> messaging() {
        return Optional.ofNullable(messages).map(SessionMessages::terms);
    }

    DataChannelTally tally() {
        return tally;
    }

    void close() {
        if (!ended) {
            ended = true;
            endMessages();
            if (backlog != null) {
                backlog.discard();
            }
            dataChannels.abort();
            tally.settle();
        }
    }

    /** What the client has not got yet. */
    int waitingBytes() {
        return ended
                ? 0
                : dataChannels.waitingBytes() + (backlog == null ? 0 : backlog.bytes())
                        + (messages == null ? 0 : messages.earlyBytes());
    }

    /** There is no memory for what it holds. */
    void evict() {
        if (backlog != null) {
            // The owner hears of it if they are to go on here.
            backlog.discard();
            dataChannels.abort();
        } else if (!ended) {
            dataChannels.onEvicted();
            tally.settle();
        }
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
        if (backlog == null) {
            toClient.onData(bytes, offset, length);
        }
    }

    @Override
    public void opened(int channel) {
        opened++;
        if (messages != null) {
            messages.opened(channel);
        }
        if (opened == offers.size()) {
            events.dataChannelsOpened();
        }
    }

    @Override
    public void received(int channel, boolean text, byte[] message) {
        if (!end.isLeaving() && (messages == null || !messages.received(channel, message))) {
            events.dataChannelMessage(channel, message);
        }
    }

    /** A client that closes one leaves: no SDK does so while its connection is to live. */
    @Override
    public void closed(int channel) {
        endMessages();
        if (!end.isLeaving()) {
            events.dataChannelsClosed(true);
        } else if (dataChannels.isAllClosed()) {
            left();
        }
    }

    @Override
    public void ended(SctpEnd why) {
        ended = true;
        endMessages();
        if (why == SctpEnd.OUT_OF_MEMORY) {
            tools.counters().increment(LoopCounter.SCTP_OUT_OF_MEMORY);
        }
        if (end.isLeaving()) {
            left();
            return;
        }
        events.dataChannelsClosed(switch (why) {
            case ABORTED, SHUT_DOWN -> true;
            case RESTARTED, NO_PROGRESS, VIOLATED, NOT_SUPPORTED, OUT_OF_MEMORY -> false;
        });
    }
}
