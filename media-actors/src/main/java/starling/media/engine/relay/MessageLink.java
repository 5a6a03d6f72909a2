package starling.media.engine.relay;

import java.util.ArrayDeque;
import java.util.List;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.messaging.ClientMessage;
import starling.core.relay.RelayBody;
import starling.core.relay.RelayMessage;
import starling.core.relay.RoutedMessage;
import starling.core.sctp.MessageBytes;
import starling.core.sctp.Reliability;
import starling.core.sctp.SctpAssociation;
import starling.core.sctp.SctpEnd;
import starling.core.sctp.SctpLimits;
import starling.core.sctp.SctpOutput;
import starling.core.sctp.SctpStream;
import starling.media.engine.LoopCounter;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.loop.LoopTools;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.messaging.LoopMessages;
import starling.media.engine.messaging.WaitingBytes;

/**
 * What clients here and clients of one other node say to each other: an SCTP association in the datagrams between one loop of each. It
 * begins anew whenever it ends. All its work waits for the end of the loop's turn, behind media. Used by its loop's thread alone, but
 * for {@link #wants}, {@link #offer} and what else says so.
 */
final class MessageLink implements SctpOutput, TimerWheel.Expiry {
    /** What may be on its way to the other node, beyond which messages are lost for the clients there. */
    static final int MAX_WAITING_BYTES = 16 << 20;
    private static final SctpLimits LIMITS = new SctpLimits(RoutedMessage.MAX_SIZE, MAX_WAITING_BYTES,
            MAX_WAITING_BYTES);
    private static final int PORT = 5000;
    /** By which the other node tells apart what comes; {@link LinkSettling} has further ones. */
    private static final int LABELS = 1;
    private static final int MESSAGE = 2;
    private static final int ROUTED = 7;
    private static final int ACKNOWLEDGEMENT = 8;
    /** Senders take turns by stream. The first one is for labels. */
    static final int STREAMS = 64;

    private final LoopTools tools;
    private final LoopMessages messages;
    private final NodeMessages node;
    private final RelayEndpoint peer;
    private final boolean usesTree;
    private final RelayLink way;
    private final RoutedOutbox outbox;
    private final RoutedInbox inbox;
    private final LinkSettling settling;
    private final TimerWheel.Timer timer = new TimerWheel.Timer(this);
    private final Runnable turn = this::turn;
    private final ArrayDeque<PacketBuffer> arrived = new ArrayDeque<>();
    private final SctpStream[] streams = new SctpStream[STREAMS];
    /** On their way from other loops to this one. */
    private final WaitingBytes offered = new WaitingBytes(MAX_WAITING_BYTES);
    /** Labels that are read there. */
    private final LabelMarks wanted = new LabelMarks();
    /** Labels that are read here, as the other node knows; null: nobody knows what it does. */
    private LabelMarks told;
    private boolean labelsChanged;
    private SctpAssociation association;
    private volatile boolean established;
    private boolean ended = true;
    private boolean hasTurn;
    private boolean closed;

    MessageLink(LoopTools tools, LoopMessages messages, NodeMessages node, RelayEndpoint peer, boolean usesTree,
            RelayLink way) {
        this.tools = tools;
        this.messages = messages;
        this.node = node;
        this.peer = peer;
        this.usesTree = usesTree;
        this.way = way;
        this.outbox = new RoutedOutbox(peer.nodeKey(), () -> tools.commands().tell(this::wake));
        this.inbox = new RoutedInbox(node.early(), this::deliver);
        this.settling = new LinkSettling(tools, messages.settling(), this::wake);
        node.add(this);
        begin();
        wake();
    }

    private void begin() {
        ended = false;
        told = null;
        tools.counters().add(LoopCounter.MESSAGES_NOT_RELAYED, outbox.reset(node.nextEpoch(), tools.nowNanos()));
        association = new SctpAssociation(PORT, PORT, LIMITS, tools.random(),
                node.waiting().open(this, () -> tools.commands().tell(this::evict)), this);
        for (int id = 0; id < STREAMS; id++) {
            streams[id] = association.open(id, id == 0);
        }
        association.connect(tools.nowNanos());
    }

    RelayEndpoint peer() {
        return peer;
    }

    /** See {@link RelayPeer#usesTree}. */
    boolean usesTree() {
        return usesTree;
    }

    RoutedOutbox outbox() {
        return outbox;
    }

    /** Any thread: whether the node has acknowledged in time lately, so that it may forward messages and get forwarded ones. */
    boolean isResponsive(long nowNanos) {
        return established && !outbox.hasTimedOut(nowNanos);
    }

