package starling.core.sctp;

import java.util.Arrays;
import java.util.function.IntFunction;
import starling.core.buffer.BigEndian;

/**
 * Lets streams begin anew, which is how a data channel closes (RFC 6525, RFC 8831 section 6.7). Each side resets what it sends, one
 * request at a time.
 */
final class StreamReset {
    private static final int OUTGOING_RESET = 13;
    private static final int INCOMING_RESET = 14;
    private static final int RESPONSE = 16;

    private static final int NOTHING_TO_DO = 0;
    private static final int PERFORMED = 1;
    private static final int DENIED = 2;
    private static final int BAD_NUMBER = 5;
    private static final int IN_PROGRESS = 6;

    /** Parameter header, three numbers. */
    private static final int REQUEST_BYTES = 16;
    private static final int RESPONSE_BYTES = 12;
    /** Each has a number. */
    private static final int MIN_PARAMETER_BYTES = 8;
    private static final int MAX_STREAMS = SctpState.Resets.MAX_STREAMS;
    private static final SctpStream[] NONE = new SctpStream[0];

    private final Sender sender;
    private final IncomingData incoming;
    private final SctpOutput output;
    private final RetryTimer timer = new RetryTimer();
    /** Wait until their last message has left. */
    private SctpStream[] waiting = NONE;
    /** Of the request under way. */
    private SctpStream[] requested = NONE;
    /** Of the request under way, or the next one. */
    private int number;
    private boolean sent;
    private int peersNumber;
    private int answer = NOTHING_TO_DO;

    StreamReset(Sender sender, IncomingData incoming, SctpOutput output) {
        this.sender = sender;
        this.incoming = incoming;
        this.output = output;
    }

    /** Requests are numbered from the initial TSNs on. */
    void begin(int initialTsn, int peersInitialTsn) {
        number = initialTsn;
        peersNumber = peersInitialTsn - 1;
    }

    SctpState.Resets state() {
        return new SctpState.Resets(Arrays.stream(waiting).map(SctpStream::id).toList(),
                Arrays.stream(requested).map(SctpStream::id).toList(), number, peersNumber, answer);
    }

    /**
     * In place of {@link #begin}.
     *
     * @param streams by their ids
     */
    void resume(SctpState.Resets state, IntFunction<SctpStream> streams) {
        waiting = state.waiting().stream().map(streams::apply).toList().toArray(NONE);
        requested = state.requested().stream().map(streams::apply).toList().toArray(NONE);
        number = state.number();
        peersNumber = state.peersNumber();
        answer = state.answer();
    }

    /** The request under way, or its answer, may not have arrived. */
    void requestAgain(long nowNanos) {
        if (requested.length > 0) {
            sent = false;
            timer.start(nowNanos, sender.timeoutNanos());
        }
    }

    /** Resets a stream once all that waits there has been sent. */
    void add(SctpStream stream) {
        waiting = Arrays.copyOf(waiting, waiting.length + 1);
        waiting[waiting.length - 1] = stream;
    }

    /** Sends a request if it is time for one, behind the data written before. */
    void write(PacketWriter writer, long nowNanos) {
        if (requested.length == 0) {
            takeReady();
            if (requested.length > 0) {
                sent = false;
                timer.start(nowNanos, sender.timeoutNanos());
            }
        }
        if (requested.length > 0 && !sent) {
            sent = true;
            writer.flush();
            write(writer);
        }
    }

    private void takeReady() {
        int ready = 0;
        for (SctpStream stream : waiting) {
            ready += sender.queue().isSent(stream) ? 1 : 0;
        }
        if (ready == 0) {
            return;
        }
        ready = Math.min(ready, MAX_STREAMS);
        SctpStream[] left = new SctpStream[waiting.length - ready];
        requested = new SctpStream[ready];
        int taken = 0;
        for (int i = 0; i < waiting.length; i++) {
            if (taken < ready && sender.queue().isSent(waiting[i])) {
                requested[taken++] = waiting[i];
            } else {
                left[i - taken] = waiting[i];
            }
        }
        waiting = left.length == 0 ? NONE : left;
    }

