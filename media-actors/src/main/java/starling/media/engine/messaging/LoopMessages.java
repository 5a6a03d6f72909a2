package starling.media.engine.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import starling.core.datachannel.DataChannels;
import starling.core.id.BundleId;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.messaging.FormedMessage;
import starling.core.messaging.MessageDeflater;
import starling.core.messaging.MessageForm;
import starling.core.messaging.MessageInflater;
import starling.core.messaging.MessageLabel;
import starling.core.messaging.Receipt;
import starling.core.messaging.Receivers;
import starling.core.sctp.MessageBytes;
import starling.core.settings.SenderLimits;
import starling.core.stream.ReceiveLimit;
import starling.media.engine.LoopCounter;
import starling.media.engine.loop.LoopTools;

/**
 * The messages that clients of a loop send to others, and those that its readers get. They wait by sender and are handed out in portions,
 * so that media never waits long; the order of what comes from one sender stays. Used by its loop's thread alone.
 */
public final class LoopMessages {
    /** Messages for single readers in one turn, of which each costs up to 20 µs. */
    public static final int PORTION = 64;
    private static final int NANOS_PER_UNIT = 20_000;
    /** To compress so many bytes costs about as much. */
    private static final int BYTES_PER_UNIT = 2048;
    /** And so it does to read a list of so many receivers, or to look for so many readers in one. */
    private static final int IDS_PER_UNIT = 64;
    private static final int FORMS = MessageForm.values().length;
    /** Expanding what somebody has compressed in earnest takes less for each byte that comes out. */
    private static final int NANOS_PER_BYTE = 20;
    /** So much may have to be done for a byte that goes in. Time beyond that went elsewhere. */
    private static final int MAX_EFFORT = 16;

    /**
     * A message as a client of this loop has sent it.
     *
     * @param listed whether it begins with a list of receivers, once it is expanded
     * @param receipt takes the outcome, if the client has asked for it
     */
    private record Sent(MessageSender sender, MessageLabel label, long number, boolean compressed, boolean listed,
            byte[] bytes, @Nullable Consumer<Receipt> receipt) {

        void answer(Receipt outcome) {
            if (receipt != null) {
                receipt.accept(outcome);
            }
        }
    }

    private final LoopTools tools;
    private final MessageRoutes routes;
    private final UnreadMessages unread;
    private final LongSupplier clock;
    private final LabelReaders readers;
    private final SenderQueues queues = new SenderQueues();
    private final List<Runnable> flushes = new ArrayList<>();
    /** Null until there is something to say. */
    private MessageDeflater deflater;
    private MessageInflater inflater;
    /** The message that is just being expanded, or null. Other messages wait for it, media does not. */
    private Expansion expansion;
    /** Of this turn's portion. */
    private int spent;

    /**
     * @param routes of the node
     * @param unread counts what the readers of this loop hold
     */
    public LoopMessages(LoopTools tools, MessageRoutes routes, UnreadMessages unread) {
        this(tools, routes, unread, System::nanoTime);
    }

    /** @param clock that goes on within a turn */
    LoopMessages(LoopTools tools, MessageRoutes routes, UnreadMessages unread, LongSupplier clock) {
        this.tools = tools;
        this.routes = routes;
        this.unread = unread;
        this.clock = clock;
        this.readers = new LabelReaders(this, routes);
        routes.settling().add(done -> tools.commands().tell(() -> queues.afterAll(done)));
    }

    /** Of the node. */
    public Settling settling() {
        return routes.settling();
    }

    /** For a client that is about to come from another node, or to go to one. */
    public MessageMove move(MessageSender sender) {
        return new MessageMove(tools, routes.settling().saidAnywhere(), queues, sender);
    }

    /**
     * Somebody who may say something to others.
     *
     * @param onRefused called for each of its messages that goes nowhere
     */
    public MessageSender sender(ConnectionId connection, BundleId bundle, SenderLimits limits, Runnable onRefused) {
        ReceiveLimit limit = new ReceiveLimit(limits.kilobitsPerSecond(), limits.packetsPerSecond(), tools.nowNanos());
        return new MessageSender(connection, bundle, limit, routes.ofSender(), onRefused);
    }

    /** Gets what others send from now on. */
    public void add(MessageLabel label, MessageReader reader) {
        readers.add(label, reader);
    }

    /** Gets nothing that is sent from now on. */
    public void remove(MessageLabel label, MessageReader reader) {
        readers.remove(label, reader);
    }

    /**
     * A client of this loop says something to all.
     *
     * @param message as it came; belongs to the loop from now on
     */
    public void send(MessageSender sender, MessageLabel label, boolean compressed, byte[] message) {
        send(new Sent(sender, label, sender.nextNumber(), compressed, false, message, null));
    }

