package starling.cluster.node;

/**
 * Marks what travels between nodes: written as CBOR by the binding in {@code starling-cluster.conf}. Such a message is a
 * record, small, and unknown fields in it are ignored, so that the next release may add some. Its class goes by
 * name: renaming or moving it cuts nodes of two releases off from each other. New messages implement {@code TaggedMessage} instead.
 */
public interface ClusterMessage {

    /** The level that a node needs to read it. An answer needs none, because only a node that has asked gets it. */
    default ProtocolLevel needs() {
        return ProtocolLevel.BASIC;
    }
}