    static int streamOf(ConnectionId sender) {
        return 1 + sender.spread(STREAMS - 1);
    }

    /** Any thread: whether somebody there may receive labels with this mark. */
    boolean wants(int mark) {
        return wanted.has(mark);
    }

    /**
     * Any thread.
     *
     * @param message as {@link RelayMessage} writes it
     * @param sharers how many nodes get the same array
     * @return false: too much waits
     */
    boolean offer(int stream, byte[] message, int sharers) {
        return onLoop(message.length, () -> tools.counters().add(LoopCounter.MESSAGES_NOT_RELAYED,
                send(streams[stream], MESSAGE, MessageBytes.partOf(message, sharers)) ? 0 : 1));
    }

    /** Any thread. {@code onQueued} runs on the link's loop, unless too much waits. */
    void offer(int stream, RoutedMessage message, Runnable onQueued) {
        onLoop(message.message().length, () -> {
            if (send(streams[stream], ROUTED, MessageBytes.own(message.write()))) {
                onQueued.run();
            }
        });
    }

    private boolean onLoop(int bytes, Runnable work) {
        if (!offered.hold(bytes)) {
            return false;
        }
        tools.commands().tell(() -> {
            offered.release(bytes);
            work.run();
        });
        return true;
    }

    private boolean send(SctpStream stream, int payloadId, MessageBytes message) {
        boolean taken = hasRoom(stream, message.bytes().length)
                && association.queue(stream, payloadId, message, Reliability.FULL, tools.nowNanos());
        if (taken) {
            settling.onMessage(stream);
            tools.counters().increment(LoopCounter.MESSAGES_TO_NODES);
        }
        wake();
        return taken;
    }

    /** Sends unacknowledged messages directly. The peer waits for every number, so one that finds no room is sent without its content. */
    private void resend(boolean all) {
        long nowNanos = tools.nowNanos();
        for (RoutedOutbox.Entry entry : outbox.poll(all, nowNanos)) {
            SctpStream stream = streams[entry.stream];
            List<RoutedMessage.Target> target = List.of(entry.target);
            if (!send(stream, ROUTED, MessageBytes.own(node.routed(target, entry.message).write()))) {
                tools.counters().increment(LoopCounter.MESSAGES_NOT_RELAYED);
                if (!association.queue(stream, ROUTED, node.routed(target, new byte[0]).write(), Reliability.FULL,
                        nowNanos)) {
                    evict();
                    return;
                }
            }
        }
    }

    /** On each stream as much may wait as is free beside it: who says too much leaves room for others. */
    private boolean hasRoom(SctpStream stream, int bytes) {
        if (usesTree && stream.waitingBytes() > node.maxRoutedBytesOfStream()) {
            return false;
        }
        int free = MAX_WAITING_BYTES;
        for (SctpStream each : streams) {
            free -= each.waitingBytes();
        }
        return stream.waitingBytes() + bytes <= free;
    }

    /** Any thread: others are read here than before. */
    void onLabels() {
        tools.commands().tell(() -> {
            labelsChanged = true;
            wake();
        });
    }

    /** Any thread: see {@link NodeMessages#afterHandedOut}. It takes the way of what was offered. */
    void afterHandedOut(Runnable done) {
        tools.commands().tell(() -> {
            if (closed) {
                done.run();
            } else {
                settling.onRouted(outbox.pollUsedStreams());
                resend(true); // a fence covers only what is ahead of it in this association
                settling.afterHandedOut(done);
            }
        });
    }

    /** Any thread: see {@link NodeMessages#afterOthersSettled}. */
    void afterSettled(Runnable done) {
        tools.commands().tell(() -> {
            if (closed) {
                done.run();
            } else {
                // Another loop may have marked a label, and not have said so yet.
                labelsChanged = true;
                settling.afterSettled(done);
            }
        });
    }

    /** A packet from there: kept until media has gone. */
    void onPacket(PacketBuffer packet) {
        arrived.add(packet);
        wake();
    }

    @Override
    public void onTimer(long nowNanos) {
        wake();
    }

    private void wake() {
        if (!hasTurn && !closed) {
            hasTurn = true;
            messages.flushLater(turn);
        }
    }