    private void write(PacketWriter writer) {
        int length = REQUEST_BYTES + 2 * requested.length;
        int at = writer.chunk(ChunkType.RE_CONFIG, 0, length);
        byte[] b = writer.bytes();
        BigEndian.put16(b, at, OUTGOING_RESET);
        BigEndian.put16(b, at + 2, length);
        BigEndian.put32(b, at + 4, number);
        BigEndian.put32(b, at + 8, peersNumber);
        BigEndian.put32(b, at + 12, sender.lastTsn());
        for (int i = 0; i < requested.length; i++) {
            BigEndian.put16(b, at + REQUEST_BYTES + 2 * i, requested[i].id());
        }
    }

    /** @return false: the peer has not answered for too long */
    boolean onDeadline(long nowNanos) {
        if (!timer.isDue(nowNanos)) {
            return true;
        }
        sent = false;
        return timer.again(nowNanos, sender.timeoutNanos());
    }

    long deadlineNanos() {
        return timer.deadlineNanos();
    }

    /** A RE-CONFIG chunk. @return false: it is none */
    boolean onReConfig(PacketWriter writer, byte[] b, int from, int length) {
        int at = from;
        int end = from + length;
        while (end - at >= MIN_PARAMETER_BYTES) {
            int parameter = BigEndian.u16(b, at + 2);
            if (parameter < MIN_PARAMETER_BYTES || parameter > end - at) {
                return false;
            }
            if (BigEndian.u16(b, at) == RESPONSE) {
                if (parameter >= RESPONSE_BYTES) {
                    onResponse(BigEndian.i32(b, at + 4), BigEndian.i32(b, at + 8));
                }
            } else {
                onRequest(writer, b, at, parameter);
            }
            at += parameter + 3 & ~3;
        }
        return at >= end;
    }

    private void onResponse(int answered, int result) {
        if (requested.length == 0 || answered != number) {
            return;
        }
        number++;
        if (result == IN_PROGRESS) {
            // Something sent before is still missing there. The timer asks again, with a number of its own, as some peers
            // repeat their answer to the old one.
            return;
        }
        timer.stop();
        SctpStream[] done = requested;
        requested = NONE;
        for (SctpStream stream : done) {
            output.streamClosed(stream);
        }
    }

    private void onRequest(PacketWriter writer, byte[] b, int at, int length) {
        int asked = BigEndian.i32(b, at + 4);
        boolean repeated = asked == peersNumber;
        if (!repeated && asked != peersNumber + 1) {
            respond(writer, asked, BAD_NUMBER);
            return;
        }
        if (!repeated || answer == IN_PROGRESS) {
            peersNumber = asked;
            answer = switch (BigEndian.u16(b, at)) {
                case OUTGOING_RESET -> onOutgoingReset(b, at, length);
                case INCOMING_RESET -> NOTHING_TO_DO;
                // Some peers ask for more streams and wait until they hear something.
                default -> DENIED;
            };
        }
        respond(writer, asked, answer);
    }

    private int onOutgoingReset(byte[] b, int at, int length) {
        if (length < REQUEST_BYTES) {
            return DENIED;
        }
        if (!incoming.hasAll(BigEndian.i32(b, at + 12))) {
            return IN_PROGRESS;
        }
        if (length == REQUEST_BYTES) {
            reset(SctpOutput.ALL_STREAMS);
        }
        for (int stream = at + REQUEST_BYTES; stream + 2 <= at + length; stream += 2) {
            reset(BigEndian.u16(b, stream));
        }
        return PERFORMED;
    }

    private void reset(int stream) {
        incoming.reset(stream);
        output.streamReset(stream);
    }

    private static void respond(PacketWriter writer, int asked, int result) {
        int at = writer.chunk(ChunkType.RE_CONFIG, 0, RESPONSE_BYTES);
        byte[] b = writer.bytes();
        BigEndian.put16(b, at, RESPONSE);
        BigEndian.put16(b, at + 2, RESPONSE_BYTES);
        BigEndian.put32(b, at + 4, asked);
        BigEndian.put32(b, at + 8, result);
    }
}
