package starling.core.agent;

import org.jspecify.annotations.NullMarked;

/** Why the node ends an agent's connection. Each reason fits into a Close frame. */
@NullMarked
public enum AgentFault {
    AGENT_INVALID_FRAME("expected a binary message of type 1 to 4 with its fields, see docs/agents.md"), //
    AGENT_NOT_OPUS("expected one raw Opus packet of 1 to 1200 bytes per message, not PCM, Ogg or WebM"), //
    AGENT_QUEUE_FULL("more than 120 s, 1 MiB or 6000 marks are queued: send a mark, and go on when it is reported"), //
    AGENT_NOT_SENDING("this connection sends no audio: connect with role sendrecv or sendonly, and audio true"), //
    AGENT_UNKNOWN_LABEL("declare the label for sending in data_channels, and set data_channel_messaging = true"), //
    AGENT_NOT_READING("no pong for 20 s, or more than 1 MiB is unread: keep reading the WebSocket");

    private final String remedy;

    AgentFault(String remedy) {
        this.remedy = remedy;
    }

    public String closeReason() {
        return name().replace('_', '-') + " " + remedy;
    }
}
