package starling.core.sctp;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import starling.core.buffer.BigEndian;
import starling.core.sctp.SentChunk.State;

/** Chunks that have a TSN and are not acknowledged for good, in a ring by TSN. */
final class Outstanding {
    static final int MAX_CHUNKS = ReceiveTracker.SPAN;
    /** Streams named in one FORWARD TSN; further ones have to wait for the next. */
    private static final int MAX_FORWARD_STREAMS = 64;
    private static final SentChunk[] NONE = new SentChunk[0];
    private static final int SMALL = 16;

    private final SendQueue queue;
    private final InFlight flight = new InFlight();
    /** What the peer has told that it has, so that an acknowledgement costs by what is new in it. */
    private final ReceiveTracker told = new ReceiveTracker();
    private SentChunk[] ring = NONE;
    private long acknowledged;
    private long last;
    /** None below is lost. */
    private long lostFrom;
    private int lost;
    private boolean mayAbandon;
    private long givenUp;

    /** What the latest SACK told for the first time: bytes, and the latest departure of them. */
    private int newBytes;
    private long newDeparture;

    Outstanding(SendQueue queue) {
        this.queue = queue;
    }

    /**
     * @param before the TSN before the first one
     * @param forwardTsn whether the peer understands that messages are given up
     */
    void begin(long before, boolean forwardTsn) {
        acknowledged = before;
        last = before;
        told.begin(before);
        lostFrom = before + 1;
        givenUp = before;
        mayAbandon = forwardTsn;
    }

    /** The peer has everything up to here. */
    long acknowledged() {
        return acknowledged;
    }

    /** The last TSN given. */
    long last() {
        return last;
    }

    boolean isEmpty() {
        return last == acknowledged;
    }

    /** One is kept for what is given up half sent. */
    boolean isFull() {
        return last - acknowledged >= MAX_CHUNKS - 1;
    }

    /** Bytes on their way, as far as we know. */
    int flight() {
        return flight.bytes();
    }

    boolean mayAbandon() {
        return mayAbandon;
    }

    /** The next chunk of a message, on its way from now on. */
    SentChunk send(OutgoingMessage message, int length, long nowNanos) {
        SentChunk chunk = cut(message, length);
        depart(chunk, nowNanos);
        return chunk;
    }

    private void depart(SentChunk chunk, long nowNanos) {
        change(chunk, State.IN_FLIGHT);
        chunk.sentNanos = nowNanos;
    }

    private SentChunk cut(OutgoingMessage message, int length) {
        SentChunk chunk = new SentChunk(++last, message, message.cut, length);
        message.cut += length;
        message.chunks++;
        if (last - acknowledged > ring.length) {
            grow();
        }
        ring[slot(last)] = chunk;
        if (message.isCut()) {
            queue.finish(message);
        }
        return chunk;
    }

    private void grow() {
        SentChunk[] old = ring;
        ring = new SentChunk[Math.max(SMALL, 2 * old.length)];
        for (SentChunk chunk : old) {
            ring[slot(chunk.tsn)] = chunk;
        }
    }

    /** The first chunk that has to be sent again, or null. */
    SentChunk firstLost(long nowNanos) {
        while (lost > 0) {
            SentChunk chunk = get(lostFrom);
            if (chunk.state != State.LOST) {
                lostFrom++;
            } else if (mayAbandon && chunk.message.isExpired(nowNanos)) {
                abandon(chunk);
            } else {
                return chunk;
            }
        }
        return null;
    }

    /** It is on its way once more. */
    void sendAgain(SentChunk chunk, long nowNanos) {
        depart(chunk, nowNanos);
        chunk.retransmits++;
    }

    /**
     * The peer has everything up to here.
     *
     * @param cumulative not above {@link #last}
     * @return how long the last of them took, if that can be told; else -1
     */
    long acknowledge(long cumulative, long nowNanos) {
        newBytes = 0;
        newDeparture = 0;
        if (cumulative <= acknowledged) {
            return -1;
        }
        SentChunk latest = get(cumulative);
        long took = latest.state == State.IN_FLIGHT && latest.retransmits == 0 ? nowNanos - latest.sentNanos : -1;
        while (acknowledged < cumulative) {
            SentChunk chunk = get(acknowledged + 1);
            receive(chunk);
            ring[slot(++acknowledged)] = null;
            leave(chunk.message);
        }
        told.skipTo(cumulative);
        lostFrom = Math.max(lostFrom, acknowledged + 1);
        if (isEmpty() && ring.length > SMALL) {
            ring = NONE;
        }
        return took;
    }

    private void leave(OutgoingMessage message) {
        if (--message.chunks == 0 && message.isCut()) {
            queue.release(message);
        }
    }

    /** The gap blocks of a SACK. Those that do not ascend are not looked at, nor what was never sent. */
    void acknowledgeBlocks(byte[] b, int at, int blocks) {
        long done = acknowledged;
        for (int block = 0; block < blocks; block++) {
            long start = acknowledged + BigEndian.u16(b, at + 4 * block);
            long end = Math.min(last, acknowledged + BigEndian.u16(b, at + 4 * block + 2));
            if (start <= done || start > end) {
                return;
            }
            for (long tsn = told.nextMissing(start, end); tsn <= end; tsn = told.nextMissing(tsn + 1, end)) {
                told.add(tsn);
                receive(get(tsn));
            }
            done = end;
        }
    }

    private void receive(SentChunk chunk) {
        if (chunk.state == State.IN_FLIGHT || chunk.state == State.LOST) {
            newBytes += chunk.size();
            newDeparture = Math.max(newDeparture, chunk.departure);
            change(chunk, State.ACKNOWLEDGED);
        }
    }

