package starling.media.engine;

/** Everything a media loop counts, from the start of the node; the lower-case name is the one operators see. */
public enum LoopCounter {
    RECEIVED_DATAGRAMS("datagrams received"), //
    RECEIVED_BYTES("bytes received in datagrams"), //
    SENT_DATAGRAMS("datagrams handed to the kernel"), //
    SENT_BYTES("bytes sent in datagrams"), //
    SEND_BUFFER_FULL("datagrams dropped because the socket's send buffer was full"), //
    SEND_FAILED("datagrams the kernel refused to send"), //
    SEGMENTATION_REFUSED("batches for one target the kernel refused to segment, sent one by one"), //
    OVERSIZED_DATAGRAMS("datagrams longer than 2048 bytes, dropped"), //
    RECEIVED_TCP_MESSAGES("messages received over TCP, each the equivalent of a datagram"), //
    SENT_TCP_MESSAGES("messages sent over TCP"), //
    TCP_CLIENT_TOO_SLOW("messages dropped because a TCP client read too slowly"), //
    TURN_TCP_INVALID("TCP connections closed because they carried neither TURN nor ICE"), //
    TURN_TCP_REFUSED("TCP connections closed because too many were unauthenticated"), //
    UNKNOWN_FLOW("datagrams from addresses that belong to no connection, dropped"), //
    MALFORMED("datagrams of no known protocol, or malformed, dropped"), //
    STUN_REFUSED("ICE checks with an unknown user, wrong integrity or unknown transaction, dropped"), //
    DIRECT_REFUSED("ICE checks that came without TURN while ice_host_candidate is false, dropped"), //
    TURN_UNANSWERED("unauthenticated TURN requests dropped by the rate limit per address"), //
    DTLS_DROPPED("DTLS datagrams dropped because the handshake queue was full or the handshake was over"), //
    DTLS_FAILED("DTLS handshakes that failed"), //
    DTLS_REFUSED("DTLS handshakes refused or aborted because too many were in progress"), //
    RECEIVED_SRTP("SRTP packets received"), //
    RECEIVED_SRTP_BYTES("bytes of SRTP packets received"), //
    DECRYPTED_SRTP("SRTP packets that passed authentication"), //
    DECRYPTED_SRTP_BYTES("bytes of RTP packets decrypted"), //
    SENT_SRTP("SRTP packets sent"), //
    SENT_SRTP_BYTES("bytes of SRTP packets sent"), //
    FORWARD_DELAY_MICROS("total forwarding delay in microseconds, counting one whole loop iteration per packet"), //
    SRTP_REPLAYED("replayed SRTP and SRTCP packets, dropped"), //
    SRTP_NOT_AUTHENTIC("SRTP and SRTCP packets with a wrong authentication tag, dropped"), //
    SENDER_LIMITED("SRTP and SRTCP packets dropped by the sender rate limits"), //
    RTP_UNKNOWN_STREAM("RTP packets of no negotiated track, dropped"), //
    RTP_DUPLICATE("RTP packets received twice or too late, dropped"), //
    RTP_PADDING_ONLY("RTP packets without payload (bandwidth probes)"), //
    SOUND_UNHEARD("audio packets that spotlight did not forward"), //
    RTP_WITHHELD("RTP packets dropped because of a mute or a missing permission"), //
    RTX_RECEIVED("packets recovered by RTX"), //
    RTX_SENT("packets retransmitted on request"), //
    AUDIO_RECOVERED("lost audio packets of senders that were recovered by NACK or RED"), //
    AUDIO_RED_SENT_BYTES("bytes of redundant audio sent to receivers that lose packets"), //
    SENT_PACKETS_EVICTED("early evictions from a retransmission buffer because the memory budget ran out"), //
    PICTURES_FORGOTTEN(
            "overflows of the replay buffer, after which late joiners wait for the next key frame"), //
    LATECOMERS("late joiners that started from a stored key frame because the sender ignores requests"), //
    VIDEO_CUTS("times that an overloaded loop has reduced the video that it forwards"), //
    NACK_RECEIVED("generic NACK packets received"), //
    NACK_SENT("generic NACK packets sent"), //
    PLI_RECEIVED("key-frame requests (PLI and FIR) received"), //
    PLI_SENT("key-frame requests sent"), //
    ENCODING_HIGHER("switches of a receiver to a larger simulcast encoding"), //
    ENCODING_LOWER("switches of a receiver to a smaller simulcast encoding"), //
    RTCP_MALFORMED("RTCP packets malformed, dropped"), //
    RTCP_LIMITED("RTCP packets fully or partly ignored by the rate limit per client"), //
    RECEIVED_SCTP("SCTP (data channel) packets received"), //
    RECEIVED_SCTP_BYTES("bytes of SCTP packets received"), //
    SENT_SCTP("SCTP packets sent"), //
    SENT_SCTP_BYTES("bytes of SCTP packets sent"), //
    SCTP_RETRANSMITTED("SCTP chunks retransmitted"), //
    SCTP_MALFORMED("malformed or unexpected SCTP packets and chunks, dropped"), //
    SCTP_OUT_OF_MEMORY("data-channel connections ended because the node's memory for messages was used up"), //
    MESSAGES_REFUSED("data-channel messages dropped because the queue to their client was full"), //
    MESSAGES_EXPIRED("data-channel messages abandoned at their lifetime or retransmission limit"), //
    MESSAGES_FROM_CLIENTS("client messages received for other participants"), //
    MESSAGES_TO_CLIENTS("client messages forwarded, counted per receiver"), //
    MESSAGES_NOT_FORWARDED(
            "client messages dropped as malformed, not permitted or over a rate limit"), //
    MESSAGE_RECEIVERS_CHOSEN("connection ids in receiver lists, each counted once per message"), //
    MESSAGE_RECEIVERS_FOUND("listed receivers that read the label on this node, outside the sender's bundle"), //
    MESSAGES_TOO_LARGE("client messages that exceeded a receiver's maximum message size"), //
    MESSAGES_TO_NODES("client messages sent to other nodes, counted per node"), //
    MESSAGES_FROM_NODES("messages that came from clients of other nodes"), //
    MESSAGES_NOT_RELAYED(
            "client messages not relayed because the queue to a node was full or timed out"), //
    CROSS_LOOP_PACKETS("packets handed to another loop"), //
    CROSS_LOOP_OVERFLOW("packets dropped because another loop did not keep up"), //
    RELAY_SENT("media packets sent to other nodes"), //
    RELAY_RECEIVED("media packets received from other nodes"), //
    RELAY_RETRANSMITTED("media packets retransmitted to other nodes"), //
    RELAY_RECOVERED("media packets from other nodes recovered by retransmission"), //
    RELAY_LOST("media packets from other nodes that were lost"), //
    RELAY_DUPLICATE("media packets from other nodes received twice or too late, dropped"), //
    RELAY_NACK_SENT("NACKs sent to other nodes"), //
    RELAY_NACK_RECEIVED("NACKs received from other nodes"), //
    RELAY_KEY_FRAME_WISHES("key-frame requests sent to other nodes"), //
    RELAY_REROUTED("times that a running stream changed to another parent in its relay tree"), //
    RELAY_STRANGER("relay datagrams from unknown nodes, dropped"), //
    RELAY_NOT_AUTHENTIC("datagrams between nodes with a wrong authentication tag, dropped"), //
    RELAY_REPLAYED("replayed relay datagrams, dropped"), //
    RELAY_MALFORMED("datagrams between nodes malformed, dropped"), //
    RELAY_UNKNOWN_STREAM("relay datagrams for a stream that is no longer subscribed"), //
    RELAY_REFUSED("refused relay subscriptions, and packets too long to relay"), //
    COMMAND_QUEUE_FULL("commands refused because a loop's queue was full"), //
    HANDLER_FAILED("events whose handling failed because of a bug in Starling; see the log");

    private final String description;

    LoopCounter(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    /** The counter's name in statistics. */
    public String text() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
