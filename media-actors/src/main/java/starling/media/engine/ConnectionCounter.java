package starling.media.engine;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import starling.core.stream.NetworkStability;

/**
 * Everything that is counted of one connection, from its beginning, or that it is at present, in the groups and under the names that operators see
 * ({@code docs/api.md}, "Statistics"). Groups of features that do not exist here are left out.
 */
public enum ConnectionCounter {
    /** SRTP packets as they came, before anything is known of them. */
    RECEIVED_PACKETS(Group.RTP, "total_received_packets"), //
    RECEIVED_BYTES(Group.RTP, "total_received_bytes"), //
    SENT_PACKETS(Group.RTP, "total_sent_packets"), //
    SENT_BYTES(Group.RTP, "total_sent_bytes"), //
    /** Those of them that were authentic, decrypted. */
    RECEIVED_RTP(Group.RTP, "total_received_rtp"), //
    RECEIVED_RTP_BYTE_SIZE(Group.RTP, "total_received_rtp_byte_size"), //
    RECEIVED_RTP_PADDING(Group.RTP, "total_received_rtp_padding"), //
    RECEIVED_RTP_PADDING_SIZE(Group.RTP, "total_received_rtp_padding_size"), //
    RECEIVED_RTP_RED(Group.RTP, "total_received_rtp_red"), //
    /** Never offered, so never received, as the next one. */
    RECEIVED_RTP_RED_RTX(Group.RTP, "total_received_rtp_red_rtx"), //
    RECEIVED_RTP_RED_ULPFEC(Group.RTP, "total_received_rtp_red_ulpfec"), //
    RECEIVED_RTP_RTX(Group.RTP, "total_received_rtp_rtx"), //
    /** Replayed, not authentic or malformed. */
    DECRYPT_SKIPPED_SRTP(Group.RTP, "total_decrypt_skipped_srtp"), //
    /** Packets sent again on request; our own name, as those of the two that follow. */
    SENT_RTP_RTX(Group.RTP, "total_sent_rtp_rtx"), //
    RECOVERED_RTP(Group.RTP, "total_recovered_rtp"), //
    LOST_RTP(Group.RTP, "total_lost_rtp"), //
    /** Packets, of which a datagram may hold several; each has a kind that is counted, too. */
    RECEIVED_RTCP(Group.RTP, "total_received_rtcp"), //
    RECEIVED_RTCP_BYE(Group.RTP, "total_received_rtcp_bye"), //
    RECEIVED_RTCP_PSFB_AFB(Group.RTP, "total_received_rtcp_psfb_afb"), //
    RECEIVED_RTCP_PSFB_FIR(Group.RTP, "total_received_rtcp_psfb_fir"), //
    RECEIVED_RTCP_PSFB_PLI(Group.RTP, "total_received_rtcp_psfb_pli"), //
    RECEIVED_RTCP_RR(Group.RTP, "total_received_rtcp_rr"), //
    RECEIVED_RTCP_RTPFB_GENERIC_NACK(Group.RTP, "total_received_rtcp_rtpfb_generic_nack"), //
    RECEIVED_RTCP_RTPFB_TMMBN(Group.RTP, "total_received_rtcp_rtpfb_tmmbn"), //
    RECEIVED_RTCP_RTPFB_TMMBR(Group.RTP, "total_received_rtcp_rtpfb_tmmbr"), //
    RECEIVED_RTCP_RTPFB_TRANSPORT_WIDE(Group.RTP, "total_received_rtcp_rtpfb_transport_wide"), //
    RECEIVED_RTCP_SDES(Group.RTP, "total_received_rtcp_sdes"), //
    RECEIVED_RTCP_SR(Group.RTP, "total_received_rtcp_sr"), //
    RECEIVED_RTCP_UNKNOWN(Group.RTP, "total_received_rtcp_unknown"), //
    RECEIVED_RTCP_XR(Group.RTP, "total_received_rtcp_xr"), //
    SENT_RTCP(Group.RTP, "total_sent_rtcp"), //
    SENT_RTCP_BYE(Group.RTP, "total_sent_rtcp_bye"), //
    SENT_RTCP_PSFB_AFB(Group.RTP, "total_sent_rtcp_psfb_afb"), //
    SENT_RTCP_PSFB_FIR(Group.RTP, "total_sent_rtcp_psfb_fir"), //
    SENT_RTCP_PSFB_PLI(Group.RTP, "total_sent_rtcp_psfb_pli"), //
    SENT_RTCP_RR(Group.RTP, "total_sent_rtcp_rr"), //
    SENT_RTCP_RTPFB_GENERIC_NACK(Group.RTP, "total_sent_rtcp_rtpfb_generic_nack"), //
    SENT_RTCP_RTPFB_TMMBN(Group.RTP, "total_sent_rtcp_rtpfb_tmmbn"), //
    SENT_RTCP_RTPFB_TMMBR(Group.RTP, "total_sent_rtcp_rtpfb_tmmbr"), //
    SENT_RTCP_RTPFB_TRANSPORT_WIDE(Group.RTP, "total_sent_rtcp_rtpfb_transport_wide"), //
    SENT_RTCP_SDES(Group.RTP, "total_sent_rtcp_sdes"), //
    SENT_RTCP_SR(Group.RTP, "total_sent_rtcp_sr"), //
    SENT_RTCP_UNKNOWN(Group.RTP, "total_sent_rtcp_unknown"), //
    SENT_RTCP_XR(Group.RTP, "total_sent_rtcp_xr"), //
    HDREXT_ABS_CAPTURE_TIME(Group.RTP_HDREXT, "total_received_rtp_hdrext_abs_capture_time"), //
    HDREXT_ABS_SEND_TIME(Group.RTP_HDREXT, "total_received_rtp_hdrext_abs_send_time"), //
    HDREXT_AUDIO_LEVEL(Group.RTP_HDREXT, "total_received_rtp_hdrext_audio_level"), //
    HDREXT_AV1_RTP_SEPC(Group.RTP_HDREXT, "total_received_rtp_hdrext_av1_rtp_sepc"), //
    HDREXT_COLOR_SPACE(Group.RTP_HDREXT, "total_received_rtp_hdrext_color_space"), //
    HDREXT_INBAND_CN(Group.RTP_HDREXT, "total_received_rtp_hdrext_inband_cn"), //
    HDREXT_PLAYOUT_DELAY(Group.RTP_HDREXT, "total_received_rtp_hdrext_playout_delay"), //
    HDREXT_SDES_MID(Group.RTP_HDREXT, "total_received_rtp_hdrext_sdes_mid"), //
    HDREXT_SDES_REPAIRED_RTP_STREAM_ID(Group.RTP_HDREXT, "total_received_rtp_hdrext_sdes_repaired_rtp_stream_id"), //
    HDREXT_SDES_RTP_STREAM_ID(Group.RTP_HDREXT, "total_received_rtp_hdrext_sdes_rtp_stream_id"), //
    HDREXT_TOFFSET(Group.RTP_HDREXT, "total_received_rtp_hdrext_toffset"), //
    HDREXT_TRANSPORT_WIDE_CC(Group.RTP_HDREXT, "total_received_rtp_hdrext_transport_wide_cc"), //
    HDREXT_UNKNOWN(Group.RTP_HDREXT, "total_received_rtp_hdrext_unknown"), //
    HDREXT_VIDEO_CONTENT_TYPE(Group.RTP_HDREXT, "total_received_rtp_hdrext_video_content_type"), //
    HDREXT_VIDEO_ORIENTATION(Group.RTP_HDREXT, "total_received_rtp_hdrext_video_orientation"), //
    HDREXT_VIDEO_TIMING(Group.RTP_HDREXT, "total_received_rtp_hdrext_video_timing"), //
    HDREXT_VIDEO_COMPOSITION_TIME(Group.RTP_HDREXT, "total_received_rtp_hdrext_video_composition_time"), //
    RECEIVED_DTLS(Group.DTLS, "total_received_dtls"), //
    SENT_DTLS(Group.DTLS, "total_sent_dtls"), //
    ICE_CONNECTED_REQ(Group.ICE_CONNECTION_STATE, "total_connected_req"), //
    ICE_CONNECTED_ACK(Group.ICE_CONNECTION_STATE, "total_connected_ack"), //
    ICE_CHECKING_REQ(Group.ICE_CONNECTION_STATE, "total_checking_req"), //
    ICE_CHECKING_ACK(Group.ICE_CONNECTION_STATE, "total_checking_ack"), //
    ICE_DISCONNECTED_REQ(Group.ICE_CONNECTION_STATE, "total_disconnected_req"), //
    ICE_DISCONNECTED_ACK(Group.ICE_CONNECTION_STATE, "total_disconnected_ack"), //
    ICE_CHECKING_DURATION_MS(Group.ICE_CONNECTION_STATE, "total_checking_duration_ms"), //
    ICE_DISCONNECTED_DURATION_MS(Group.ICE_CONNECTION_STATE, "total_disconnected_duration_ms"), //
    TURN_RECEIVED_ALLOCATE_REQUEST(Group.TURN, "total_received_allocate_request"), //
    TURN_RECEIVED_BINDING_REQUEST(Group.TURN, "total_received_binding_request"), //
    TURN_RECEIVED_CHANNEL_BIND_REQUEST(Group.TURN, "total_received_channel_bind_request"), //
    TURN_RECEIVED_CHANNEL_DATA(Group.TURN, "total_received_channel_data"), //
    TURN_RECEIVED_CREATE_PERMISSION_REQUEST(Group.TURN, "total_received_create_permission_request"), //
    TURN_RECEIVED_REFRESH_REQUEST(Group.TURN, "total_received_refresh_request"), //
    TURN_RECEIVED_SEND_INDICATION(Group.TURN, "total_received_send_indication"), //
    TURN_SENT_ALLOCATE_ERROR(Group.TURN, "total_sent_allocate_error"), //
    TURN_SENT_ALLOCATE_SUCCESS(Group.TURN, "total_sent_allocate_success"), //
    TURN_SENT_BINDING_ERROR(Group.TURN, "total_sent_binding_error"), //
    TURN_SENT_BINDING_SUCCESS(Group.TURN, "total_sent_binding_success"), //
    TURN_SENT_CHANNEL_BIND_ERROR(Group.TURN, "total_sent_channel_bind_error"), //
    TURN_SENT_CHANNEL_BIND_SUCCESS(Group.TURN, "total_sent_channel_bind_success"), //
    TURN_SENT_CHANNEL_DATA(Group.TURN, "total_sent_channel_data"), //
    TURN_SENT_CREATE_PERMISSION_ERROR(Group.TURN, "total_sent_create_permission_error"), //
    TURN_SENT_CREATE_PERMISSION_SUCCESS(Group.TURN, "total_sent_create_permission_success"), //
    TURN_SENT_DATA_INDICATION(Group.TURN, "total_sent_data_indication"), //
    TURN_SENT_REFRESH_ERROR(Group.TURN, "total_sent_refresh_error"), //
    TURN_SENT_REFRESH_SUCCESS(Group.TURN, "total_sent_refresh_success"), //
    /** ICE checks and their answers that came through TURN, and the three that follow. */
    TURN_RECEIVED_TURN_BINDING_REQUEST(Group.TURN, "total_received_turn_binding_request"), //
    TURN_RECEIVED_TURN_BINDING_SUCCESS(Group.TURN, "total_received_turn_binding_success"), //
    TURN_RECEIVED_TURN_BINDING_ERROR(Group.TURN, "total_received_turn_binding_error"), //
    TURN_SENT_TURN_BINDING_REQUEST(Group.TURN, "total_sent_turn_binding_request"), //
    TURN_SENT_TURN_BINDING_SUCCESS(Group.TURN, "total_sent_turn_binding_success"), //
    TURN_SENT_TURN_BINDING_ERROR(Group.TURN, "total_sent_turn_binding_error"), //
    RECEIVED_SCTP(Group.SCTP, "total_received_sctp"), //
    RECEIVED_SCTP_BYTE_SIZE(Group.SCTP, "total_received_sctp_byte_size"), //
    SENT_SCTP(Group.SCTP, "total_sent_sctp"), //
    SENT_SCTP_BYTE_SIZE(Group.SCTP, "total_sent_sctp_byte_size"), //
    /** Chunks of messages, of which a packet may hold several. */
    RETRANSMITTED_SCTP(Group.SCTP, "total_retransmitted_sctp"), //
    RECEIVED_MESSAGE(Group.DATA_CHANNEL, "total_received_message"), //
    RECEIVED_MESSAGE_BYTE_SIZE(Group.DATA_CHANNEL, "total_received_message_byte_size"), //
    SENT_MESSAGE(Group.DATA_CHANNEL, "total_sent_message"), //
    SENT_MESSAGE_BYTE_SIZE(Group.DATA_CHANNEL, "total_sent_message_byte_size"), //
    /** What it said to others and nobody got: it broke a rule, or too much was said. */
    REFUSED_MESSAGE(Group.DATA_CHANNEL, "total_refused_message"), //
    /** What others said and it did not get: too late, as the channel wants it, too much, or too large. */
    DROPPED_MESSAGE(Group.DATA_CHANNEL, "total_dropped_message"), //
    /** How unstable the client's network is now, and the seconds that it was each, see {@link NetworkStability}. */
    UNSTABLE_LEVEL(Group.NETWORK_STATUS, "unstable_level"), //
    UNSTABLE_LEVEL0(Group.NETWORK_STATUS, "total_unstable_level0"), //
    UNSTABLE_LEVEL1(Group.NETWORK_STATUS, "total_unstable_level1"), //
    UNSTABLE_LEVEL2(Group.NETWORK_STATUS, "total_unstable_level2"), //
    UNSTABLE_LEVEL3(Group.NETWORK_STATUS, "total_unstable_level3"), //
    /** Senders with simulcast of whom the client gets what its line carries. */
    SIMULCAST_SENDERS(Group.SIMULCAST_AUTO, "target_sender_count"), //
    /** How often it began to get another encoding of one of them, for whatever reason. */
    SIMULCAST_SWITCHED(Group.SIMULCAST_AUTO, "total_switched"), //
    /** From the first packet that others heard to the focus, of all times together. */
    SPOTLIGHT_AUDIBLE_TO_FOCUS_DELAY_US(Group.SPOTLIGHT, "total_spotlight_audible_to_focus_delay_us"), //
    /** How often it got the focus, and how often it was heard and silent again without. */
    SPOTLIGHT_FOCUS_SUCCEEDED(Group.SPOTLIGHT, "total_spotlight_focus_succeeded"), //
    SPOTLIGHT_FOCUS_FAILED(Group.SPOTLIGHT, "total_spotlight_focus_failed"), //
    /** Packets of sound that nobody got: as many were heard as may be; */
    SPOTLIGHT_UNFOCUS_AUDIO_NO_ROOM(Group.SPOTLIGHT, "total_spotlight_unfocus_audio_no_room"), //
    /** or it was silent. */
    SPOTLIGHT_UNFOCUS_AUDIO_OUT_PACKET(Group.SPOTLIGHT, "total_spotlight_unfocus_audio_out_packet"), //
    /** Those that the others got while it did not have the focus. */
    SPOTLIGHT_UNFOCUS_AUDIO_PUBLISH(Group.SPOTLIGHT, "total_spotlight_unfocus_audio_publish"), //
    /** The client's audio packets that were lost at the first attempt, and how many of them the node has recovered. */
    AUDIO_UPLINK_LOST(Group.AUDIO_REPAIR, "total_uplink_lost"), //
    AUDIO_UPLINK_RECOVERED_BY_NACK(Group.AUDIO_REPAIR, "total_uplink_recovered_by_nack"), //
    AUDIO_UPLINK_RECOVERED_BY_RED(Group.AUDIO_REPAIR, "total_uplink_recovered_by_red"), //
    /** How long the node delays the client's audio now, so that retransmissions arrive in time. */
    AUDIO_UPLINK_DELAY_MS(Group.AUDIO_REPAIR, "uplink_delay_ms"), //
    /** Audio packets to the client that were lost at the first attempt, and what the node has sent to repair them. */
    AUDIO_DOWNLINK_LOST(Group.AUDIO_REPAIR, "total_downlink_lost"), //
    AUDIO_DOWNLINK_RETRANSMITTED(Group.AUDIO_REPAIR, "total_downlink_retransmitted"), //
    AUDIO_DOWNLINK_RED_PACKETS(Group.AUDIO_REPAIR, "total_downlink_red_packets"), //
    AUDIO_DOWNLINK_RED_BYTES(Group.AUDIO_REPAIR, "total_downlink_red_byte_size"), //
    /** How many earlier packets each packet repeats now. */
    AUDIO_DOWNLINK_RED_DEPTH(Group.AUDIO_REPAIR, "downlink_red_depth"), //
    /** What the line to the client carries; 0 = unknown, as with the two that follow. */
    ESTIMATE_KBPS(Group.DOWNLINK, "estimate_kbps"), //
    /** What is chosen to go over it. */
    TARGET_KBPS(Group.DOWNLINK, "target_kbps"), //
    /** What everything would take that the client asks for. */
    WANTED_KBPS(Group.DOWNLINK, "wanted_kbps"), //
    /** What went over it in the last second, sound and repeats included. */
    SENT_KBPS(Group.DOWNLINK, "sent_kbps"), //
    /** 1 while media goes over TCP, where one lost packet makes all behind it late. */
    OVER_TCP(Group.DOWNLINK, "over_tcp");

