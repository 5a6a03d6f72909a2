package starling.core.agent;

import org.jspecify.annotations.NullMarked;

/** Why the node ends an agent's connection. Each reason fits into a Close frame. */
@NullMarked
public enum AgentFault {
    INVALID_FRAME("AGENT-INVALID-FRAME expected a binary message of type 1 to 4 with its fields, see docs/agents.md"), //
    NOT_OPUS("AGENT-NOT-OPUS expected one raw Opus packet of 1 to 1200 bytes per message, not PCM, Ogg or WebM"), //
    QUEUE_FULL(
            "AGENT-QUEUE-FULL more than 120 s, 1 MiB or 6000 marks are queued: send a mark, and go on when it is reported"), //
    NOT_SENDING(
            "AGENT-NOT-SENDING this connection sends no audio: connect with role sendrecv or sendonly, and audio true"), //
    UNKNOWN_LABEL(
            "AGENT-UNKNOWN-LABEL declare the label for sending in data_channels, and set data_channel_messaging = true"), //
    NOT_READING("AGENT-NOT-READING no pong for 20 s, or more than 1 MiB is unread: keep reading the WebSocket");

    private final String closeReason;

    AgentFault(String closeReason) {
        this.closeReason = closeReason;
    }

    public String closeReason() {
        return closeReason;
    }
}
