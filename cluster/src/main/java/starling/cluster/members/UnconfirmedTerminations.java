package starling.cluster.members;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import starling.cluster.membership.MemberNode;
import starling.media.port.Timers;

/**
 * Repeats the termination of a session that not all nodes have confirmed. One of them may have reported its end already, so it must not continue on the
 * others. The order names the session, so a late one cannot end the channel's next session. Thread safe.
 */
@NullMarked
public final class UnconfirmedTerminations {
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int ATTEMPTS = 3_600;
    /** Further ones are not repeated. */
    private static final int MAX_SESSIONS = 1_000;

    private final Set<MembersActor.EndSession> repeated = ConcurrentHashMap.newKeySet();
    private final Supplier<Optional<MemberCalls>> majority;
    private final Timers timers;

    /** @param majority empty unless this node has the majority, and so knows all members */
    public UnconfirmedTerminations(Supplier<Optional<MemberCalls>> majority, Timers timers) {
        this.majority = majority;
        this.timers = timers;
    }

    public void add(MembersActor.EndSession order) {
        if (repeated.size() < MAX_SESSIONS && repeated.add(order)) {
            repeat(order, ConcurrentHashMap.newKeySet(), ATTEMPTS);
        }
    }

    private void repeat(MembersActor.EndSession order, Set<String> confirmed, int attempts) {
        timers.after(RETRY, () -> {
            Optional<MemberCalls> calls = majority.get();
            List<MemberNode> missing = calls.stream().flatMap(all -> all.others().stream())
                    .filter(node -> !confirmed.contains(node.name().value())).toList();
            if (attempts == 0 || (calls.isPresent() && missing.isEmpty())) {
                repeated.remove(order);
                return;
            }
            missing.forEach(node -> calls.orElseThrow()
                    .ask(node, MembersActor.Reached.class,
                            to -> new MembersActor.EndSession(order.channel(), order.session(), to))
                    .thenRun(() -> confirmed.add(node.name().value())));
            repeat(order, confirmed, attempts - 1);
        });
    }
}
