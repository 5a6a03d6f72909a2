package starling.media.engine.relay;

import starling.media.engine.RelayPeerStats;

/** What one loop exchanged with one peer. Counted by the loop's thread; others read the copy made about once a second. */
final class RelayTraffic {
    private final String nodeName;
    private volatile RelayPeerStats published;
    long sentPackets;
    long sentBytes;
    long receivedPackets;
    long receivedBytes;
    long retransmitted;
    long recovered;
    long lost;
    long rejected;
    long streamsSent;
    long streamsForwarded;
    long streamsReceived;
    RelayPeerStats.Reach reach = RelayPeerStats.Reach.DIRECT;

    RelayTraffic(String nodeName) {
        this.nodeName = nodeName;
        publish();
    }

    void publish() {
        published = new RelayPeerStats(nodeName,
                new RelayPeerStats.Sent(sentPackets, sentBytes, retransmitted, streamsSent, streamsForwarded),
                new RelayPeerStats.Received(receivedPackets, receivedBytes, recovered, lost, rejected,
                        streamsReceived),
                reach);
    }

    /** Any thread. */
    RelayPeerStats published() {
        return published;
    }
}