    /** Bytes that the latest SACK acknowledged for the first time. */
    int newBytes() {
        return newBytes;
    }

    /**
     * Finds what is missing though the peer has what was sent later.
     *
     * @return whether anything counts as lost that did not before
     */
    boolean findLost(long nowNanos) {
        if (newDeparture == 0) {
            return false;
        }
        flight.onReport(newDeparture);
        boolean found = false;
        for (SentChunk chunk = flight.missed(); chunk != null; chunk = flight.missed()) {
            lose(chunk, nowNanos);
            found = true;
        }
        return found;
    }

    /** Nothing has been heard for too long. */
    void loseAll(long nowNanos) {
        while (flight.first() != null) {
            lose(flight.first(), nowNanos);
        }
    }

    /** The way has changed, so what was on it is sent again. Who has only so many tries spends none on a guess. */
    void repeat(long nowNanos) {
        for (long tsn = acknowledged + 1; tsn <= last; tsn++) {
            SentChunk chunk = get(tsn);
            if (chunk.state == State.IN_FLIGHT && !chunk.message.countsRetransmits()) {
                lose(chunk, nowNanos);
            }
        }
    }

    private void lose(SentChunk chunk, long nowNanos) {
        if (mayAbandon && chunk.message.isGivenUp(chunk.retransmits, nowNanos)) {
            abandon(chunk);
        } else {
            change(chunk, State.LOST);
            lostFrom = Math.min(lostFrom, chunk.tsn);
        }
    }

    /** Gives up what is left of the message that is being cut. */
    void abandonRest(OutgoingMessage message) {
        abandon(cut(message, message.bytes.length - message.cut));
    }

    /** Gives up the message of which this is a part. */
    private void abandon(SentChunk part) {
        OutgoingMessage message = part.message;
        if (!message.isCut()) {
            // The peer may have all that was sent so far. Only a number of its own makes it forget them.
            cut(message, message.bytes.length - message.cut);
        }
        for (long tsn = part.tsn; tsn > acknowledged && get(tsn).message == message; tsn--) {
            change(get(tsn), State.ABANDONED);
        }
        for (long tsn = part.tsn + 1; tsn <= last && get(tsn).message == message; tsn++) {
            change(get(tsn), State.ABANDONED);
        }
        queue.onGivenUp(message);
    }

    /** The last one before which all are acknowledged or given up. */
    long givenUp() {
        givenUp = Math.max(givenUp, acknowledged);
        while (givenUp < last && get(givenUp + 1).state == State.ABANDONED) {
            givenUp++;
        }
        return givenUp;
    }

    /** Tells the peer not to wait for them (RFC 3758 section 3.2). @return the last one it is told of */
    long writeForwardTsn(PacketWriter writer) {
        int[] streams = new int[MAX_FORWARD_STREAMS];
        int count = 0;
        long to = acknowledged;
        while (to < givenUp) {
            OutgoingMessage message = get(to + 1).message;
            if (message.isOrdered()) {
                int i = indexOf(streams, count, message.stream.id());
                if (i == MAX_FORWARD_STREAMS) {
                    break;
                }
                streams[i] = message.stream.id() << 16 | message.ssn;
                count = Math.max(count, i + 1);
            }
            to++;
        }
        int at = writer.chunk(ChunkType.FORWARD_TSN, 0, 4 + 4 * count);
        BigEndian.put32(writer.bytes(), at, to);
        for (int i = 0; i < count; i++) {
            BigEndian.put32(writer.bytes(), at + 4 + 4 * i, streams[i]);
        }
        return to;
    }

    private static int indexOf(int[] streams, int count, int id) {
        int i = 0;
        while (i < count && streams[i] >>> 16 != id) {
            i++;
        }
        return i;
    }

    /** The messages that have chunks here, and the one that is being cut. */
    List<SendingState.Begun> state(long nowNanos) {
        Map<OutgoingMessage, List<SendingState.Chunk>> begun = new LinkedHashMap<>();
        for (long tsn = acknowledged + 1; tsn <= last; tsn++) {
            begun.computeIfAbsent(get(tsn).message, message -> new ArrayList<>()).add(get(tsn).state());
        }
        OutgoingMessage current = queue.begun();
        if (current != null) {
            begun.putIfAbsent(current, List.of());
        }
        List<SendingState.Begun> all = new ArrayList<>();
        begun.forEach((message, chunks) -> all
                .add(new SendingState.Begun(message.state(nowNanos), message.ssn, message.cut, chunks)));
        return all;
    }

    /**
     * The next message of a {@link #state}.
     *
     * @param sentNanos when its chunks count as sent
     */
    void resume(OutgoingMessage message, SendingState.Begun state, long sentNanos) {
        queue.resume(message);
        message.ssn = state.ssn();
        message.cut = state.cut() - state.chunks().stream().mapToInt(SendingState.Chunk::length).sum();
        for (SendingState.Chunk was : state.chunks()) {
            SentChunk chunk = cut(message, was.length());
            chunk.retransmits = was.retransmits();
            chunk.sentNanos = sentNanos;
            change(chunk, State.of(was.fate()));
        }
    }

    private void change(SentChunk chunk, State state) {
        if (chunk.state == State.IN_FLIGHT) {
            flight.remove(chunk);
        } else if (chunk.state == State.LOST) {
            lost--;
        }
        chunk.state = state;
        if (state == State.IN_FLIGHT) {
            flight.add(chunk);
        } else if (state == State.LOST) {
            lost++;
        }
    }

    private SentChunk get(long tsn) {
        return ring[slot(tsn)];
    }

    private int slot(long tsn) {
        return (int) tsn & ring.length - 1;
    }
}