    private void turn() {
        hasTurn = false;
        if (closed) {
            return;
        }
        long nowNanos = tools.nowNanos();
        for (PacketBuffer packet = arrived.poll(); packet != null; packet = arrived.poll()) {
            outbox.onHeard(nowNanos);
            receive(packet, nowNanos);
            tools.packets().give(packet);
        }
        if (nowNanos >= association.nextDeadlineNanos()) {
            association.onDeadline(nowNanos);
        }
        if (labelsChanged && association.isEstablished()) {
            tellLabels(nowNanos);
        }
        resend(false);
        if (nowNanos >= inbox.deadlineNanos()) {
            association.queue(streams[0], ACKNOWLEDGEMENT, inbox.acknowledgement(), Reliability.FULL, nowNanos);
        }
        settling.write(association, streams, !labelsChanged);
        association.flush(nowNanos);
        if (ended) {
            begin();
        }
        way.flush();
        tools.timers().schedule(timer,
                Math.min(association.nextDeadlineNanos(), Math.min(outbox.deadlineNanos(), inbox.deadlineNanos())));
    }

    private void receive(PacketBuffer packet, long nowNanos) {
        association.onPacket(packet.bytes, packet.offset, packet.length, nowNanos);
        if (ended) {
            // By what may be the beginning of the next one.
            begin();
            association.onPacket(packet.bytes, packet.offset, packet.length, nowNanos);
        }
    }

    /** If there is no room for it, it waits for the next turn. */
    private void tellLabels(long nowNanos) {
        byte[] changes = node.labels().changes(told);
        if (changes.length == 0) {
            labelsChanged = false;
        } else if (association.queue(streams[0], LABELS, changes, Reliability.FULL, nowNanos)) {
            labelsChanged = false;
            told = told == null ? new LabelMarks() : told;
            told.learn(changes);
        }
    }

    /** Should another one have begun since, that one begins again, which does no harm. */
    private void evict() {
        if (!closed) {
            association.onEvicted();
            wake();
        }
    }

    /** The other node is gone. */
    void close() {
        closed = true;
        node.remove(this);
        association.abort();
        settling.close();
        tools.timers().end(timer);
        arrived.clear();
        inbox.clear();
        tools.counters().add(LoopCounter.MESSAGES_NOT_RELAYED, outbox.poll(true, tools.nowNanos()).size());
    }

    @Override
    public void send(byte[] b, int off, int len) {
        System.arraycopy(b, off, tools.scratch(), RelayLink.BODY_AT, len);
        way.send(RelayBody.MESSAGES, 0, 0, len);
    }

    @Override
    public void established() {
        established = true;
        labelsChanged = true;
    }

    @Override
    public void received(int stream, int payloadId, byte[] message) {
        if (payloadId == LABELS) {
            count(wanted.learn(message));
        } else if (payloadId == MESSAGE) {
            deliver(message);
        } else if (payloadId == ROUTED) {
            onRouted(stream, message);
        } else if (payloadId == ACKNOWLEDGEMENT) {
            outbox.onAcknowledgement(message);
        } else {
            settling.received(payloadId, message);
        }
    }

    private void onRouted(int stream, byte[] bytes) {
        RoutedMessage message = stream < STREAMS ? RoutedMessage.read(bytes) : null;
        count(message != null);
        if (message == null) {
            return;
        }
        node.forward(stream, message);
        MessageLink origin = node.link(message.origin());
        if (origin == this) {
            if (!accept(stream, message)) {
                tools.commands().tell(this::evict); // it will not come again, so only a new epoch closes the gap
            }
        } else if (origin != null && origin.peer.life() == message.life()) {
            origin.onLoop(bytes.length, () -> origin.accept(stream, message));
        }
    }

    private boolean accept(int stream, RoutedMessage message) {
        wake();
        return closed || inbox.accept(stream, message.targets().get(0), message.message(), tools.nowNanos());
    }

    private void deliver(byte[] message) {
        ClientMessage said = RelayMessage.read(message);
        count(said != null);
        if (said != null) {
            tools.counters().increment(LoopCounter.MESSAGES_FROM_NODES);
            messages.accept(said);
        }
    }

    private void count(boolean makesSense) {
        tools.counters().add(LoopCounter.RELAY_MALFORMED, makesSense ? 0 : 1);
    }

    @Override
    public void streamReset(int stream) {
        // nobody closes one
    }

    @Override
    public void streamClosed(SctpStream stream) {
        // the same
    }

    @Override
    public void ended(SctpEnd why) {
        ended = true;
        established = false;
        settling.onEnded();
        for (int id = 1; id < STREAMS; id++) {
            tools.counters().add(LoopCounter.MESSAGES_NOT_RELAYED, streams[id].waiting());
        }
    }
}
