package starling.media.engine.session;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import starling.core.datachannel.ChannelOffer;
import starling.core.datachannel.DataChannels;
import starling.core.datachannel.DataChannelsState;
import starling.core.id.BundleId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.MessageForm;
import starling.core.messaging.MessageLabel;
import starling.core.messaging.MessagingChannel;
import starling.core.messaging.MessagingTerms;
import starling.core.messaging.Receipt;
import starling.core.sctp.MessageBytes;
import starling.media.engine.LabelCounter;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.messaging.Backlog;
import starling.media.engine.messaging.DeclaredLabels;
import starling.media.engine.messaging.LabelTally;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.messaging.MessageMove;
import starling.media.engine.messaging.MessageReader;
import starling.media.engine.messaging.MessageSender;
import starling.media.engine.way.SessionTools;

/** What one client says to the others of its channel, and gets of them, by the data channels that it has declared. One loop's thread. */
final class SessionMessages {
    /** Of the messages that wait for a joining client's data channels to open. Later ones are dropped. */
    private static final int MAX_EARLY_BYTES = 4 << 20;

    private final SessionTools session;
    private final LoopTools tools;
    private final LoopMessages loop;
    private final DeclaredLabels labels;
    private final MessagingTerms terms;
    private final DataChannels dataChannels;
    private final DataChannelTally tally;
    private final Runnable flush = this::flush;
    private final MessageSender sender;
    /** By the data channel's place; null where the channel is for something else. */
    private final Declared[] declared;
    /** Null unless the client is changing its node, or has just done so. */
    private @Nullable MessageMove move;
    /** Where messages wait while the data channels stand still; else null. */
    private @Nullable Backlog backlog;
    private boolean flushes;
    private boolean closed;

    /** @param offers all data channels of the client */
    SessionMessages(SessionTools session, LoopMessages loop, DeclaredLabels labels, List<ChannelOffer> offers,
            MessagingTerms terms, DataChannels dataChannels, DataChannelTally tally) {
        this.session = session;
        this.tools = session.loop();
        this.loop = loop;
        this.labels = labels;
        this.terms = terms;
        this.dataChannels = dataChannels;
        this.tally = tally;
        this.sender = loop.sender(session.id(), terms.bundle(), session.limits(), tally::refused);
        this.declared = new Declared[offers.size()];
        for (MessagingChannel channel : terms.channels()) {
            int place = offers.indexOf(channel.offer());
            if (place >= 0) {
                declared[place] = new Declared(place, channel);
            }
        }
        tally.onGivenUp(this::countGivenUp);
    }

    MessagingTerms terms() {
        return terms;
    }

    /** Asks for the messages of its labels. A joining client does so before its handshake, so that other nodes know of it when it is announced. */
    void subscribe() {
        labels().forEach(Declared::subscribe);
    }

    /** The client is about to be announced, and its data channels open some round trips later. Its messages wait until then. */
    void connected() {
        labels().forEach(one -> one.early = new Backlog());
    }

    void opened(int channel) {
        Declared one = declared[channel];
        if (one == null || closed) {
            return;
        }
        one.subscribe();
        one.answer(Receipt.READY, new byte[0]);
        Backlog early = one.early;
        one.early = null;
        if (early != null) {
            early.deliver();
        }
    }

    /** What waits for data channels that are not open yet. */
    int earlyBytes() {
        return labels().mapToInt(one -> one.early == null ? 0 : one.early.bytes()).sum();
    }

    private Stream<Declared> labels() {
        return Arrays.stream(declared).filter(Objects::nonNull);
    }

    /** The client has sent something; false if that channel is for something else. */
    boolean received(int channel, byte[] message) {
        Declared one = declared[channel];
        if (one == null) {
            return false;
        }
        one.counts.received(message);
        if (!one.channel.sends() || !session.session().sending().messages()) {
            tools.counters().increment(LoopCounter.MESSAGES_NOT_FORWARDED);
            tally.refused();
            one.counts.add(LabelCounter.REFUSED_MESSAGE, 1);
            one.answer(Receipt.FORBIDDEN, message);
        } else if (one.channel.hasReceipts()) {
            loop.sendWithReceipt(sender, one.label, one.channel.namesReceivers(), message,
                    receipt -> one.answer(receipt, message));
        } else if (one.channel.namesReceivers()) {
            loop.sendToListed(sender, one.label, one.channel.compressed(), message);
        } else {
            loop.send(sender, one.label, one.channel.compressed(), message);
        }
        return true;
    }

    /** The client is still on another node: what others say is collected for it. */
    void expect(Backlog collected) {
        backlog = collected;
        subscribe();
        move().expect();
    }

    boolean isListening() {
        return move != null && move.isListening();
    }

    /** It has come, and the data channels are what they were there. {@link #goOn} follows. */
    void arrive(DataChannelsState.Exchange state, long nowNanos) {
        for (Declared one : declared) {
            if (one != null) {
                one.givenUp = dataChannels.givenUp(one.place);
            }
        }
        move().arrive(state, nowNanos);
    }

    void prepareToLeave(long nowNanos) {
        move().prepareToLeave(nowNanos);
    }

