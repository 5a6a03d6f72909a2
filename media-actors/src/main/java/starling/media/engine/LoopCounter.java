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
    RECEIVED_TCP_MESSAGES("messages received over TCP: what is a datagram elsewhere"), //
    SENT_TCP_MESSAGES("messages sent over TCP"), //
    TCP_CLIENT_TOO_SLOW("messages lost because their client takes too little over TCP"), //
    TURN_TCP_INVALID("TCP connections of clients closed because what they sent was neither TURN nor ICE"), //
    TURN_TCP_REFUSED("TCP connections of clients closed because too many had not told who they are"), //
    UNKNOWN_FLOW("datagrams from addresses that belong to no connection, dropped"), //
    MALFORMED("datagrams of no known protocol, or malformed, dropped"), //
    STUN_REFUSED("ICE checks with an unknown user, wrong integrity or unknown transaction, dropped"), //
    DIRECT_REFUSED("ICE checks that came without TURN while ice_host_candidate is false, dropped"), //
    TURN_UNANSWERED("requests to the TURN server without valid credentials not answered because their address sent"
            + " too many"), //
    DTLS_DROPPED("DTLS datagrams dropped because too many waited for their handshake, or came after it"), //
    DTLS_FAILED("DTLS handshakes that failed"), //
    DTLS_REFUSED("DTLS handshakes refused, or ended before their time, because too many were under way"), //
    RECEIVED_SRTP("SRTP packets received"), //
    RECEIVED_SRTP_BYTES("bytes of SRTP packets received"), //
    DECRYPTED_SRTP("SRTP packets that were authentic"), //
    DECRYPTED_SRTP_BYTES("bytes of RTP packets decrypted"), //
    SENT_SRTP("SRTP packets sent"), //
    SENT_SRTP_BYTES("bytes of SRTP packets sent"), //
    FORWARD_DELAY_MICROS("microseconds that SRTP packets spent here before they were sent: for each, from the beginning"
            + " to the end of its loop's turn"), //
    SRTP_REPLAYED("SRTP and SRTCP packets seen before, dropped"), //
    SRTP_NOT_AUTHENTIC("SRTP and SRTCP packets with a wrong authentication tag, dropped"), //
    SENDER_LIMITED("SRTP and SRTCP packets dropped because their client sends more than it may"), //
    RTP_UNKNOWN_STREAM("RTP packets of no negotiated track, dropped"), //
    RTP_DUPLICATE("RTP packets received twice or too late, dropped"), //
    RTP_PADDING_ONLY("RTP packets without payload (bandwidth probes)"), //
    SOUND_UNHEARD("packets of sound that nobody was to hear, in channels with spotlight"), //
    RTP_WITHHELD("RTP packets of senders who are muted or may not send them, dropped"), //
    RTX_RECEIVED("packets recovered by RTX"), //
    RTX_SENT("packets sent again on request"), //
    AUDIO_RECOVERED("lost audio packets of senders that were recovered by NACK or RED"), //
    AUDIO_RED_SENT_BYTES("bytes of redundant audio sent to receivers that lose packets"), //
    SENT_PACKETS_EVICTED("times a source's sent packets were forgotten early because the node's memory for them was"
            + " used up"), //
    PICTURES_FORGOTTEN(
            "times somebody who came would have had to wait for the next key frame, as a sender that makes none when"
                    + " asked had sent too much since the latest"), //
    LATECOMERS("receivers that began with an older key frame, as their sender makes none when asked"), //
    VIDEO_CUTS("times that an overloaded loop has reduced the video that it forwards"), //
    NACK_RECEIVED("generic NACK packets received"), //
    NACK_SENT("generic NACK packets sent"), //
    PLI_RECEIVED("key-frame requests (PLI and FIR) received"), //
    PLI_SENT("key-frame requests sent"), //
    ENCODING_HIGHER("times a receiver began to get a larger simulcast encoding than before"), //
    ENCODING_LOWER("times a receiver began to get a smaller simulcast encoding than before"), //
    RTCP_MALFORMED("RTCP packets malformed, dropped"), //
    RTCP_LIMITED("RTCP packets ignored, or their rest, because their client asks and reports more than any needs"), //
    RECEIVED_SCTP("SCTP packets received: what data channels travel in"), //
    RECEIVED_SCTP_BYTES("bytes of SCTP packets received"), //
    SENT_SCTP("SCTP packets sent"), //
    SENT_SCTP_BYTES("bytes of SCTP packets sent"), //
    SCTP_RETRANSMITTED("parts of data-channel messages sent again"), //
    SCTP_MALFORMED("SCTP packets and chunks that were damaged or made no sense, dropped"), //
    SCTP_OUT_OF_MEMORY("data-channel connections ended because the node's memory for messages was used up"), //
    MESSAGES_REFUSED("data-channel messages not taken for sending because too much waited for their client"), //
    MESSAGES_EXPIRED("data-channel messages given up before they arrived, as their channel wants it"), //
    MESSAGES_FROM_CLIENTS("messages of clients for the others of their channel"), //
    MESSAGES_TO_CLIENTS("the same messages on their way to who receives them, counted for each"), //
    MESSAGES_NOT_FORWARDED(
            "messages of clients that nobody got: wrongly compressed or addressed, where the client may not send,"
                    + " more than it may send, or more than the node could hand out"), //
    MESSAGE_RECEIVERS_CHOSEN("connection ids that clients have listed as the receivers of a message, each once for it"), //
    MESSAGE_RECEIVERS_FOUND("those of them that read the label on this node, outside the sender's bundle"), //
    MESSAGES_TOO_LARGE("messages of clients that one of their receivers did not get because it takes none so large"), //
    MESSAGES_TO_NODES("messages of clients sent to other nodes, counted for each"), //
    MESSAGES_FROM_NODES("messages that came from clients of other nodes"), //
    MESSAGES_NOT_RELAYED(
            "messages of clients that another node did not get because too much waited for it, or too long"), //
    CROSS_LOOP_PACKETS("packets handed to another loop"), //
    CROSS_LOOP_OVERFLOW("packets dropped because another loop did not keep up"), //
    RELAY_SENT("media packets sent to other nodes"), //
    RELAY_RECEIVED("media packets received from other nodes"), //
    RELAY_RETRANSMITTED("media packets sent to other nodes again on request"), //
    RELAY_RECOVERED("media packets that came from other nodes on request"), //
    RELAY_LOST("media packets from other nodes that never came"), //
    RELAY_DUPLICATE("media packets from other nodes received twice or too late, dropped"), //
    RELAY_NACK_SENT("requests to other nodes for missing packets"), //
    RELAY_NACK_RECEIVED("requests of other nodes for missing packets"), //
    RELAY_KEY_FRAME_WISHES("key frames asked of other nodes"), //
    RELAY_REROUTED("times that a running stream changed to another parent in its relay tree"), //
    RELAY_STRANGER("datagrams between nodes under no known node's name, dropped"), //
    RELAY_NOT_AUTHENTIC("datagrams between nodes with a wrong authentication tag, dropped"), //
    RELAY_REPLAYED("datagrams between nodes seen before, dropped"), //
    RELAY_MALFORMED("datagrams between nodes malformed, dropped"), //
    RELAY_UNKNOWN_STREAM("datagrams between nodes about a stream not wanted any more"), //
    RELAY_REFUSED("streams beyond a limit or of another node asked for, and packets too long for other nodes"), //
    COMMAND_QUEUE_FULL("commands refused because a loop's queue was full"), //
    HANDLER_FAILED("events whose handling failed by a defect of Starling; see the log");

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
