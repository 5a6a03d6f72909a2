package starling.media.channel;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.terms.ClientPreferences;

/**
 * What observers learn about one connection. Crosses nodes.
 *
 * @param moves how often it has migrated, which orders the reports of two nodes
 */
@NullMarked
public record ConnectionActivity(ConnectionId connection, int moves, boolean speaking, Status status) {

    /** @param frameSizes {@code width << 16 | height} of each simulcast encoding; 0 if unknown */
    public record Status(int unstableLevel, Optional<ClientPreferences.Muted> muted, List<Integer> frameSizes) {}
}
