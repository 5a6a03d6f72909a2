package starling.cluster.channel;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.ClusterContext;
import starling.core.id.ChannelId;
import starling.media.members.MemberSelection;

/**
 * Holds the replies to state changes until one of the channel's nodes has the state. The next coordinator learns it only from them, so a change would
 * otherwise be confirmed and then lost with this one. Part of {@link ChannelActor}.
 */
@NullMarked
final class PendingReplies {
    /** The caller has given up by then, and reports an unknown outcome. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** Further replies are dropped. */
    private static final int MAX_REPLIES = 10_000;

    private final ChannelId channel;
    private final ChannelBook book;
    private final ClusterContext cluster;
    private final List<CompletableFuture<Boolean>> replies = new ArrayList<>(0);

    PendingReplies(ChannelId channel, ChannelBook book, ClusterContext cluster) {
        this.channel = channel;
        this.book = book;
        this.cluster = cluster;
    }

    /** Call it after the state has been sent. The reply may run on any thread. */
    void add(Runnable reply) {
        replies.removeIf(CompletableFuture::isDone);
        if (replies.size() < MAX_REPLIES) {
            CompletableFuture<Boolean> delivered = new CompletableFuture<>();
            var unused = cluster.clocks().timers().orTimeout(delivered, TIMEOUT).thenRun(reply);
            replies.add(delivered);
            book.branches().forEach(branch -> probe(branch, List.of(delivered)));
        }
    }

    /** The state has been sent to a further node, such as a standby that replaces the only one. */
    void attached(ChannelBook.Held branch) {
        replies.removeIf(CompletableFuture::isDone);
        probe(branch, List.copyOf(replies));
    }

    /** Messages between two nodes keep their order, so the answer to any later question will do. Every release answers this one. */
    private void probe(ChannelBook.Held branch, List<CompletableFuture<Boolean>> waiting) {
        if (book.branch(cluster.view().self()).isPresent()) {
            waiting.forEach(each -> each.complete(true));
        } else if (!waiting.isEmpty()) {
            cluster.view().table().byRef(branch.node()).ifPresent(node -> cluster.transport()
                    .ask(node.address(), MembersActor.PATH,
                            (ActorRef<MembersActor.Reached> to) -> new MembersActor.Count(MemberSelection.all(channel),
                                    to),
                            TIMEOUT)
                    .thenRun(() -> waiting.forEach(each -> each.complete(true))));
        }
    }
}
