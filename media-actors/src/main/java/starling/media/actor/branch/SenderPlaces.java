package starling.media.actor.branch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import starling.core.id.ConnectionId;
import starling.core.id.NodeKey;
import starling.media.channel.NodeLife;
import starling.media.port.NodeContext;

/** Tells the media on which nodes those senders are whose ids do not say it any more. Part of {@link BranchActor}. */
final class SenderPlaces {
    private final NodeContext node;
    private final Map<ConnectionId, Integer> told = new HashMap<>();

    SenderPlaces(NodeContext node) {
        this.node = node;
    }

    /** The member is where the table says. A bookkeeping of an older version passes on where that is, but not that it has moved. */
    void locate(ChannelMembers.Known known) {
        ConnectionId id = known.member.connectionId();
        NodeLife elsewhere = known.node();
        int key = elsewhere == null ? node.settings().nodeKey() : NodeKey.of(elsewhere.node());
        boolean moved = known.moves() > 0 || key != id.nodeKey();
        if (moved && !known.member.formats().isEmpty() && !Objects.equals(told.put(id, key), key)) {
            node.media().locate(id, OptionalInt.of(key));
        }
    }

    void forget(ConnectionId id) {
        if (told.remove(id) != null) {
            node.media().locate(id, OptionalInt.empty());
        }
    }

    /** The channel is no more here. */
    void end() {
        List.copyOf(told.keySet()).forEach(this::forget);
    }
}
