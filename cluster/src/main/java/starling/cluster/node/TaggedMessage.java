package starling.cluster.node;

/**
 * A message between nodes whose type is written as a tag from {@code MessageTags}, so its class may be renamed or moved. Every new message is one. A node
 * that does not know the tag logs a warning and drops the message.
 */
public interface TaggedMessage extends ClusterMessage {

    /** Tags came with this level. A message that is newer overrides it. */
    @Override
    default ProtocolLevel needs() {
        return ProtocolLevel.EPOCHS;
    }
}
