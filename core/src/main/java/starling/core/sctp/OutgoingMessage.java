package starling.core.sctp;

/** A message on its way. Its bytes are shared with whoever else gets it; chunks are cut out of them as packets are built. */
final class OutgoingMessage {
    /** What a message takes besides its bytes. */
    static final int OVERHEAD_BYTES = 128;

    final SctpStream stream;
    final int payloadId;
    final byte[] bytes;
    final MessageBytes memory;
    private final Reliability reliability;
    private final long expiresNanos;
    /** In the stream's queue. */
    OutgoingMessage next;
    /** Given with the first chunk: who is dropped before leaves no hole. */
    int ssn;
    /** Bytes in chunks so far. */
    int cut;
    /** Chunks that the peer has not acknowledged for good. */
    int chunks;

    OutgoingMessage(SctpStream stream, int payloadId, MessageBytes message, Reliability reliability, long nowNanos) {
        this.stream = stream;
        this.payloadId = payloadId;
        this.bytes = message.bytes();
        this.memory = message;
        this.reliability = reliability;
        long lifetime = reliability.lifetimeNanos();
        this.expiresNanos = lifetime == Long.MAX_VALUE ? Long.MAX_VALUE : nowNanos + lifetime;
    }

    /** One that another node has held: it shares its bytes with nobody here. */
    static OutgoingMessage of(SendingState.Message state, SctpStream stream, long nowNanos) {
        long lifetime = state.lifetimeNanos() < 0 ? Long.MAX_VALUE : state.lifetimeNanos();
        return new OutgoingMessage(stream, state.payloadId(), MessageBytes.own(state.bytes()),
                new Reliability(state.ordered(), lifetime, state.maxRetransmits()), nowNanos);
    }

    SendingState.Message state(long nowNanos) {
        long lifetime = expiresNanos == Long.MAX_VALUE ? -1 : Math.max(0, expiresNanos - nowNanos);
        return new SendingState.Message(stream.id(), payloadId, bytes, isOrdered(), lifetime,
                reliability.maxRetransmits());
    }

    /** Whether its parts may be sent only so many times. */
    boolean countsRetransmits() {
        return reliability.maxRetransmits() != Integer.MAX_VALUE;
    }

    boolean isOrdered() {
        return reliability.ordered();
    }

    boolean isReliable() {
        return reliability.isFull();
    }

    boolean isExpired(long nowNanos) {
        return expiresNanos != Long.MAX_VALUE && nowNanos >= expiresNanos;
    }

    /** Whether a part that was lost is not worth another try after so many. */
    boolean isGivenUp(int retransmits, long nowNanos) {
        return retransmits >= reliability.maxRetransmits() || isExpired(nowNanos);
    }

    boolean isCut() {
        return cut == bytes.length;
    }

    /** What it takes, whoever counts it. */
    int heldBytes() {
        return bytes.length + OVERHEAD_BYTES;
    }

    /** What of that counts for this association, see {@link MessageBytes}. */
    int ownBytes() {
        return memory.ownBytes() + OVERHEAD_BYTES;
    }
}
