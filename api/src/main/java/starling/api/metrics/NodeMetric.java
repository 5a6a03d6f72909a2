package starling.api.metrics;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import starling.cluster.NodeStatistics;

/**
 * What a node tells about its sessions and connections, each number under both of its names: as a member of GetStatsReport, and
 * in {@code /metrics}. What media loops count is listed in {@link starling.media.engine.LoopCounter}.
 */
public enum NodeMetric {
    CREATED("total_connection_created", "connections_created_total", "Connections that established media.",
            s -> s.counts().created()), //
    DESTROYED("total_connection_destroyed", "connections_destroyed_total",
            "Established connections that have ended.", s -> s.counts().destroyed()), //
    UPDATED("total_connection_updated", "connection_updates_total",
            "Periodic connection.updated events.", s -> s.counts().updated()), //
    SUCCESSFUL("total_successful_connections", "", "", s -> s.counts().created()), //
    ONGOING("total_ongoing_connections", "connections", "Current connections.", NodeStatistics::ongoing), //
    FAILED("total_failed_connections", "connections_failed_total",
            "Connections that joined a channel but ended before establishing media.", s -> s.counts().failed()), //
    JOINS_IN_PROGRESS("", "joins_in_progress", "Joins that have started and have no media yet.",
            s -> s.joins().inProgress()), //
    JOINS_WAITING("", "joins_waiting", "Clients in the join queue.", s -> s.joins().waiting()), //
    JOINS_REFUSED("", "joins_refused_total", "Clients refused because the join queue was full.",
            s -> s.joins().refused()), //
    DURATION("total_duration_sec", "connection_duration_seconds_total",
            "Total duration of all ended connections.",
            s -> seconds(s.counts().durationNanos())), //
    AVERAGE_DURATION("average_duration_sec", "", "",
            s -> seconds(average(s.counts().durationNanos(), s.counts().destroyed()))), //
    SETUP("", "connection_setup_seconds_total", "Total time from connect to established media.",
            s -> seconds(s.counts().setupNanos())), //
    AVERAGE_SETUP("average_setup_time_msec", "", "",
            s -> TimeUnit.NANOSECONDS.toMillis(average(s.counts().setupNanos(), s.counts().created()))), //
    TURN_UDP("total_turn_udp_connections", "turn_udp_connections_total",
            "Connections established through TURN over UDP.", s -> s.counts().turnUdp()), //
    TURN_TCP("total_turn_tcp_connections", "turn_tcp_connections_total",
            "Connections established through TURN over TCP or TLS.", s -> s.counts().turnTcp()), //
    SESSIONS_CREATED("total_session_created", "sessions_created_total", "Sessions started on this node.",
            s -> s.counts().sessionsCreated()), //
    SESSIONS_DESTROYED("total_session_destroyed", "sessions_destroyed_total", "Sessions ended on this node.",
            s -> s.counts().sessionsDestroyed()), //
    MOVED_AWAY("total_connection_moved_away", "connections_moved_away_total",
            "Connections that migrated away from this node.", s -> s.counts().movedAway()), //
    MOVED_HERE("total_connection_moved_here", "connections_moved_here_total",
            "Connections that migrated to this node.", s -> s.counts().movedHere()), //
    REDIRECTED("total_connection_redirected", "cluster_redirects_total",
            "Joining clients that this node redirected to another, including WHIP and WHEP clients.",
            s -> s.counts().redirected()), //
    STANDBY_CONNECTIONS("", "standby_connections", "Connections of other nodes that this node could take over now.",
            s -> s.standbys().held()), //
    TAKEN_OVER("", "connections_taken_over_total", "Connections that this node has taken over as their standby.",
            s -> s.standbys().takenOver()), //
    LOOKUP_BROADCASTS("", "connection_lookup_broadcasts_total",
            "Times that this node has asked all nodes for a connection, because its location was not known.",
            NodeStatistics::lookupBroadcasts), //
    AUDIO_STREAMS("", "audio_streams", "Connections selected for streaming to the speech gateway.",
            s -> s.streaming().streams()), //
    AUDIO_STREAMS_BROKEN("", "audio_streams_broken", "Speech streams that failed and have not recovered.",
            s -> s.streaming().broken()), //
    AUDIO_STREAMING_SENT("", "audio_streaming_sent_packets_total", "Packets sent to the speech gateway.",
            s -> s.streaming().sentPackets()), //
    AUDIO_STREAMING_DROPPED("", "audio_streaming_dropped_packets_total",
            "Packets dropped because the speech gateway was too slow.", s -> s.streaming().droppedPackets()), //
    AUDIO_STREAMING_RESULTS("", "audio_streaming_results_total", "Results of the speech gateway.",
            s -> s.streaming().results()), //
    AUDIO_STREAMING_FAILURES("", "audio_streaming_failures_total", "Requests to the speech gateway that have failed.",
            s -> s.streaming().failures()), //
    SIGNALING_ERRORS("", "signaling_errors_total",
            "Connections closed because of an invalid message or a signaling or media timeout.",
            s -> s.counts().signalingErrors()), //
    INVALID_TURN_TCP("total_received_invalid_turn_tcp_packet", "", "", s -> media(s, "turn_tcp_invalid")), //
    INVITATION_ACCEPTED("total_invitation_accepted", "invitations_accepted_total", "Invitations accepted.",
            s -> s.auth().invited()), //
    INVITATION_REFUSED("total_invitation_refused", "invitations_refused_total",
            "Clients refused for an invalid or missing invitation.", s -> s.auth().uninvited()), //
    AUTH_ALLOWED("total_auth_webhook_allowed", "auth_webhook_allowed_total", "Clients the auth webhook admitted.",
            s -> s.auth().allowed()), //
    AUTH_DENIED("total_auth_webhook_denied", "auth_webhook_denied_total", "Clients the auth webhook refused.",
            s -> s.auth().denied()), //
    AUTH_SUCCESSFUL("total_successful_auth_webhook", "", "", s -> s.auth().allowed() + s.auth().denied()), //
    AUTH_FAILED("total_failed_auth_webhook", "auth_webhook_failed_total",
            "Clients refused because the auth webhook gave no usable answer.", s -> s.auth().failed()), //
    RECEIVED_SRTP("total_received_srtp", "", "", s -> media(s, "received_srtp")), //
    RECEIVED_SRTP_BYTES("total_received_srtp_byte_size", "", "", s -> media(s, "received_srtp_bytes")), //
    SENT_SRTP("total_sent_srtp", "", "", s -> media(s, "sent_srtp")), //
    SENT_SRTP_BYTES("total_sent_srtp_byte_size", "", "", s -> media(s, "sent_srtp_bytes")), //
    FORWARD_DELAY("total_sent_srtp_sfu_delay_us", "", "", s -> media(s, "forward_delay_micros")), //
    DECRYPTED_SRTP("total_decrypted_srtp", "", "", s -> media(s, "decrypted_srtp")), //
    DECRYPTED_SRTP_BYTES("total_decrypted_srtp_byte_size", "", "", s -> media(s, "decrypted_srtp_bytes")), //
    RECEIVED_SCTP("total_received_sctp", "", "", s -> media(s, "received_sctp")), //
    RECEIVED_SCTP_BYTES("total_received_sctp_byte_size", "", "", s -> media(s, "received_sctp_bytes")), //
    SENT_SCTP("total_sent_sctp", "", "", s -> media(s, "sent_sctp")), //
    SENT_SCTP_BYTES("total_sent_sctp_byte_size", "", "", s -> media(s, "sent_sctp_bytes"));

    private final String member;
    private final String metric;
    private final String meaning;
    private final ToDoubleFunction<NodeStatistics> value;

    NodeMetric(String member, String metric, String meaning, ToDoubleFunction<NodeStatistics> value) {
        this.member = member;
        this.metric = metric;
        this.meaning = meaning;
        this.value = value;
    }

    /** Its name in GetStatsReport, where it is a whole number; empty: it is not there. */
    public Optional<String> member() {
        return Optional.of(member).filter(name -> !name.isEmpty());
    }

    /** Its name in {@code /metrics} behind the prefix; empty: another metric tells the same. */
    Optional<String> metric() {
        return Optional.of(metric).filter(name -> !name.isEmpty());
    }

    String meaning() {
        return meaning;
    }

    /** Its value; in GetStatsReport without the fraction. */
    public double value(NodeStatistics statistics) {
        return value.applyAsDouble(statistics);
    }

    private static long media(NodeStatistics statistics, String counter) {
        return statistics.media().counters().getOrDefault(counter, 0L);
    }

    private static double seconds(double nanos) {
        return nanos / TimeUnit.SECONDS.toNanos(1);
    }

    private static long average(long sum, long count) {
        return count == 0 ? 0 : sum / count;
    }
}
