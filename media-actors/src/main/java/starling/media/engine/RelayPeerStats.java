package starling.media.engine;

/** What this node has exchanged with another since its start, retransmissions included. */
public record RelayPeerStats(String nodeName, Sent sent, Received received, Reach reach) {
    /** How the node answers subscriptions at present, from best to worst. A link without any counts as direct. */
    public enum Reach {
        DIRECT, DETOUR, SILENT;

        public Reach worse(Reach other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /**
     * @param packets media packets; {@code bytes} with everything but the IP and UDP headers
     * @param retransmitted of them, those sent once more on request
     * @param streams sources handed to the node at present, each once however many receivers it has there
     * @param forwarded of these, the sources that this node itself gets from another
     */
    public record Sent(long packets, long bytes, long retransmitted, long streams, long forwarded) {
        Sent plus(Sent o) {
            return new Sent(packets + o.packets, bytes + o.bytes, retransmitted + o.retransmitted, streams + o.streams,
                    forwarded + o.forwarded);
        }
    }

    /**
     * @param packets and {@code bytes}: as above
     * @param recovered missing packets that came on request
     * @param lost packets that never came
     * @param rejected datagrams under this node's name that were forged, damaged, repeated or malformed
     * @param streams sources fetched from the node at present
     */
    public record Received(long packets, long bytes, long recovered, long lost, long rejected, long streams) {
        Received plus(Received o) {
            return new Received(packets + o.packets, bytes + o.bytes, recovered + o.recovered, lost + o.lost,
                    rejected + o.rejected, streams + o.streams);
        }
    }

    public RelayPeerStats plus(RelayPeerStats o) {
        return new RelayPeerStats(nodeName, sent.plus(o.sent), received.plus(o.received), reach.worse(o.reach));
    }
}
