package starling.media.channel;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.terms.ClientPreferences;

/**
 * What observers learn about one connection. Crosses nodes.
 *
 * @param moves how often it has migrated, which orders the reports of two nodes
 * @param attributes empty if it has never set any
 */
@NullMarked
public record ConnectionActivity(ConnectionId connection, int moves, boolean speaking, Status status,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Map<String, String>> attributes) {

    public ConnectionActivity {
        attributes = attributes == null ? Optional.empty() : attributes;
    }

    /** @param frameSizes {@code width << 16 | height} of each simulcast encoding; 0 if unknown */
    public record Status(int unstableLevel, Optional<ClientPreferences.Muted> muted, List<Integer> frameSizes) {}
}
