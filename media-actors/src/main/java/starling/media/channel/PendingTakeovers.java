package starling.media.channel;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;

/**
 * The participants whose node was removed, and which a standby may still take over. Crosses nodes.
 *
 * @param clients those that a lock must let back in, as far as the standby knows them
 */
@NullMarked
public record PendingTakeovers(List<ConnectionId> connections, List<ClientId> clients) {
    /** So many fit into a message. A list of this length may be incomplete. */
    public static final int MAX = 3000;

    public PendingTakeovers {
        connections = connections.stream().limit(MAX).toList();
        clients = List.copyOf(clients);
    }
}
