package starling.media.actor.branch;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.media.channel.NodeLife;

/** The participants of removed nodes that may still run. An API call that ends or restricts one of them has an unknown outcome. Thread safe. */
@NullMarked
public final class LostParticipants {
    /** The relay serves a removed node for this long. Afterwards its clients reach nobody here. */
    private static final long LIMIT_NANOS = Duration.ofSeconds(60).toNanos();

    /** A node that has rejoined reports its participants within this time. */
    private static final long REJOIN_NANOS = Duration.ofSeconds(5).toNanos();

    private record Lost(Member member, SessionId session, NodeLife node, long untilNanos) {}

    private final Map<ConnectionId, Lost> lost = new HashMap<>(0);

    synchronized void add(List<Member> members, SessionId session, NodeLife node, long nowNanos) {
        lost.values().removeIf(each -> nowNanos - each.untilNanos() >= 0);
        members.forEach(
                member -> lost.put(member.connectionId(), new Lost(member, session, node, nowNanos + LIMIT_NANOS)));
    }

    synchronized void found(ConnectionId id) {
        lost.remove(id);
    }

    synchronized void exited(NodeLife node) {
        lost.values().removeIf(each -> each.node().equals(node));
    }

    /** Whether a removed node may still bring participants back into the session. */
    synchronized boolean mayReturn(ChannelId channel, SessionId session, Predicate<String> hasRejoined, long nowNanos) {
        lost.replaceAll((id, each) -> each.session().equals(session) && hasRejoined.test(each.node().node())
                ? new Lost(each.member(), session, each.node(),
                        nowNanos + Math.min(each.untilNanos() - nowNanos, REJOIN_NANOS))
                : each);
        return !nodesOf(channel, (member, in) -> in.equals(session), nowNanos).isEmpty();
    }

    public synchronized List<String> nodesOf(ChannelId channel, BiPredicate<Member, SessionId> selected,
            long nowNanos) {
        lost.values().removeIf(each -> nowNanos - each.untilNanos() >= 0);
        return lost.values().stream()
                .filter(each -> each.member().channelId().equals(channel)
                        && selected.test(each.member(), each.session()))
                .map(each -> each.node().node()).distinct().toList();
    }
}
