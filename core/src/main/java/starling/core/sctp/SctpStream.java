package starling.core.sctp;

/** Our direction of one stream, with the messages that wait there. */
public final class SctpStream {
    private final int id;
    private final boolean urgent;
    private OutgoingMessage first;
    private OutgoingMessage last;
    private int waitingBytes;
    private int nextSsn;
    private boolean closing;
    private long givenUp;
    /** For {@link SendQueue}: whether it waits for its turn, and who comes after it. */
    boolean inTurn;
    SctpStream nextInTurn;

    SctpStream(int id, boolean urgent) {
        this.id = id;
        this.urgent = urgent;
    }

    public int id() {
        return id;
    }

    /** Whether its messages go before those of streams that are not. */
    boolean isUrgent() {
        return urgent;
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Whether nothing more may be sent. */
    public boolean isClosing() {
        return closing;
    }

    void close() {
        closing = true;
    }

    /** The one that waits longest, or null. */
    OutgoingMessage first() {
        return first;
    }

    void add(OutgoingMessage message) {
        if (first == null) {
            first = message;
        } else {
            last.next = message;
        }
        last = message;
        waitingBytes += message.heldBytes();
    }

    OutgoingMessage poll() {
        OutgoingMessage message = first;
        first = message.next;
        message.next = null;
        if (first == null) {
            last = null;
        }
        waitingBytes -= message.heldBytes();
        return message;
    }

    /** What its messages take of which nothing was sent yet. */
    public int waitingBytes() {
        return waitingBytes;
    }

    /** How many these are. */
    public int waiting() {
        int count = 0;
        for (OutgoingMessage message = first; message != null; message = message.next) {
            count++;
        }
        return count;
    }

    void onGivenUp() {
        givenUp++;
    }

    /** Messages that did not make it, as they need not. */
    public long givenUp() {
        return givenUp;
    }

    int takeSsn() {
        return nextSsn++ & 0xFFFF;
    }

    SctpState.Stream state() {
        return new SctpState.Stream(id, nextSsn & 0xFFFF, closing, givenUp);
    }

    void resume(SctpState.Stream state) {
        nextSsn = state.nextSsn();
        closing = state.closing();
        givenUp = state.givenUp();
    }
}
