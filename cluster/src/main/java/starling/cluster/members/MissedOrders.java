package starling.cluster.members;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import starling.cluster.membership.MemberNode;
import starling.cluster.membership.NodeRef;
import starling.core.id.ChannelId;
import starling.media.members.EndOrder;
import starling.media.members.OrderPort;
import starling.media.port.Clocks;

/** Fetches and applies the disconnects that this node has missed while it was no member (ADR 68). Thread safe. */
@NullMarked
public record MissedOrders(MemberCalls calls, OrderPort here, Clocks clocks) {
    /** An answer has up to 100 orders. */
    private static final int CHANNELS_PER_QUESTION = 10;
    private static final int ATTEMPTS = 50;
    private static final Duration RETRY = Duration.ofMillis(200);

    public void fetch(List<ChannelId> channels) {
        calls.others().forEach(node -> fetch(node.ref(), channels, ATTEMPTS));
    }

    private void fetch(NodeRef from, List<ChannelId> channels, int attempts) {
        if (channels.isEmpty() || attempts == 0) {
            return;
        }
        Runnable retry = () -> clocks.timers().after(RETRY, () -> fetch(from, channels, attempts - 1));
        List<ChannelId> some = channels.stream().limit(CHANNELS_PER_QUESTION).toList();
        long askedNanos = clocks.nanos();
        // The node's version is unknown until its first report.
        Optional<MemberNode> node = calls.others().stream()
                .filter(other -> other.ref().equals(from) && other.knowsPendingTakeovers()).findAny();
        if (node.isEmpty()) {
            retry.run();
            return;
        }
        calls.ask(node.get(), MembersActor.Orders.class, to -> new MembersActor.AskOrders(some, to))
                .whenComplete((answer, silence) -> {
                    if (silence != null) {
                        retry.run();
                        return;
                    }
                    replay(answer.orders(), askedNanos);
                    fetch(from, channels.subList(some.size(), channels.size()), attempts);
                });
    }

    /** Adds the RTT to each age: erring towards an older order spares a client that has joined after it. */
    private void replay(List<EndOrder.Aged> orders, long askedNanos) {
        long rttMillis = TimeUnit.NANOSECONDS.toMillis(clocks.nanos() - askedNanos);
        orders.forEach(each -> here.replay(new EndOrder.Aged(each.order(), each.ageMillis() + rttMillis)));
    }
}