    /** The members that belong together. */
    public enum Group {
        /** SRTP and SRTCP. */
        RTP,
        /** Header extensions of the packets received. */
        RTP_HDREXT, //
        DTLS, //
        /** The checks of the server's side, and how long they went unanswered. */
        ICE_CONNECTION_STATE,
        /** The built-in TURN server. What a client says before it has shown its password belongs to nobody. */
        TURN,
        /** What carries data channels; our own names, as those of the next group. */
        SCTP,
        /** Messages of all data channels of the connection, as they travelled: compressed. */
        DATA_CHANNEL, //
        NETWORK_STATUS,
        /** Simulcast encodings that the server chooses by the client's line. */
        SIMULCAST_AUTO,
        /** The client's sound in a channel with spotlight. */
        SPOTLIGHT,
        /** Lost and repaired audio; our own names. */
        AUDIO_REPAIR,
        /** The line to the client, as it is now; our own names. */
        DOWNLINK;

        private final String text = name().toLowerCase(Locale.ROOT);

        /** The group's name. */
        public String text() {
            return text;
        }
    }

    private static final Map<String, ConnectionCounter> BY_ID = Arrays.stream(values())
            .collect(Collectors.toUnmodifiableMap(ConnectionCounter::id, Function.identity()));

    private final Group group;
    private final String member;
    private final String id;

    ConnectionCounter(Group group, String member) {
        this.group = group;
        this.member = member;
        this.id = group.text() + "." + member;
    }

    public Group group() {
        return group;
    }

    /** The name within the group. */
    public String member() {
        return member;
    }

    /** A name that no other counter has. */
    public String id() {
        return id;
    }

    /** Empty: another version may count what this one does not. */
    public static Optional<ConnectionCounter> of(String id) {
        return Optional.ofNullable(BY_ID.get(id));
    }
}
