package starling.core.settings;

import java.util.List;

/**
 * The node as part of a cluster.
 *
 * @param enabled false: the node forms a cluster of its own by itself
 * @param signalingUrl where redirected clients reach this node; empty if not enabled, or left to {@link NodeSettings#withIdentity}
 * @param apiUrl where this node's API is reached; empty in the same cases
 * @param listenMinPort first port between nodes, on the node name's address
 * @param listenMaxPort last port between nodes, greater than the first
 * @param temporaryNode whether it does not count for the majority and is forgotten when it stops
 * @param shared what this node has of the settings that all nodes must agree on
 * @param seedNodes names of the nodes that form the cluster by themselves; empty if an operator does
 * @param region empty if the node has none
 */
public record ClusterSettings(boolean enabled, String signalingUrl, String apiUrl, int listenMinPort,
        int listenMaxPort, boolean temporaryNode, ClusterSecretSettings secret, ClusterRelaySettings relay,
        ClusterFailureSettings failure, List<SharedSetting> shared, List<String> seedNodes, String region) {
    public ClusterSettings {
        shared = List.copyOf(shared);
        seedNodes = List.copyOf(seedNodes);
    }

    ClusterSettings withDefaultUrls(String signaling, String api) {
        return new ClusterSettings(enabled, signalingUrl.isEmpty() ? signaling : signalingUrl,
                apiUrl.isEmpty() ? api : apiUrl, listenMinPort, listenMaxPort, temporaryNode, secret, relay, failure,
                shared, seedNodes, region);
    }

    /** Whether everybody who reaches the ports between nodes is taken for a node. */
    public boolean open() {
        return enabled && secret.secrets().isEmpty() && secret.file().isEmpty();
    }
}
