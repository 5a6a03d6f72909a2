package starling.load.stats;

/** What the clients of one signaling URL counted on one media loop. Written by its thread alone. */
public final class UrlStats {
    /** One-way delays of the measured window, audio and video. */
    public final DelayHistogram delay = new DelayHistogram();
    /** The same without packets that a later one had overtaken, as retransmitted ones are. */
    public final DelayHistogram inOrderDelay = new DelayHistogram();
    public long receivedPackets;
    public long windowPackets;

    void addAll(UrlStats other) {
        delay.addAll(other.delay);
        inOrderDelay.addAll(other.inOrderDelay);
        receivedPackets += other.receivedPackets;
        windowPackets += other.windowPackets;
    }
}
