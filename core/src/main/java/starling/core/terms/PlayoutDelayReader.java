package starling.core.terms;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import starling.core.json.Fields;
import starling.core.media.PlayoutDelay;

/** Reads the playout delay from an answer of the auth webhook. Released versions took any value for these items, so none fails an answer. */
public final class PlayoutDelayReader {
    private static final String MIN = "playout_delay_min_delay";
    private static final String MAX = "playout_delay_max_delay";
    public static final List<String> KEYS = List.of(MIN, MAX);
    /** libwebrtc's own upper bound. */
    private static final int DEFAULT_MAX_MILLIS = 10_000;

    private PlayoutDelayReader() {}

    /** Empty if neither item is there, or they are no valid range. */
    static Optional<PlayoutDelay> read(Fields answer) {
        int min = answer.has(MIN) ? millis(answer.any(MIN)) : 0;
        int max = answer.has(MAX) ? millis(answer.any(MAX)) : Math.max(min, DEFAULT_MAX_MILLIS);
        boolean valid = 0 <= min && min <= max && max <= PlayoutDelay.MAX_MILLIS;
        return valid && (answer.has(MIN) || answer.has(MAX))
                ? Optional.of(new PlayoutDelay(min, max))
                : Optional.empty();
    }

    private static int millis(JsonNode value) {
        return value.canConvertToExactIntegral() && value.canConvertToInt() ? value.intValue() : -1;
    }
}