    boolean canLeave() {
        return !closed && (move == null || move.canLeave());
    }

    /** @param collected what others say from now on, in case the client stays */
    DataChannelsState.Exchange freeze(Backlog collected) {
        backlog = collected;
        return tally.state(sender.said(), move().leave());
    }

    /** The client does not leave after all. */
    void stay() {
        if (move != null) {
            move.stay();
        }
    }

    /** The data channels take messages again. */
    void goOn() {
        backlog = null;
    }

    private MessageMove move() {
        if (move == null) {
            move = loop.move(sender);
        }
        return move;
    }

    /** False: the client has got it on another node. */
    private boolean isNew(ConnectionId from, long number) {
        if (move != null && move.isOver()) {
            move = null;
        }
        return move == null || move.isNew(from, number);
    }

    /** It gets nothing of others any more. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (move != null) {
            move.close();
        }
        for (Declared one : declared) {
            if (one != null) {
                loop.remove(one.label, one);
                if (one.early != null) {
                    one.early.discard();
                }
                labels.leave(one.label, one.channel.receives(), one.channel.sends());
            }
        }
    }

    private void countGivenUp() {
        for (Declared one : declared) {
            if (one != null) {
                one.countGivenUp();
            }
        }
    }

    private final class Declared implements MessageReader {
        private final int place;
        private final MessagingChannel channel;
        private final MessageLabel label;
        private final MessageForm form;
        private final LabelTally counts;
        private long givenUp;
        private boolean subscribed;
        /** Null unless the client is connected and this data channel is not open yet. */
        private @Nullable Backlog early;

        Declared(int place, MessagingChannel channel) {
            this.place = place;
            this.channel = channel;
            this.label = new MessageLabel(session.channel(), channel.label());
            this.form = MessageForm.of(channel);
            this.counts = labels.enter(label, loop, channel.receives(), channel.sends());
        }

        private void subscribe() {
            if (channel.receives() && !subscribed) {
                subscribed = true;
                loop.add(label, this);
            }
        }

        /** A receipt that finds no room is left out: its client does not read. */
        private void answer(Receipt receipt, byte[] message) {
            if (channel.hasReceipts() && !closed) {
                answer(receipt.write(session.id(), message, sender.pauseNanos(tools.nowNanos())));
            }
        }

        private void answer(byte[] receipt) {
            if (backlog != null) {
                backlog.add(MessageBytes.own(receipt), false, () -> answer(receipt));
            } else if (dataChannels.queue(place, false, receipt, tools.nowNanos())) {
                flushLater();
            }
        }

        @Override
        public ConnectionId connection() {
            return session.id();
        }

        @Override
        public BundleId bundle() {
            return terms.bundle();
        }

        @Override
        public MessageForm form() {
            return form;
        }

        @Override
        public void take(ClientMessage said, MessageBytes message) {
            take(said.sender(), said.number(), message);
        }

        /** Without the rest of what was said: a backlog would hold its list of receivers, and not count it. */
        private void take(ConnectionId from, long number, MessageBytes message) {
            if (closed) {
                return;
            }
            if (backlog != null) {
                collect(backlog, from, number, message);
            } else if (early != null) {
                if (earlyBytes() > MAX_EARLY_BYTES || !early.add(message, false, () -> take(from, number, message))) {
                    dropped();
                }
            } else if (dataChannels.isOpen(place) && isNew(from, number)) {
                queue(message);
            }
        }

        private void collect(Backlog collected, ConnectionId from, long number, MessageBytes message) {
            if (move().collects()
                    && !collected.add(message, channel.offer().isReliable(), () -> take(from, number, message))) {
                dropped();
            }
        }

        private void queue(MessageBytes message) {
            if (message == null || message.length() > dataChannels.maxMessageBytes()) {
                tools.counters().increment(LoopCounter.MESSAGES_TOO_LARGE);
                dropped();
            } else if (dataChannels.queue(place, message, tools.nowNanos())) {
                tools.counters().increment(LoopCounter.MESSAGES_TO_CLIENTS);
                counts.sent(message.bytes());
                flushLater();
            } else if (dataChannels.isOpen(place)) {
                giveUp();
            }
        }

        /** Nothing may be left out on this channel, and there is no room for more. */
        private void giveUp() {
            tools.counters().increment(LoopCounter.MESSAGES_REFUSED);
            dropped();
            close();
            session.events().messagesUnread(channel.label());
        }

        private void dropped() {
            tally.dropped();
            counts.add(LabelCounter.DROPPED_MESSAGE, 1);
        }

        /** What was on its way, and may be left out. */
        private void countGivenUp() {
            long now = dataChannels.givenUp(place);
            counts.add(LabelCounter.DROPPED_MESSAGE, now - givenUp);
            givenUp = now;
        }
    }

    private void flushLater() {
        if (!flushes) {
            flushes = true;
            loop.flushLater(flush);
        }
    }

    private void flush() {
        flushes = false;
        if (backlog == null) {
            dataChannels.flush(tools.nowNanos());
            tally.settle();
            session.reschedule();
        }
    }
}
