package starling.core.spotlight;

import static java.util.Objects.requireNonNull;

import starling.core.id.ConnectionId;

/** A connection gets the focus, or loses it. */
public record FocusChange(ConnectionId connection, Step step) {
    /** What happens to the connection's picture. */
    public enum Step {
        /** It will probably be shown large within a second: time to ask for a key frame of the large one. */
        SOON, FOCUSED, UNFOCUSED
    }

    public FocusChange {
        requireNonNull(connection, "connection");
        requireNonNull(step, "step");
    }
}
