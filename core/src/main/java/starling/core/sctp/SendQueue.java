package starling.core.sctp;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages that wait for their turn. A message is sent to its end before another one begins; urgent streams come first, and those
 * alike take turns.
 */
final class SendQueue {
    /** Streams with messages, in the order of their turns. */
    private static final class Turns {
        SctpStream first;
        SctpStream last;

        void add(SctpStream stream) {
            stream.inTurn = true;
            if (first == null) {
                first = stream;
            } else {
                last.nextInTurn = stream;
            }
            last = stream;
        }

        /** The next one that has a message; null: none. */
        SctpStream poll() {
            while (first != null) {
                SctpStream stream = first;
                first = stream.nextInTurn;
                stream.nextInTurn = null;
                stream.inTurn = false;
                if (!stream.isEmpty()) {
                    return stream;
                }
            }
            return null;
        }
    }

    private final SctpCounters counters;
    private final SctpLimits limits;
    private final Turns urgent = new Turns();
    private final Turns others = new Turns();
    private OutgoingMessage current;
    private int urgentBytes;
    private int reliableBytes;
    private int unreliableBytes;
    private int ownBytes;

    SendQueue(SctpCounters counters, SctpLimits limits) {
        this.counters = counters;
        this.limits = limits;
    }

    int heldBytes() {
        return urgentBytes + reliableBytes + unreliableBytes;
    }

    /** What of that counts for this association. */
    int ownBytes() {
        return ownBytes;
    }

    /** @return false: too much waits. Of unreliable ones the oldest make room instead, or the message itself is dropped */
    boolean add(OutgoingMessage message) {
        if (message.isReliable() && !hasRoom(message)) {
            return false;
        }
        if (!message.isReliable() && !makeRoom(message)) {
            onGivenUp(message);
            return true;
        }
        append(message);
        return true;
    }

    /** One for which there is room. */
    void append(OutgoingMessage message) {
        hold(message);
        SctpStream stream = message.stream;
        stream.add(message);
        if (!stream.inTurn) {
            turns(stream).add(stream);
        }
    }

    private void hold(OutgoingMessage message) {
        count(message, 1);
        message.memory.hold();
    }

    /** One that has had its turn on another node. */
    void resume(OutgoingMessage begun) {
        hold(begun);
        current = begun;
    }

    /** The message that has its turn; null: none. */
    @Nullable
    OutgoingMessage begun() {
        return current;
    }

    /** Those that have not had their turn. */
    List<SendingState.Message> waiting(long nowNanos) {
        List<SendingState.Message> all = new ArrayList<>();
        for (Turns turns : List.of(urgent, others)) {
            for (SctpStream stream = turns.first; stream != null; stream = stream.nextInTurn) {
                for (OutgoingMessage message = stream.first(); message != null; message = message.next) {
                    all.add(message.state(nowNanos));
                }
            }
        }
        return all;
    }

    /** One whose line is full of messages can still be told why it ends: what is urgent has room of its own. */
    private boolean hasRoom(OutgoingMessage message) {
        return message.stream.isUrgent()
                ? urgentBytes + message.heldBytes() <= limits.waitingBytes()
                : reliableBytes + message.heldBytes() <= limits.reliableBytes();
    }

    private boolean makeRoom(OutgoingMessage message) {
        while (unreliableBytes + message.heldBytes() > limits.waitingBytes()) {
            OutgoingMessage oldest = message.stream.first();
            if (oldest == null || oldest.isReliable()) {
                return false;
            }
            drop(message.stream.poll());
        }
        return true;
    }

    /** The message of which the next chunk is to be cut; null: none. */
    OutgoingMessage current(long nowNanos) {
        while (current == null) {
            SctpStream stream = urgent.poll();
            if (stream == null) {
                stream = others.poll();
            }
            if (stream == null) {
                return null;
            }
            begin(stream.poll(), nowNanos);
            if (!stream.isEmpty()) {
                turns(stream).add(stream);
            }
        }
        return current;
    }

    private void begin(OutgoingMessage message, long nowNanos) {
        if (message.isExpired(nowNanos)) {
            drop(message);
            return;
        }
        current = message;
        if (message.isOrdered()) {
            message.ssn = message.stream.takeSsn();
        }
    }

    /** A message is in chunks to its end: another one has its turn. */
    void finish(OutgoingMessage message) {
        if (current == message) {
            current = null;
        }
    }

    /** Whether all messages of a stream have been sent, at least once. */
    boolean isSent(SctpStream stream) {
        return stream.isEmpty() && (current == null || current.stream != stream);
    }

    /** Nobody needs its bytes any more. */
    void release(OutgoingMessage message) {
        count(message, -1);
        message.memory.release();
    }

    /** The association is over: nobody needs what was not sent to its end. */
    void close() {
        if (current != null) {
            release(current);
            current = null;
        }
        releaseAll(urgent);
        releaseAll(others);
    }

    private void releaseAll(Turns turns) {
        for (SctpStream stream = turns.poll(); stream != null; stream = turns.poll()) {
            while (!stream.isEmpty()) {
                release(stream.poll());
            }
        }
    }

    private void drop(OutgoingMessage message) {
        onGivenUp(message);
        release(message);
    }

    /** One more did not make it. */
    void onGivenUp(OutgoingMessage message) {
        message.stream.onGivenUp();
        counters.droppedMessages++;
    }

    /** @param sign -1: no more */
    private void count(OutgoingMessage message, int sign) {
        int bytes = sign * message.heldBytes();
        ownBytes += sign * message.ownBytes();
        if (!message.isReliable()) {
            unreliableBytes += bytes;
        } else if (message.stream.isUrgent()) {
            urgentBytes += bytes;
        } else {
            reliableBytes += bytes;
        }
    }

    private Turns turns(SctpStream stream) {
        return stream.isUrgent() ? urgent : others;
    }
}
