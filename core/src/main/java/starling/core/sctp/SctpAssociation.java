package starling.core.sctp;

import java.util.List;
import java.util.random.RandomGenerator;
import starling.core.buffer.BigEndian;
import starling.core.limit.SharedBudget;

/**
 * One end of an SCTP association over DTLS (RFC 8261): whole messages on streams, as far as data channels need it (RFC 9260 without
 * paths, RFC 3758, RFC 6525). Either side may begin. No clock, no socket, not thread safe; after each call the deadline may be
 * another one. An association that has nothing to do holds little memory and has no deadline: whether the peer lives is for ICE to
 * find out.
 */
public final class SctpAssociation {
    /** Flag of ABORT: it carries the tag of its receiver's packets, not of its sender's. */
    private static final int REFLECTED_TAG = 1;
    private static final int UNRECOGNIZED_CHUNK = 6;

    private final SctpOutput output;
    private final SctpCounters counters = new SctpCounters();
    private final PacketReader reader = new PacketReader();
    private final PacketWriter writer;
    private final AssociationSetup setup;
    private final SctpLimits limits;
    private final Sender sender;
    private final IncomingData incoming;
    private final StreamReset reset;
    private final HeldMemory memory;
    /** Number of the packet with the latest SACK. */
    private long acknowledgedBy;
    /** Within a call that sends at its end whatever there is. */
    private boolean busy;
    private boolean ended;
    /** The peer's data is ignored until it has acknowledged this TSN. */
    private long proofTsn = Long.MIN_VALUE;

    /**
     * @param random cryptographically strong outside of tests
     * @param share of what all associations may hold together; closed with this one. When it is taken away, {@link #onEvicted} is
     *        to be called
     */
    public SctpAssociation(int localPort, int remotePort, SctpLimits limits, RandomGenerator random,
            SharedBudget.Share share, SctpOutput output) {
        this.output = output;
        this.limits = limits;
        this.writer = new PacketWriter(localPort, remotePort, counters, output);
        this.setup = new AssociationSetup(random, writer);
        this.sender = new Sender(counters, limits);
        this.incoming = new IncomingData(output, counters, limits);
        this.reset = new StreamReset(sender, incoming, output);
        this.memory = new HeldMemory(share);
    }

    /** Begins the association; else it waits for the peer to do so. */
    public void connect(long nowNanos) {
        setup.begin(nowNanos);
    }

    /**
     * All that it is now; that changes nothing. Not from within {@link SctpOutput}.
     *
     * @param streams all that are open, or not closed to the end
     * @throws IllegalStateException unless it {@link #isEstablished}
     */
    public SctpState state(List<SctpStream> streams, long nowNanos) {
        if (!isEstablished() || busy) {
            throw new IllegalStateException("the association is not established, or reads a packet");
        }
        return new SctpState(setup.own().tag(), setup.own().initialTsn(), setup.peer().state(),
                streams.stream().map(SctpStream::state).toList(), sender.state(nowNanos), incoming.state(),
                reset.state(), counters.state());
    }

    /**
     * In place of {@link #connect}: becomes what another one was. {@link #onNewWay} is to follow.
     *
     * @param streams just opened, with the ids of those given to {@link #state}
     * @throws IllegalArgumentException if the state does not fit them or the limits; nothing has changed then
     */
    public void resume(SctpState state, List<SctpStream> streams, long nowNanos) {
        if (ended || !setup.isUnused()) {
            throw new IllegalStateException("the association has begun already");
        }
        ResumedStreams resumed = new ResumedStreams(state, streams, limits);
        setup.resume(state);
        counters.resume(state.counted());
        sender.resume(state.sending(), state.peer().forwardTsn(), resumed::get, nowNanos);
        incoming.resume(state.receiving());
        reset.resume(state.resets(), resumed::get);
    }

    /**
     * Packets of the last moments may be lost in both directions, and not for congestion. What is unacknowledged is repeated now, at short
     * intervals, and when the peer is heard again.
     */
    public void onNewWay(long nowNanos) {
        if (isEstablished()) {
            sender.onNewWay(nowNanos);
            sayAgain(nowNanos);
            flush(nowNanos);
        }
    }

    /**
     * After resuming a {@link StandbySctp} state: continues with whichever chunk the peer sends next. It first has to acknowledge the skip, so any
     * message that is received proves that the peer no longer listens to the former owner.
     */
    public void resynchronize() {
        proofTsn = sender.lastTsn();
        incoming.resynchronize();
    }

    /** Whether the peer has acknowledged the skip of {@link #resynchronize}, if there was one. */
    public boolean isSynchronized() {
        return sender.acknowledgedTsn() >= proofTsn;
    }

    private void sayAgain(long nowNanos) {
        incoming.acknowledgeAgain();
        reset.requestAgain(nowNanos);
    }

