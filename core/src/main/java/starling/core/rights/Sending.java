package starling.core.rights;

import starling.core.media.MediaKind;

/** What of all that a client sends goes on to anybody: to other clients, recordings and other programs. Crosses nodes. */
public record Sending(boolean audio, boolean video, boolean messages) {
    public static final Sending ALL = new Sending(true, true, true);
    public static final Sending NONE = new Sending(false, false, false);

    public boolean passes(MediaKind kind) {
        return kind == MediaKind.AUDIO ? audio : video;
    }
}
