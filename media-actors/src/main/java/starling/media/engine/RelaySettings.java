package starling.media.engine;

/**
 * How this node exchanges media with other nodes.
 *
 * @param nodeKey of the node's name, in the ids of its connections
 * @param host address or name on which other nodes reach this one
 * @param minPort loop i listens on UDP {@code minPort + i} as far as that is no more than {@code maxPort}; the other loops reach
 *            other nodes through these. 0 = the kernel's choice, for tests
 * @param encrypted whether what is sent is encrypted; it is authenticated in any case
 * @param region empty if the node has none
 */
public record RelaySettings(String nodeName, int nodeKey, String host, int minPort, int maxPort, boolean encrypted,
        String region) {
    /** Without a region. */
    public RelaySettings(String nodeName, int nodeKey, String host, int minPort, int maxPort, boolean encrypted) {
        this(nodeName, nodeKey, host, minPort, maxPort, encrypted, "");
    }

    public RelaySettings {
        if (maxPort < minPort) {
            throw new IllegalArgumentException("maxPort: " + maxPort + " (expected: >= " + minPort + ")");
        }
    }
}
