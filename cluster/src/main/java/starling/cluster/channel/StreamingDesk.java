package starling.cluster.channel;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import starling.cluster.membership.NodeRef;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;

/** Whether a channel's audio is streamed, as its bookkeeping keeps it; passes results from one branch to the others. Not thread safe. */
final class StreamingDesk extends SharedValue<Boolean> {
    private final BiConsumer<NodeRef, HubNews> send;
    /** The nodes that have shown that they know of audio streaming, by name: older ones would warn of each result. */
    private final Map<String, NodeRef> listeners = new HashMap<>();

    StreamingDesk(ChannelBook book, BiConsumer<NodeRef, HubNews> send) {
        super(book, send, HubNews.Streaming::new, false);
        this.send = send;
    }

    StreamingChanged change(boolean on) {
        boolean before = value();
        if (!book.isEmpty() && before != on) {
            put(on);
        }
        return new StreamingChanged(!book.isEmpty(), before);
    }

    void heard(NodeRef node, BranchNews.Streaming news) {
        listeners.put(node.name(), node);
        heard(node, news.life(), news.revision(), news.on());
    }

    void heard(NodeRef node, BranchNews.ToListeners message) {
        listeners.values().stream().filter(other -> !other.equals(node) && book.branch(other).isPresent())
                .forEach(other -> send.accept(other, new HubNews.ToListeners(message.json(), message.push())));
    }
}
