package starling.media.engine;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;

/**
 * A sample of one connection's media, for {@code activity.changed}.
 *
 * @param frameSizes {@code width << 16 | height} of each simulcast encoding that it sends; 0 if unknown
 * @param pausedVideo the senders whose video it requests and does not get
 */
@NullMarked
public record MediaActivity(boolean speaking, int unstableLevel, List<Integer> frameSizes,
        Map<ConnectionId, Pause> pausedVideo) {

    public enum Pause {
        BANDWIDTH, OVERLOAD
    }
}
