package starling.media.engine.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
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
    private static final int FORMS = MessageForm.values().length;
    /** Expanding what somebody has compressed in earnest takes less for each byte that comes out. */
    private static final int NANOS_PER_BYTE = 20;
    /** So much may have to be done for a byte that goes in. Time beyond that went elsewhere. */
    private static final int MAX_EFFORT = 16;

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
     * A client of this loop says something.
     *
     * @param message as it came; belongs to the loop from now on
     */
    public void send(MessageSender sender, MessageLabel label, boolean compressed, byte[] message) {
        tools.counters().increment(LoopCounter.MESSAGES_FROM_CLIENTS);
        long number = sender.nextNumber();
        SenderQueues.Step step = admit(message.length, sender.waiting(), () -> refused(sender, label),
                () -> take(sender, label, number, compressed, message));
        if (step != null) {
            sender.add(step, queues);
        }
    }

    /** A client of another node says something. What one sender says there always comes to the same loop. */
    public void accept(ClientMessage message) {
        WaitingBytes waiting = routes.ofOtherNode(message.sender());
        SenderQueues.Step step = admit(message.bytes().length, waiting,
                () -> routes.labels().refused(message.label(), this),
                () -> handToLoops(message, null, waiting));
        if (step != null) {
            queues.add(message.sender(), step);
        }
    }

    private void refused(MessageSender sender, MessageLabel label) {
        sender.refuse();
        routes.labels().refused(label, this);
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
    private boolean take(MessageSender sender, MessageLabel label, long number, boolean compressed, byte[] sent) {
        if (!sender.limit().admits(tools.nowNanos())) {
            return false;
        }
        if (compressed) {
            expansion = new Expansion(sender, label, number, sent);
            return true;
        }
        sender.limit().onPacket(sent.length, tools.nowNanos());
        return forward(sender, label, number, sent, null);
    }

    private boolean forward(MessageSender sender, MessageLabel label, long number, byte[] bytes,
            byte @Nullable [] sent) {
        ClientMessage message = new ClientMessage(label, sender.connection(), sender.bundle(), number, bytes);
        if (!routes.relay().send(message)) {
            tools.counters().increment(LoopCounter.MESSAGES_NOT_RELAYED);
        }
        return handToLoops(message, sent, sender.waiting());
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
        private final MessageSender sender;
        private final MessageLabel label;
        private final long number;
        private final byte[] sent;
        private long tookNanos;

        Expansion(MessageSender sender, MessageLabel label, long number, byte[] sent) {
            this.sender = sender;
            this.label = label;
            this.number = number;
            this.sent = sent;
            inflater = inflater == null ? new MessageInflater() : inflater;
            inflater.begin(sent);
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
            sender.limit().onPacket(cost(bytes), tools.nowNanos());
            if (bytes == null || !forward(sender, label, number, bytes, sent)) {
                refuse(() -> refused(sender, label));
            }
        }

        /** What it counts for, in bytes: as many as came out, or more if it was slow. */
        private int cost(byte[] bytes) {
            // What is damaged at its end costs as much as the largest.
            int expanded = bytes == null ? DataChannels.MAX_MESSAGE_BYTES : bytes.length;
            return (int) Math.max(expanded, Math.min(tookNanos / NANOS_PER_BYTE, (long) MAX_EFFORT * sent.length));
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
            while (next < to.size() && spent < PORTION) {
                MessageReader reader = to.get(next++);
                if (!reader.bundle().equals(sender)) {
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
