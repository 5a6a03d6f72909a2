package starling.cluster;

import java.util.List;
import java.util.concurrent.CompletionStage;
import starling.cluster.ledger.LedgerStatus;
import starling.cluster.node.ClusterException;
import starling.cluster.node.NodeMode;

/**
 * What an operator may do with the cluster of this node. Every stage completes within {@link #TIMEOUT_SECONDS}; a refusal
 * completes it with a {@link ClusterException}.
 */
public interface ClusterOperations {
    /** Longest time an operation takes. */
    int TIMEOUT_SECONDS = 40;

    /** Forms a cluster of exactly these nodes, this one among them; all must be up and in no cluster yet. */
    CompletionStage<Void> initCluster(List<String> nodeNames);

    /** Makes this node a member of the cluster of another node, which must be reached at its name's address. */
    CompletionStage<Void> registerNode(String contactNodeName);

    /**
     * Removes a node from the list of registered nodes, for good; runs on any member.
     *
     * @param force whether the node may be alive
     * @return the registered nodes that remain
     */
    CompletionStage<List<String>> purgeNode(String nodeName, boolean force);

    /** Whether everybody who reaches the ports between nodes is taken for a node: there is no {@code cluster_secret}. */
    boolean open();

    /** Where the consensus about the registered nodes stands at this node. */
    LedgerStatus ledger();

    /** Changes what this node takes on; a restart returns to normal. */
    void changeMode(NodeMode mode);

    NodeMode mode();

    /**
     * Every registered node and every member, itself included, ordered by name; empty before the node is in a cluster.
     * Those that cannot be talked to are named only.
     */
    List<ClusterNode> listNodes();
}