    /**
     * The same to the {@link Receivers} whom the message lists at its beginning. It takes the way of one to all, to each loop that has readers
     * of the label: so it keeps its place among them, finds who moves, and nothing that its sender can see depends on who is there.
     */
    public void sendToListed(MessageSender sender, MessageLabel label, boolean compressed, byte[] message) {
        send(new Sent(sender, label, sender.nextNumber(), compressed, true, message, null));
    }

    /** For an uncompressed message whose sender waits for the outcome, and pauses as the receipts say. */
    public void sendWithReceipt(MessageSender sender, MessageLabel label, boolean listed, byte[] message,
            Consumer<Receipt> receipt) {
        send(new Sent(sender, label, sender.nextNumber(), false, listed, message, receipt));
    }

    private void send(Sent sent) {
        tools.counters().increment(LoopCounter.MESSAGES_FROM_CLIENTS);
        MessageSender sender = sent.sender;
        SenderQueues.Step step = admit(sent.bytes.length, sender.waiting(), () -> refused(sent), () -> take(sent));
        if (step != null) {
            sender.add(step, queues);
        }
    }

    /** A client of another node says something. What one sender says there always comes to the same loop. */
    public void accept(ClientMessage message) {
        WaitingBytes waiting = routes.ofOtherNode(message.sender());
        SenderQueues.Step step = admit(message.sizeBytes(), waiting,
                () -> routes.labels().refused(message.label(), this),
                () -> handToLoops(message, null, waiting));
        if (step != null) {
            queues.add(message.sender(), step);
        }
    }

    private void refused(Sent sent) {
        sent.sender.refuse();
        sent.answer(Receipt.REFUSED);
        routes.labels().refused(sent.label, this);
    }

    /**
     * @param work false: the message goes nowhere
     * @return null: there is no room for it to wait
     */
    private SenderQueues.@Nullable Step admit(int bytes, WaitingBytes waiting, Runnable onRefused,
            BooleanSupplier work) {
        if (!waiting.hold(bytes)) {
            refuse(onRefused);
            return null;
        }
        return () -> {
            waiting.release(bytes);
            if (!work.getAsBoolean()) {
                refuse(onRefused);
            }
            return true;
        };
    }

    private void refuse(Runnable onRefused) {
        tools.counters().increment(LoopCounter.MESSAGES_NOT_FORWARDED);
        onRefused.run();
    }

    /** @return false: it goes nowhere */
    private boolean take(Sent sent) {
        ReceiveLimit limit = sent.sender.limit();
        if (!(sent.receipt == null
                ? limit.admits(tools.nowNanos())
                : limit.admits(tools.nowNanos(), Receipt.WINDOW_BYTES, Receipt.WINDOW_MESSAGES))) {
            return false;
        }
        if (sent.compressed) {
            expansion = new Expansion(sent);
            return true;
        }
        limit.onPacket(sent.bytes.length, tools.nowNanos());
        boolean forwarded = forward(sent, sent.bytes);
        if (forwarded) {
            sent.answer(Receipt.ACCEPTED);
        }
        return forwarded;
    }

    private boolean forward(Sent sent, byte[] expanded) {
        MessageSender sender = sent.sender;
        ClientMessage whole = new ClientMessage(sent.label, sender.connection(), sender.bundle(), sent.number,
                expanded);
        ClientMessage message = sent.listed ? toListed(whole) : whole;
        if (message == null) {
            return false;
        }
        if (!routes.relay().send(message, tools.nowNanos())) {
            tools.counters().increment(LoopCounter.MESSAGES_NOT_RELAYED);
        }
        return handToLoops(message, sent.compressed ? sent.bytes : null, sender.waiting());
    }

    private @Nullable ClientMessage toListed(ClientMessage whole) {
        // By what the list says it has: ids that are nobody's take as long to read.
        spent += whole.bytes().length == 0 ? 0 : Byte.toUnsignedInt(whole.bytes()[0]) / IDS_PER_UNIT;
        ClientMessage message = whole.toListed();
        if (message != null) {
            tools.counters().add(LoopCounter.MESSAGE_RECEIVERS_CHOSEN, message.receivers().count());
        }
        return message;
    }

