package starling.cluster.channel;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import starling.cluster.members.MembersActor;
import starling.cluster.membership.ClusterContext;
import starling.cluster.membership.NodeRef;
import starling.core.id.ChannelId;
import starling.media.members.MemberSelection;

/**
 * Holds the coordinator's replies until a node with participants has the current state. The next coordinator learns it only from such nodes, so a change
 * would otherwise be confirmed and then lost. Part of {@link ChannelActor}.
 */
@NullMarked
final class PendingReplies {
    /** The caller has given up by then, and reports an unknown outcome. */
    private static final int TIMEOUT_SECONDS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(TIMEOUT_SECONDS);
    /** Further replies are dropped. */
    private static final int MAX_REPLIES = 10_000;

    private final ChannelId channel;
    private final ChannelBook book;
    private final ClusterContext cluster;
    private final List<CompletableFuture<Boolean>> replies = new ArrayList<>(0);
    /** Of the latest change. It outlasts the timeout, because a repeated call changes nothing and must wait all the same. */
    private CompletableFuture<Boolean> delivered = CompletableFuture.completedFuture(true);

    PendingReplies(ChannelId channel, ChannelBook book, ClusterContext cluster) {
        this.channel = channel;
        this.book = book;
        this.cluster = cluster;
    }

    /**
     * @param reply may run on any thread
     * @param changed whether the request has changed the state, which has been sent already
     */
    void add(Runnable reply, boolean changed) {
        if (changed) {
            delivered = new CompletableFuture<>();
        }
        replies.removeIf(CompletableFuture::isDone);
        if (delivered.isDone() || book.isEmpty()) {
            reply.run();
        } else if (replies.size() < MAX_REPLIES) {
            CompletableFuture<Boolean> due = new CompletableFuture<>();
            var unused = cluster.clocks().timers().orTimeout(due, TIMEOUT).thenRun(reply);
            replies.add(due);
            probe(List.of(due));
        }
    }

    /** Asks the nodes again. Call it when one has attached, such as a standby that replaces the only node. */
    void probe() {
        replies.removeIf(CompletableFuture::isDone);
        if (!replies.isEmpty()) {
            probe(List.copyOf(replies));
        }
    }

    /** A local channel has ended in order. With the last one the state ends too, so there is nothing left to wait for. */
    void closed() {
        if (book.isEmpty()) {
            replies.forEach(reply -> reply.complete(true));
        }
        probe();
    }

    /** The state was lost with its last node. That node may return without it, and must not confirm these changes then. */
    void drop() {
        replies.forEach(reply -> reply.cancel(false));
    }

    private void probe(List<CompletableFuture<Boolean>> waiting) {
        CompletableFuture<Boolean> change = delivered;
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        var unused = answered.thenRun(() -> {
            change.complete(true);
            waiting.forEach(each -> each.complete(true));
        });
        // An empty local channel is about to end, and its state with it.
        List<NodeRef> occupied = book.branches().stream().filter(held -> held.connections() > 0)
                .map(ChannelBook.Held::node).toList();
        List<NodeRef> nodes = occupied.isEmpty()
                ? book.branches().stream().map(ChannelBook.Held::node).toList()
                : occupied;
        if (nodes.contains(cluster.view().self())) {
            answered.complete(true);
        } else {
            ask(nodes, answered, TIMEOUT_SECONDS);
        }
    }

    /** Messages between two nodes keep their order, so the answer to a later question will do. Every release answers this one. */
    private void ask(List<NodeRef> nodes, CompletableFuture<Boolean> answered, int attempts) {
        if (answered.isDone() || attempts == 0 || cluster.transport().terminated().toCompletableFuture().isDone()) {
            return;
        }
        nodes.forEach(ref -> cluster.view().table().byRef(ref).ifPresent(node -> cluster.transport()
                .ask(node.address(), MembersActor.PATH,
                        (ActorRef<MembersActor.Reached> to) -> new MembersActor.Count(MemberSelection.all(channel), to),
                        TIMEOUT)
                .thenAccept(answer -> {
                    if (answer.found()) {
                        answered.complete(true);
                    }
                })));
        cluster.clocks().timers().after(Duration.ofSeconds(1), () -> ask(nodes, answered, attempts - 1));
    }
}
