package starling.core.rights;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import starling.core.json.Fields;
import starling.core.json.Json;

/**
 * What a connection may do ({@code docs/rights.md}). Crosses nodes.
 *
 * @param hidden nobody is told of it; holds for as long as it lasts
 */
public record Rights(boolean sendAudio, boolean sendVideo, boolean sendMessages, boolean moderate, boolean hidden) {
    /** The item of an auth webhook's answer. The original has none, and applications may have a {@code rights} of their own there. */
    public static final String KEY = "starling_rights";
    public static final Rights USUAL = new Rights(true, true, true, false, false);
    private static final String HIDDEN = "hidden";

    /** Empty if the answer gives none. An unknown name is blamed: who misspells a ban must not have allowed something. */
    public static Optional<Rights> read(Fields answer) {
        return answer.object(KEY).map(given -> {
            List<String> known = Stream.concat(Right.texts().stream(), Stream.of(HIDDEN, WaitTerms.CLAIM)).toList();
            if (!answer.any(KEY).properties().stream().map(Map.Entry::getKey).allMatch(known::contains)) {
                answer.blame(KEY, "an unknown right (expected: " + String.join(", ", known) + ")");
            }
            boolean hidden = given.flag(HIDDEN, false);
            Rights unsaid = new Rights(!hidden, !hidden, !hidden, false, hidden);
            return unsaid.with(right -> given.flag(right.text(), unsaid.has(right)));
        });
    }

    public boolean has(Right right) {
        return switch (right) {
            case SEND_AUDIO -> sendAudio;
            case SEND_VIDEO -> sendVideo;
            case SEND_MESSAGES -> sendMessages;
            case MODERATE -> moderate;
        };
    }

    /** With exactly these. */
    Rights with(Predicate<Right> given) {
        return new Rights(given.test(Right.SEND_AUDIO), given.test(Right.SEND_VIDEO), given.test(Right.SEND_MESSAGES),
                given.test(Right.MODERATE), hidden);
    }

    public ObjectNode json() {
        ObjectNode json = Json.object();
        Stream.of(Right.values()).forEach(right -> json.put(right.text(), has(right)));
        return json.put(HIDDEN, hidden);
    }
}
