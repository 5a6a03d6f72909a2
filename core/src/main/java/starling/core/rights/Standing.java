package starling.core.rights;

import java.util.Map;
import starling.core.media.MediaKind;

/**
 * What holds for one connection at a moment.
 *
 * @param mutes as those of a {@link Ruling}
 */
public record Standing(Rights rights, Map<MediaKind, Boolean> mutes) {
    /** Of whom nobody has said anything. */
    public static final Standing USUAL = new Standing(Rights.USUAL, Map.of());

    public Sending sending() {
        return new Sending(rights.sendAudio() && !mutes.containsKey(MediaKind.AUDIO),
                rights.sendVideo() && !mutes.containsKey(MediaKind.VIDEO), rights.sendMessages());
    }
}
