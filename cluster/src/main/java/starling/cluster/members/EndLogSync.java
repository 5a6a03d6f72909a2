package starling.cluster.members;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeRef;
import starling.cluster.node.ProtocolLevel;
import starling.core.id.ChannelId;
import starling.media.members.EndLog;
import starling.media.members.EndOrder;
import starling.media.members.OrderPort;
import starling.media.port.Clocks;

/** Keeps the nodes' copies of the {@link EndLog} alike: pushes this node's dismissals, and fetches what it has missed while it was no member. Thread safe. */
@NullMarked
public final class EndLogSync {

    private static final Logger LOG = LoggerFactory.getLogger(EndLogSync.class);

    /** Fits into a message between nodes even if every character is escaped. */
    private static final int BATCH = 50;
    /** So that the end of a large channel takes few messages. */
    private static final Duration BATCH_DELAY = Duration.ofMillis(20);
    /** An answer has up to 100 orders. */
    private static final int CHANNELS_PER_QUESTION = 10;
    private static final int ATTEMPTS = 50;
    private static final Duration RETRY = Duration.ofMillis(200);

    private final MemberCalls calls;
    private final OrderPort here;
    private final Clocks clocks;
    private final CompletableFuture<Boolean> fetched;
    private final List<MembersActor.Dismissal> unsent = new ArrayList<>();

    /** Call it before the node joins. From then on, reconnecting clients wait for {@link #fetch}. */
    public EndLogSync(MemberCalls calls, OrderPort here, Clocks clocks) {
        this.calls = calls;
        this.here = here;
        this.clocks = clocks;
        this.fetched = here.log().beginFetch();
    }

    public synchronized void push(MembersActor.Dismissal dismissal) {
        unsent.add(dismissal);
        if (unsent.size() == BATCH) {
            flush();
        } else if (unsent.size() == 1) {
            clocks.timers().after(BATCH_DELAY, this::flush);
        }
    }

    private synchronized void flush() {
        if (!unsent.isEmpty()) {
            calls.sendToAll(new MembersActor.Dismissed(unsent));
            unsent.clear();
        }
    }

    /** The node has joined. It applies the orders that it has missed to these channels, and copies the log from one node that has all of it. */
    public void fetch(List<ChannelId> channels) {
        calls.others().forEach(node -> fetchOrders(node.ref(), channels, ATTEMPTS));
        fetchLog(new HashSet<>(), ATTEMPTS);
    }

    private void fetchOrders(NodeRef from, List<ChannelId> channels, int attempts) {
        Optional<MemberNode> node = calls.others().stream().filter(other -> other.ref().equals(from)).findAny();
        if (channels.isEmpty() || attempts == 0 || node.isEmpty()) {
            return;
        }
        List<ChannelId> some = channels.stream().limit(CHANNELS_PER_QUESTION).toList();
        long askedNanos = clocks.nanos();
        calls.ask(node.get(), MembersActor.Orders.class, to -> new MembersActor.AskOrders(some, to))
                .whenComplete((answer, failure) -> {
                    if (failure != null) { // also until the node has reported its protocol level
                        clocks.timers().after(RETRY, () -> fetchOrders(from, channels, attempts - 1));
                        return;
                    }
                    // Erring towards an older order spares a client that has joined after it.
                    long rttMillis = TimeUnit.NANOSECONDS.toMillis(clocks.nanos() - askedNanos);
                    answer.orders().forEach(
                            each -> here.replay(new EndOrder.Aged(each.order(), each.ageMillis() + rttMillis)));
                    fetchOrders(from, channels.subList(some.size(), channels.size()), attempts);
                });
    }

    /** @param copied the nodes whose log was incomplete, because they have just joined too */
    private void fetchLog(Set<NodeRef> copied, int attempts) {
        List<MemberNode> sources = calls.others().stream()
                .filter(node -> !copied.contains(node.ref()) && node.mayUnderstand(ProtocolLevel.END_LOG)).toList();
        if (sources.isEmpty() || attempts == 0) {
            if (!sources.isEmpty()) {
                LOG.warn(
                        "END-LOG-INCOMPLETE | silent={}: clients that were removed while this node was away may reconnect through it",
                        sources.stream().map(MemberNode::name).toList());
            }
            fetched.complete(sources.isEmpty());
            return;
        }
        MemberNode source = sources.get(attempts % sources.size());
        copy(source, Optional.empty()).whenComplete((complete, failure) -> {
            if (failure != null) {
                clocks.timers().after(RETRY, () -> fetchLog(copied, attempts - 1));
            } else if (complete) {
                fetched.complete(true);
            } else {
                copied.add(source.ref());
                fetchLog(copied, attempts);
            }
        });
    }

    /** Returns whether the source's log was complete from the first page on. */
    private CompletionStage<Boolean> copy(MemberNode source, Optional<EndLog.End> after) {
        return calls.ask(source, MembersActor.Ends.class, to -> new MembersActor.AskEnds(after, to))
                .thenApply(MembersActor.Ends::page).thenCompose(page -> {
                    page.ends().forEach(here.log()::add);
                    return page.last()
                            ? CompletableFuture.completedStage(page.complete())
                            : copy(source, Optional.of(page.ends().get(page.ends().size() - 1)))
                                    .thenApply(rest -> page.complete());
                });
    }
}