    public boolean isEstablished() {
        return setup.isEstablished() && !ended;
    }

    /** How many streams the peer takes; their ids are lower. */
    public int streamLimit() {
        return setup.peer().incomingStreams();
    }

    public SctpCounters counters() {
        return counters;
    }

    /**
     * Begins to send on a stream.
     *
     * @param urgent whether its messages go before those of streams that are not
     */
    public SctpStream open(int id, boolean urgent) {
        return new SctpStream(id, urgent);
    }

    /**
     * Queues a message; {@link #flush} sends it. The array may be shared and must not change.
     *
     * @param message 1 .. {@link SctpLimits#messageBytes} bytes
     * @return false: too much waits, or the stream or the association is closed. What is not fully reliable makes room instead
     */
    public boolean queue(SctpStream stream, int payloadId, byte[] message, Reliability reliability, long nowNanos) {
        return queue(stream, payloadId, MessageBytes.own(message), reliability, nowNanos);
    }

    /** As above, for what others may get, too. */
    public boolean queue(SctpStream stream, int payloadId, MessageBytes message, Reliability reliability,
            long nowNanos) {
        int length = message.length();
        if (length == 0 || length > limits.messageBytes()) {
            throw new IllegalArgumentException(
                    "message: " + length + " bytes (expected: 1.." + limits.messageBytes() + ")");
        }
        if (!isEstablished() || stream.isClosing()
                || !sender.queue().add(new OutgoingMessage(stream, payloadId, message, reliability, nowNanos))) {
            return false;
        }
        counters.sentMessages++;
        counters.sentMessageBytes += length;
        return true;
    }

    /** What waits or is unacknowledged, whoever else holds it. */
    public int waitingBytes() {
        return sender.queue().heldBytes();
    }

    /** Sends what was queued, as far as the network allows; the rest follows by itself. Within a call of {@link SctpOutput} it waits. */
    public void flush(long nowNanos) {
        if (!busy && !ended) {
            write(nowNanos);
        }
    }

    /** Sends nothing more on a stream after what waits there. {@link #flush} tells the peer. */
    public void close(SctpStream stream) {
        if (!stream.isClosing()) {
            stream.close();
            reset.add(stream);
        }
    }

    /** What came in a DTLS record: any bytes at all. */
    public void onPacket(byte[] b, int off, int len, long nowNanos) {
        if (ended) {
            return;
        }
        counters.receivedPackets++;
        counters.receivedBytes += len;
        if (!reader.begin(b, off, len)) {
            counters.malformed++;
            return;
        }
        if (sender.onHeard(nowNanos)) {
            sayAgain(nowNanos);
        }
        busy = true;
        while (reader.next() && onChunk(nowNanos)) {
            // One after the other.
        }
        busy = false;
        count(!reader.isDamaged());
        reader.end();
        if (ended) {
            return;
        }
        incoming.onPacketEnd(nowNanos);
        write(nowNanos);
    }

    /** Does what is due. */
    public void onDeadline(long nowNanos) {
        if (ended) {
            return;
        }
        if (!setup.onDeadline(nowNanos) || !sender.onDeadline(nowNanos) || !reset.onDeadline(nowNanos)) {
            end(SctpEnd.NO_PROGRESS);
            return;
        }
        busy = true;
        check(incoming.onDeadline(nowNanos));
        busy = false;
        flush(nowNanos);
    }

    /** When {@link #onDeadline} wants to be called; {@link Long#MAX_VALUE}: not at all. */
    public long nextDeadlineNanos() {
        if (ended) {
            return Long.MAX_VALUE;
        }
        return Math.min(Math.min(setup.deadlineNanos(), sender.deadlineNanos()),
                Math.min(incoming.deadlineNanos(), reset.deadlineNanos()));
    }

    /** The end, by our own will: sends ABORT and gives the memory back. The owner is not told. */
    public void abort() {
        if (!ended) {
            writer.flush();
            sendAbort();
            close();
        }
    }

    /** Its share of the memory was taken away. */
    public void onEvicted() {
        if (!ended) {
            end(SctpEnd.OUT_OF_MEMORY);
        }
    }

    /** @return whether the rest of the packet is worth reading */
    private boolean onChunk(long nowNanos) {
        int type = reader.type();
        if (!hasRightTag(type)) {
            counters.malformed++;
            return false;
        }
        switch (type) {
            case ChunkType.INIT, ChunkType.INIT_ACK, ChunkType.COOKIE_ECHO, ChunkType.COOKIE_ACK -> greet(nowNanos);
            case ChunkType.ABORT -> end(SctpEnd.ABORTED);
            default -> {
                // What has overtaken the handshake comes again.
                if (setup.isEstablished()) {
                    onEstablishedChunk(type, nowNanos);
                }
            }
        }
        return !ended && (type <= ChunkType.COOKIE_ACK || ChunkType.isSkipped(type));
    }

