package starling.api.metrics;

import java.util.function.ToLongFunction;
import starling.media.engine.RelayPeerStats;

/**
 * What a node tells about media exchanged with one other node, each number under both of its names: in {@code cluster_relay} of
 * GetStatsReport (from {@code total_retransmitted} on our own), and in {@code /metrics}, there with the other node as a label.
 */
public enum RelayMetric {
    RECEIVED("total_received", "relay_received_packets_total", "Media packets received from another node.", //
            peer -> peer.received().packets()), //
    SENT("total_sent", "relay_sent_packets_total", "Media packets sent to another node.", //
            peer -> peer.sent().packets()), //
    RECEIVED_BYTES("total_received_byte_size", "relay_received_bytes_total", "Bytes of media from another node.", //
            peer -> peer.received().bytes()), //
    SENT_BYTES("total_sent_byte_size", "relay_sent_bytes_total", "Bytes of media sent to another node.", //
            peer -> peer.sent().bytes()), //
    RETRANSMITTED("total_retransmitted", "relay_retransmitted_packets_total", //
            "Media packets retransmitted to another node.", //
            peer -> peer.sent().retransmitted()), //
    RECOVERED("total_recovered", "relay_recovered_packets_total", //
            "Media packets from another node recovered by retransmission.", //
            peer -> peer.received().recovered()), //
    LOST("total_lost", "relay_lost_packets_total", "Media packets from another node that were lost.", //
            peer -> peer.received().lost()), //
    REJECTED("total_rejected", "relay_rejected_datagrams_total", //
            "Datagrams claiming to be from the node that were forged, damaged, replayed or malformed.", //
            peer -> peer.received().rejected()), //
    STREAMS_SENT("streams_sent", "relay_streams_sent", "Streams currently relayed to another node.", //
            peer -> peer.sent().streams()), //
    STREAMS_FORWARDED("streams_forwarded", "relay_streams_forwarded", //
            "Sources of a third node that are passed on to another node at this moment.", //
            peer -> peer.sent().forwarded()), //
    STREAMS_RECEIVED("streams_received", "relay_streams_received", //
            "Streams currently received from another node.", //
            peer -> peer.received().streams());

    private final String member;
    private final String metric;
    private final String meaning;
    private final ToLongFunction<RelayPeerStats> value;

    RelayMetric(String member, String metric, String meaning, ToLongFunction<RelayPeerStats> value) {
        this.member = member;
        this.metric = metric;
        this.meaning = meaning;
        this.value = value;
    }

    /** Its name in GetStatsReport. */
    public String member() {
        return member;
    }

    String metric() {
        return metric;
    }

    String meaning() {
        return meaning;
    }

    public long value(RelayPeerStats peer) {
        return value.applyAsLong(peer);
    }
}
