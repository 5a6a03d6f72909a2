package starling.media.recording;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import starling.core.id.ConnectionId;

/**
 * A connection's time on one node, which has files of its own. No two have the same names, also where nodes share a disk or a connection
 * comes back.
 *
 * @param moves how often the connection had moved before
 */
record Stay(String connection, int moves) {
    /** In metadata; only if there were any. */
    static final String MOVES = "moves";
    private static final Pattern WHOLE = Pattern.compile("archive-([0-9A-Z]{26})(?:-move([1-9][0-9]{0,8}))?");

    /** @param json metadata of a file, or an entry of a report */
    static Stay of(JsonNode json) {
        return new Stay(json.path("connection_id").asText(), json.path(MOVES).asInt());
    }

    /** Empty: this is nobody's {@link #wholeName}. */
    static Optional<Stay> named(String name) {
        Matcher whole = WHOLE.matcher(name);
        return whole.matches() && ConnectionId.isValid(whole.group(1))
                ? Optional.of(new Stay(whole.group(1), whole.group(2) == null ? 0 : Integer.parseInt(whole.group(2))))
                : Optional.empty();
    }

    /** Of the file of all; without suffix, as the others. */
    String wholeName() {
        return "archive-" + stem();
    }

    /** @param index from 1 */
    String partName(int index) {
        return partPrefix() + index(index);
    }

    static String index(int number) {
        return String.format(Locale.ROOT, "%04d", number);
    }

    /** How the names of split files begin; their index follows. */
    String partPrefix() {
        return "split-archive-" + stem() + "_";
    }

    /** Of what says that there are no more split files. */
    String endName() {
        return "split-archive-end-" + stem();
    }

    private String stem() {
        return moves == 0 ? connection : connection + "-move" + moves;
    }
}
