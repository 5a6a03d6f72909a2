package starling.cluster.membership;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.ClusterCommand;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import org.jspecify.annotations.NullMarked;
import starling.cluster.node.NodeTransport;

/** Akka's membership protocol in one clustered actor system. Thread safe. */
@NullMarked
public interface Gossip {
    NodeTransport transport();

    UniqueAddress self();

    Iterable<Member> members();

    /** @param changes gets the member and reachability events, beginning with the current state */
    void subscribe(ActorRef<ClusterDomainEvent> changes, ActorRef<ThisActorSystemQuarantinedEvent> quarantines);

    /** Joins a cluster, or downs a member. */
    void manage(ClusterCommand command);

    /** Refuses all further messages of a member whose process has ended. */
    void quarantine(Address address, long incarnation);

    /** See {@link RemotingConnections}. */
    void dropConnections(Address address);

    /** Whether this system has left the cluster. It then reports all members as removed. */
    boolean isTerminated();
}
