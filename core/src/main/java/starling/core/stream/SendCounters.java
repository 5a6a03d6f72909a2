package starling.core.stream;

import starling.core.rtcp.ReportBlock;

/** What a {@link SendStream} counted and what its receiver reported; read on its loop. */
public final class SendCounters {
    long packets;
    long octets;
    /** At the last receiver report: the numbers used, and how many of them were never sent. */
    long reportedNumbers;
    long neverSent;
    /** Audio packets that were sent again. Without RTX the receiver reports them as received, which would hide its loss. */
    long repaired;
    long reportedRepaired;
    private long takenPackets;
    private long takenOctets;
    private long takenLosses;
    /** The first report after a move includes the losses on the nodes before. */
    private boolean resumed;
    int fractionLost;
    private int remoteLost;

    SendCounters() {}

    /** @param numbers how many sequence numbers the stream has used */
    void onReceiverReport(byte[] b, int blockOff, long numbers) {
        long unsent = numbers - packets;
        long neverSentShare = 256 * (unsent - neverSent) / Math.max(1, numbers - reportedNumbers);
        long repairedShare = 256 * (repaired - reportedRepaired) / Math.max(1, numbers - reportedNumbers);
        fractionLost = (int) Math.min(255,
                Math.max(0, ReportBlock.fractionLost(b, blockOff) - neverSentShare) + repairedShare);
        reportedRepaired = repaired;
        remoteLost = (int) (ReportBlock.cumulativeLost(b, blockOff) - unsent);
        takenLosses += resumed ? remoteLost : 0;
        resumed = false;
        reportedNumbers = numbers;
        neverSent = unsent;
    }

    /** Packets sent, retransmissions not included. */
    public long packets() {
        return packets;
    }

    /** Payload bytes sent, without headers, padding and retransmissions (RFC 3550 6.4.1). */
    public long octets() {
        return octets;
    }

    /** 0..255 of 256, from the last receiver report: on the way from here to the receiver alone, as {@link #remoteLost}. */
    public int fractionLost() {
        return fractionLost;
    }

    /**
     * Packets lost in total on the way from here to the receiver, from its last report. What got lost before, on the sender's way, leaves gaps,
     * too, of which receivers cannot tell whose they are.
     */
    public int remoteLost() {
        return remoteLost + (int) repaired;
    }

    /** The packets so far were sent by another node. */
    void resume() {
        takenPackets = packets;
        takenOctets = octets;
        resumed = true;
    }

    /** Returns the growth of {@link #packets} since the last call. */
    public long takeNewPackets() {
        long grown = packets - takenPackets;
        takenPackets = packets;
        return grown;
    }

    /** Returns the growth of {@link #octets} since the last call. */
    public long takeNewOctets() {
        long grown = octets - takenOctets;
        takenOctets = octets;
        return grown;
    }

    /** Returns the growth of {@link #remoteLost} since the last call. A report can lower that, which later losses first make up for. */
    public long takeNewLosses() {
        long grown = Math.max(0, remoteLost() - takenLosses);
        takenLosses += grown;
        return grown;
    }
}
