package starling.api.operation;

/** Why an operation was refused, beside the refusals of the cluster; {@link #text()} is the {@code error_type}. */
public enum OperationError {
    /** Nobody is, or was a moment ago, in this channel. */
    CHANNEL_NOT_FOUND("ChannelNotFound"),
    /** Nobody in this channel has this client id. */
    CLIENT_NOT_FOUND("ClientNotFound"),
    /** No connection of this client can follow a transfer to another channel. */
    CLIENT_NOT_MOVABLE("ClientNotMovable"),
    /** There is no such connection in this channel. */
    CONNECTION_NOT_FOUND("ConnectionNotFound"),
    /** The channel has another session, or none. */
    SESSION_NOT_FOUND("SessionNotFound"),
    /** A forwarding filter is not what one must look like; the message names the member. */
    INVALID_FORWARDING_FILTER("InvalidForwardingFilter"),
    /** The channel, or connection, has no forwarding filter of this name. */
    FORWARDING_FILTER_NOT_FOUND("ForwardingFilterNotFound"),
    /** The channel, or connection, has a forwarding filter of this name. */
    FORWARDING_FILTER_ALREADY_EXISTS("ForwardingFilterAlreadyExists"),
    /** The forwarding filter has another version than the caller thinks. */
    FORWARDING_FILTER_VERSION_MISMATCH("ForwardingFilterVersionMismatch"),
    /** There would be too many forwarding filters, or too long ones. */
    FORWARDING_FILTERS_TOO_LARGE("ForwardingFiltersTooLarge"),
    /** This is no time, or not the right one; the message says which. */
    INVALID_TIME("InvalidTime"),
    /** The recording that is wanted cannot be; the message says why. */
    INVALID_RECORDING("InvalidRecording"),
    /** The channel is recorded already. */
    RECORDING_ALREADY_STARTED("RecordingAlreadyStarted"),
    /** The channel is not recorded. */
    RECORDING_NOT_FOUND("RecordingNotFound"),
    /** Legacy recording, which is not here. */
    LEGACY_RECORDING("LegacyRecordingUnsupported"),
    /** The job cannot be as it is wanted; the message says why. */
    INVALID_JOB("InvalidJob"),
    /** No node that has answered has this job. */
    JOB_NOT_FOUND("JobNotFound"),
    /** No node can take the job now, or the job's node does not answer. */
    JOBS_UNAVAILABLE("JobsUnavailable"),
    /** RTP cannot be forwarded to where it is wanted; the message says why. */
    INVALID_RTP_FORWARDING("InvalidRtpForwarding"),
    /** The connection's RTP is forwarded already. */
    RTP_FORWARDING_ALREADY_STARTED("RtpForwardingAlreadyStarted"),
    /** The connection's RTP is not forwarded. */
    RTP_FORWARDING_NOT_FOUND("RtpForwardingNotFound"),
    /** The node has no {@code audio_streaming_url}. */
    AUDIO_STREAMING_DISABLED("AudioStreamingDisabled"),
    /** The channel's audio is streamed already. */
    AUDIO_STREAMING_ALREADY_STARTED("AudioStreamingAlreadyStarted"),
    /** The channel's audio is not streamed. */
    AUDIO_STREAMING_NOT_FOUND("AudioStreamingNotFound"),
    /** What is wanted of a capture cannot be; the message names the member. */
    INVALID_CAPTURE("InvalidCapture"),
    /** Somebody captures this connection already. */
    CAPTURE_ALREADY_STARTED("CaptureAlreadyStarted"),
    /** There is no such capture any more. */
    CAPTURE_NOT_FOUND("CaptureNotFound"),
    /** The connection's node captures as many as it may. */
    TOO_MANY_CAPTURES("TooManyCaptures"),
    /** {@code capture_decrypted} is off. */
    CAPTURE_DECRYPTED_DISABLED("CaptureDecryptedDisabled"),
    /** The channel's session has no spotlight. */
    SPOTLIGHT_DISABLED("SpotlightDisabled"),
    /** What is wanted of spotlight cannot be; the message names the member. */
    INVALID_SPOTLIGHT("InvalidSpotlight"),
    /** A receiver's choice is not what one must look like; the message names the member. */
    INVALID_CHOICE("InvalidChoice"),
    /** A choice names connections that send nothing to the receiver; the message names them all. */
    SENDER_NOT_FOUND("SenderNotFound"),
    /** What is wanted of a client's rights or mutes cannot be; the message names the member. */
    INVALID_MODERATION("InvalidModeration"),
    /** As much was decided about the clients of a session as it can keep. */
    MODERATION_TOO_LARGE("ModerationTooLarge"),
    /** The channel's state has another version than the caller expects. */
    CHANNEL_STATE_VERSION_MISMATCH("ChannelStateVersionMismatch"),
    /** The channel's state would be too large. */
    CHANNEL_STATE_TOO_LARGE("ChannelStateTooLarge"),
    /** A client has called for what it may not; the API is never told so. */
    NOT_PERMITTED("NotPermitted"),
    /** The message would be too long. */
    PUSH_TOO_LARGE("PushTooLarge"),
    /** The reason would be too long. */
    REASON_TOO_LARGE("ReasonTooLarge"),
    /** {@code signaling_notify_metadata_ext} is off. */
    NOTIFY_METADATA_EXT_DISABLED("SignalingNotifyMetadataExtDisabled"),
    /** An item of metadata that is a text, a number or a list. */
    NOTIFY_METADATA_NOT_OBJECT("SignalingNotifyMetadataNotObject"),
    /** The metadata would be too long for other nodes. */
    NOTIFY_METADATA_TOO_LARGE("SignalingNotifyMetadataTooLarge");

    private final String text;

    OperationError(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
