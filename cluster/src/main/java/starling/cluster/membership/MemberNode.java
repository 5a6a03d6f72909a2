package starling.cluster.membership;

import static java.util.Objects.requireNonNull;

import akka.actor.Address;
import java.util.Optional;
import starling.cluster.node.NodeMode;
import starling.cluster.node.NodeName;
import starling.cluster.node.ProtocolLevel;

/**
 * A member of the cluster as this node sees it.
 *
 * @param serving whether it is up; otherwise it is on its way in or out
 * @param reachable by the failure detector's judgement
 * @param facts of its last report, empty until the first
 */
public record MemberNode(NodeName name, NodeRef ref, Address address, boolean serving, boolean reachable,
        Optional<NodeFacts> facts) {
    public MemberNode {
        requireNonNull(name, "name");
        requireNonNull(ref, "ref");
        requireNonNull(address, "address");
        requireNonNull(facts, "facts");
    }

    /** Also true until its first report. For messages that a joining node must not miss. */
    public boolean mayUnderstand(ProtocolLevel level) {
        return facts.map(known -> known.protocol().includes(level)).orElse(true);
    }

    /** Whether it has reported that it takes no new connections, as during a drain. */
    public boolean blocksConnections() {
        return facts.filter(known -> known.mode() == NodeMode.BLOCK_NEW_CONNECTION).isPresent();
    }

    MemberNode withFacts(NodeFacts newFacts) {
        return new MemberNode(name, ref, address, serving, reachable, Optional.of(newFacts));
    }
}