    /** RFC 9260 section 8.5. */
    private boolean hasRightTag(int type) {
        if (type == ChunkType.INIT) {
            return reader.tag() == 0;
        }
        if (type == ChunkType.ABORT && (reader.flags() & REFLECTED_TAG) != 0) {
            return setup.peer() != null && reader.tag() == setup.peer().tag();
        }
        return reader.tag() == setup.own().tag();
    }

    private void onEstablishedChunk(int type, long nowNanos) {
        byte[] b = reader.bytes();
        int at = reader.at();
        int length = reader.length();
        switch (type) {
            case ChunkType.DATA -> check(!isSynchronized() || incoming.onData(reader, nowNanos));
            case ChunkType.FORWARD_TSN -> check(incoming.onForwardTsn(b, at, length));
            case ChunkType.SACK -> count(isFirstSack() && sender.onSack(b, at, length, nowNanos));
            case ChunkType.RE_CONFIG -> count(reset.onReConfig(writer, b, at, length));
            case ChunkType.HEARTBEAT -> answer(ChunkType.HEARTBEAT_ACK, b, at, length);
            case ChunkType.SHUTDOWN -> {
                writer.chunk(ChunkType.SHUTDOWN_ACK, 0, 0);
                end(SctpEnd.SHUT_DOWN);
            }
            case ChunkType.HEARTBEAT_ACK, ChunkType.ERROR, ChunkType.SHUTDOWN_ACK, ChunkType.SHUTDOWN_COMPLETE -> {
            }
            default -> onUnknown(type, b, at, length);
        }
    }

    /** Each costs as much as there is under way, so one has to do for a packet. */
    private boolean isFirstSack() {
        boolean first = acknowledgedBy != counters.receivedPackets;
        acknowledgedBy = counters.receivedPackets;
        return first;
    }

    private void greet(long nowNanos) {
        boolean known = setup.isEstablished();
        count(setup.onChunk(reader, nowNanos));
        if (setup.isRestarted()) {
            end(SctpEnd.RESTARTED);
        } else if (!known && setup.isEstablished()) {
            int own = setup.own().initialTsn();
            Introduction peer = setup.peer();
            sender.begin(own, peer);
            incoming.begin(peer.initialTsn());
            reset.begin(own, peer.initialTsn());
            output.established();
        }
    }

    /** RFC 9260 section 3.2: the top bits say whether the sender wants to know. */
    private void onUnknown(int type, byte[] b, int at, int length) {
        counters.malformed++;
        if (ChunkType.isReported(type)) {
            int reported = Math.min(length, PacketWriter.CHUNK_BYTES - 12);
            int cause = writer.chunk(ChunkType.ERROR, 0, 8 + reported);
            BigEndian.put16(writer.bytes(), cause, UNRECOGNIZED_CHUNK);
            BigEndian.put16(writer.bytes(), cause + 2, 8 + reported);
            System.arraycopy(b, at - PacketReader.CHUNK_HEADER_BYTES, writer.bytes(), cause + 4, 4 + reported);
        }
    }

    private void answer(int type, byte[] b, int at, int length) {
        if (length <= PacketWriter.CHUNK_BYTES - PacketReader.CHUNK_HEADER_BYTES) {
            writer.chunk(type, 0, b, at, length);
        }
    }

    private void count(boolean makesSense) {
        counters.malformed += makesSense ? 0 : 1;
    }

    private void check(boolean canGoOn) {
        if (!canGoOn) {
            end(SctpEnd.VIOLATED);
        }
    }

    private void write(long nowNanos) {
        if (setup.isEstablished()) {
            if (incoming.owesSack(nowNanos) || incoming.mayAcknowledge() && sender.hasWork(nowNanos)) {
                incoming.writeSack(writer);
            }
            sender.write(writer, nowNanos);
            reset.write(writer, nowNanos);
        }
        writer.flush();
        if (sender.isIdle()) {
            writer.rest();
        }
        if (!memory.update(incoming.heldBytes() + sender.queue().ownBytes())) {
            end(SctpEnd.OUT_OF_MEMORY);
        }
    }

    private void end(SctpEnd why) {
        writer.flush();
        if (why != SctpEnd.ABORTED && why != SctpEnd.SHUT_DOWN) {
            sendAbort();
        }
        ended = true;
        try {
            // Before the messages are given back: the owner may want to know how many were left.
            output.ended(why);
        } finally {
            close();
        }
    }

    private void sendAbort() {
        if (setup.peer() != null) {
            writer.chunk(ChunkType.ABORT, 0, 0);
            writer.flush();
        }
    }

    private void close() {
        ended = true;
        sender.close();
        memory.close();
    }
}