    /**
     * @param sent compressed by the sender, or null
     * @return false: too much waits
     */
    private boolean handToLoops(ClientMessage message, byte @Nullable [] sent, WaitingBytes waiting) {
        List<MessageRoutes.Route> ways = routes.of(message.label());
        int forms = MessageForm.NONE;
        for (MessageRoutes.Route way : ways) {
            forms |= way.forms();
        }
        if (forms == MessageForm.NONE) {
            return true;
        }
        FormedMessage formed = FormedMessage.of(message, sent, forms, deflater());
        spent += formed.heldBytes() / BYTES_PER_UNIT;
        if (!waiting.hold(formed.heldBytes())) {
            return false;
        }
        Parcel parcel = new Parcel(formed, waiting, ways.size());
        for (MessageRoutes.Route way : ways) {
            if (way.loop() == this) {
                // Before more of the same sender is expanded.
                queues.addFirst(message.sender(), new Handout(parcel));
            } else {
                way.loop().tell(parcel);
            }
        }
        return true;
    }

    /** Any thread. How much comes this way is limited by what may wait. */
    private void tell(Parcel parcel) {
        tools.commands().tell(() -> queues.add(parcel.message.message().sender(), new Handout(parcel)));
    }

    private MessageDeflater deflater() {
        if (deflater == null) {
            deflater = new MessageDeflater();
        }
        return deflater;
    }

    /** For who has taken something: sends it once this turn's portion is complete, so that messages share packets. */
    public void flushLater(Runnable flush) {
        flushes.add(flush);
    }

    /** Whether nothing waits. What other nodes say is heard at the end of a turn, and handed out in the next. */
    public boolean isIdle() {
        return expansion == null && queues.isEmpty();
    }

    /** Hands out a portion of what waits; returns how much that was, 0: nothing waited. */
    public int handOut() {
        spent = 0;
        while (spent < PORTION && !isIdle()) {
            spent++;
            guard(expansion == null ? queues::run : expansion::step);
        }
        for (int i = 0; i < flushes.size(); i++) {
            guard(flushes.get(i));
        }
        flushes.clear();
        return spent;
    }

    /** One that fails does not keep the others from theirs. */
    private void guard(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            tools.onDefect(e);
        }
    }

    /** Goes on in steps, as streams can be made that hold nothing and take a hundred times as long as others. */
    private final class Expansion {
        private final Sent sent;
        private long tookNanos;

        Expansion(Sent sent) {
            this.sent = sent;
            inflater = inflater == null ? new MessageInflater() : inflater;
            inflater.begin(sent.bytes);
        }

        void step() {
            expansion = null; // whatever happens, others go on
            long began = clock.getAsLong();
            boolean over = inflater.step();
            long took = clock.getAsLong() - began;
            tookNanos += took;
            spent += (int) (took / NANOS_PER_UNIT);
            if (!over) {
                expansion = this;
                return;
            }
            byte[] bytes = inflater.result();
            sent.sender.limit().onPacket(cost(bytes), tools.nowNanos());
            if (bytes == null || !forward(sent, bytes)) {
                refuse(() -> refused(sent));
            }
        }

        /** What it counts for, in bytes: as many as came out, or more if it was slow. */
        private int cost(byte[] bytes) {
            // What is damaged at its end costs as much as the largest.
            int expanded = bytes == null ? DataChannels.MAX_MESSAGE_BYTES : bytes.length;
            return (int) Math.max(expanded,
                    Math.min(tookNanos / NANOS_PER_BYTE, (long) MAX_EFFORT * sent.bytes.length));
        }
    }

    /** A message, and those here who get it. */
    private final class Handout implements SenderQueues.Step {
        private final Parcel parcel;
        private final LabelReaders.Group to;
        /** As readers here have got it. */
        private final MessageBytes[] shared = new MessageBytes[FORMS];
        private int next;

        Handout(Parcel parcel) {
            this.parcel = parcel;
            this.to = readers.of(parcel.message.message().label());
        }

        @Override
        public boolean run() {
            BundleId sender = parcel.message.message().bundle();
            Receivers receivers = parcel.message.message().receivers();
            while (next < to.size() && spent < PORTION) {
                MessageReader reader = to.get(next++);
                if (!reader.bundle().equals(sender) && (!receivers.areChosen() || isChosen(reader, receivers))) {
                    spent++;
                    guard(() -> reader.take(parcel.message.message(), shared(reader.form())));
                }
            }
            boolean done = next == to.size();
            if (done) {
                parcel.done();
            }
            return done;
        }

        private boolean isChosen(MessageReader reader, Receivers receivers) {
            spent += next % IDS_PER_UNIT == 0 ? 1 : 0;
            boolean chosen = receivers.include(reader.connection());
            tools.counters().add(LoopCounter.MESSAGE_RECEIVERS_FOUND, chosen ? 1 : 0);
            return chosen;
        }

        private MessageBytes shared(MessageForm form) {
            byte[] bytes = parcel.message.bytes(form);
            int place = form.ordinal();
            if (shared[place] == null && bytes != null) {
                shared[place] = unread.share(bytes);
            }
            return shared[place];
        }
    }
}
