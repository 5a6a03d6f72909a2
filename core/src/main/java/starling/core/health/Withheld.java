package starling.core.health;

import java.util.Locale;

/** Why a client is not to get a track, or cannot. */
public enum Withheld {
    /** A forwarding filter keeps it back: of the channel, or one that the client has brought along or was given. */
    FILTER,
    /** {@code PauseRtpStream} does. */
    PAUSE,
    /** The sender is not among those whom the spotlight shows. */
    SPOTLIGHT,
    /** The client, or an operation for it, has asked for no picture of that sender. */
    UNASKED,
    /** The receiver's choice leaves it out. */
    CHOICE,
    /** Its sender is muted for everybody, or has no right to send it. */
    MODERATION,
    /** The client has refused it, for its codec. */
    CODEC;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** As a figure's name. */
    String text() {
        return text;
    }
}
