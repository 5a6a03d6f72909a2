package starling.cluster.node;

import java.util.Optional;

/**
 * What {@code /health} and {@code /ready} answer from; a snapshot.
 *
 * @param nodeName this node's name
 * @param connections those with signaling open now, and {@code channels} those with members on this node
 * @param fault why newcomers are not served although the state allows it, in words for an operator
 * @param advice what an operator can do about the state
 */
public record NodeStatus(String nodeName, State state, NodeMode mode, int connections, int maxConnections,
        int channels, Optional<String> fault, Optional<String> advice) {

    /** Where the node stands with its cluster. */
    public enum State {
        /** The clustered half is starting, or starting again. */
        STARTING,
        /** {@code cluster = true} and neither InitCluster nor RegisterClusterNode has reached this node yet. */
        NOT_INITIALIZED,
        /** On the way into a cluster. */
        JOINING,
        /** A member that reaches half of its cluster or less: newcomers are refused, established connections go on. */
        NO_MAJORITY,
        /** Serving newcomers. */
        READY,
        /** Stopping: newcomers are refused. */
        STOPPING
    }

    /** Whether newcomers are served. */
    public boolean ready() {
        return state == State.READY && fault.isEmpty() && mode != NodeMode.BLOCK_NEW_CONNECTION;
    }
}
