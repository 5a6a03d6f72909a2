package starling.cluster.channel;

import java.util.function.BiConsumer;
import starling.cluster.membership.NodeRef;
import starling.media.channel.HubNews;

/** Passes on that somebody leaves a track out. Remembers nothing: it is said again for as long as it is so. */
record SparingDesk(ChannelBook book, BiConsumer<NodeRef, HubNews> send) {
    void heard(NodeRef node) {
        book.branches().stream().filter(other -> !other.node().equals(node))
                .forEach(other -> send.accept(other.node(), new HubNews.Sparing(other.life())));
    }
}
