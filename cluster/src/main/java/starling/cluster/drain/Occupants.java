package starling.cluster.drain;

import java.util.List;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.member.CloseReason;
import starling.media.actor.LocalMembers;
import starling.media.members.ListedConnection;
import starling.media.move.MovePort;

/** Who is on the node that is emptied. */
interface Occupants {
    /** Connections that have entered a channel. */
    List<ConnectionId> all();

    /** Those of them whose media is up. */
    List<ListedConnection> established();

    MovePort moves();

    /** Whether takeovers wait for this node's CPU. */
    default boolean isTakingOver() {
        return false;
    }

    /** Tells a client to connect again; false: it is gone. */
    boolean dismiss(ConnectionId connection);

    static Occupants of(LocalMembers registry) {
        return new Occupants() {
            @Override
            public List<ConnectionId> all() {
                return registry.joined();
            }

            @Override
            public List<ListedConnection> established() {
                return registry.connections(Optional.empty(), Optional.empty(), Integer.MAX_VALUE);
            }

            @Override
            public MovePort moves() {
                return registry.moves();
            }

            @Override
            public boolean isTakingOver() {
                return registry.hasTakeoverBacklog();
            }

            @Override
            public boolean dismiss(ConnectionId connection) {
                return registry.end(connection, CloseReason.SERVER_SHUTDOWN);
            }
        };
    }
}
