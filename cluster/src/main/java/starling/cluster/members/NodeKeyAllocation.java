package starling.cluster.members;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.cluster.sharding.ShardCoordinator;
import akka.dispatch.Futures;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import starling.cluster.membership.ClusterView;
import starling.cluster.membership.MemberNode;

/**
 * The shard named like a node's key belongs on that node. While the node is away, the first node that needs the shard
 * hosts it. It returns with the node, and its entities recover their state there.
 */
final class NodeKeyAllocation extends ShardCoordinator.AbstractShardAllocationStrategy {
    private final ClusterView view;

    NodeKeyAllocation(ClusterView view) {
        this.view = view;
    }

    @Override
    public Future<ActorRef> allocateShard(ActorRef requester, String shardId,
            Map<ActorRef, IndexedSeq<String>> current) {
        Optional<ActorRef> home = home(shardId, current.keySet());
        boolean comes = node(shardId).filter(node -> node.serving() && node.reachable()).isPresent();
        // A node that has just begun to serve is known here before its region is. Who gets no answer asks again soon.
        return home.isEmpty() && comes
                ? Futures.<ActorRef>promise().future()
                : Future.successful(home.orElse(requester));
    }

    @Override
    public Future<Set<String>> rebalance(Map<ActorRef, IndexedSeq<String>> current, Set<String> rebalanceInProgress) {
        Set<String> misplaced = new HashSet<>();
        for (Map.Entry<ActorRef, IndexedSeq<String>> region : current.entrySet()) {
            for (String shardId : CollectionConverters.asJava(region.getValue())) {
                Optional<ActorRef> home = home(shardId, current.keySet());
                if (home.isPresent() && !home.get().equals(region.getKey())
                        && !rebalanceInProgress.contains(shardId)) {
                    misplaced.add(shardId);
                }
            }
        }
        return Future.successful(misplaced);
    }

    private Optional<ActorRef> home(String shardId, Set<ActorRef> regions) {
        Optional<Address> address = node(shardId).map(MemberNode::address);
        return address.flatMap(wanted -> regions.stream().filter(region -> wanted.equals(addressOf(region)))
                .findFirst());
    }

    private Optional<MemberNode> node(String shardId) {
        return view.table().byKey(Integer.parseInt(shardId));
    }

    /** A region on this very node has a reference without host. */
    private Address addressOf(ActorRef region) {
        Address address = region.path().address();
        return address.hasGlobalScope()
                ? address
                : view.table().byRef(view.self()).map(MemberNode::address).orElse(address);
    }
}
