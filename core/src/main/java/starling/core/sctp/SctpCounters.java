package starling.core.sctp;

/** What one association counted since it was made. Written by the association's thread only. */
public final class SctpCounters {
    public long receivedPackets;
    public long receivedBytes;
    public long sentPackets;
    public long sentBytes;
    /** Whole messages, DCEP included. */
    public long receivedMessages;
    public long receivedMessageBytes;
    /** Messages accepted for sending, DCEP included. */
    public long sentMessages;
    public long sentMessageBytes;

    /** DATA chunks sent once more. */
    public long retransmitted;
    /** DATA chunks that had come before, or came too far ahead. */
    public long duplicates;
    /** Unreliable messages given up before they arrived. */
    public long droppedMessages;
    /** Packets or chunks that are damaged, carry a wrong tag or make no sense; they are dropped. */
    public long malformed;

    SctpState.Counted state() {
        return new SctpState.Counted(receivedPackets, receivedBytes, sentPackets, sentBytes, receivedMessages,
                receivedMessageBytes, sentMessages, sentMessageBytes, retransmitted, duplicates, droppedMessages,
                malformed);
    }

    /** Goes on from there. */
    public void resume(SctpState.Counted state) {
        receivedPackets = state.receivedPackets();
        receivedBytes = state.receivedBytes();
        sentPackets = state.sentPackets();
        sentBytes = state.sentBytes();
        receivedMessages = state.receivedMessages();
        receivedMessageBytes = state.receivedMessageBytes();
        sentMessages = state.sentMessages();
        sentMessageBytes = state.sentMessageBytes();
        retransmitted = state.retransmitted();
        duplicates = state.duplicates();
        droppedMessages = state.droppedMessages();
        malformed = state.malformed();
    }
}
