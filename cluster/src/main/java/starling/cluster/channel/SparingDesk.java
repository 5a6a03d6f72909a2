package starling.cluster.channel;

import java.util.function.BiConsumer;
import starling.cluster.membership.NodeRef;
import starling.media.channel.BranchNews;
import starling.media.channel.HubNews;

/** Whether anybody in a channel's session has ever chosen to leave a picture out, as its bookkeeping keeps it. Not thread safe. */
final class SparingDesk extends SharedValue<Boolean> {
    /** It changes once. */
    private static final long REVISION = 1;

    SparingDesk(ChannelBook book, BiConsumer<NodeRef, HubNews> send) {
        super(book, send, (life, revision, sparing) -> new HubNews.Sparing(life), false);
    }

    void heard(NodeRef node, BranchNews.Sparing news) {
        heard(node, news.life(), REVISION, true);
    }
}
