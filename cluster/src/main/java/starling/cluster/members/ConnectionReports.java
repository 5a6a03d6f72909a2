package starling.cluster.members;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.Member;
import starling.media.port.MovedConnection;
import starling.media.port.NodeEvents;

/**
 * Reports the joins, arrivals and ends of this node's connections to their entities.
 *
 * @param directory empty while this node is in no cluster
 */
@NullMarked
public record ConnectionReports(Supplier<Optional<ConnectionDirectory>> directory) implements NodeEvents {
    @Override
    public void connectionCreated(Member member, SessionId session, TransportKind transport, long setupNanos) {
        directory.get().ifPresent(entities -> entities.arrived(member.connectionId(), 0));
    }

    @Override
    public void connectionMovedHere(MovedConnection moved) {
        directory.get()
                .ifPresent(entities -> entities.arrived(moved.member().connectionId(), moved.belonging().moves()));
    }

    @Override
    public void connectionDestroyed(Member member, SessionId session, long durationNanos) {
        directory.get().ifPresent(entities -> entities.ended(member.connectionId()));
    }
}
