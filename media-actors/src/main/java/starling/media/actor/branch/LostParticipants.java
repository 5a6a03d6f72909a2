package starling.media.actor.branch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.media.actor.roster.Deadline;
import starling.media.channel.NodeLife;

/** The participants of removed nodes that may still run. An API call that ends or restricts one of them has an unknown outcome. Thread safe. */
@NullMarked
public final class LostParticipants {
    private static final long AWAY = Long.MIN_VALUE;

    /** @param backNanos since when its node is back, or {@link #AWAY} */
    private record Lost(Member member, SessionId session, NodeLife node, long untilNanos, long backNanos) {}

    private final Map<ChannelId, Map<ConnectionId, Lost>> lost = new HashMap<>(0);

    synchronized void add(List<Member> members, SessionId session, NodeLife node, long nowNanos) {
        List.copyOf(lost.keySet()).forEach(channel -> expire(channel, nowNanos));
        members.forEach(member -> lost.computeIfAbsent(member.channelId(), channel -> new HashMap<>())
                .put(member.connectionId(),
                        new Lost(member, session, node, nowNanos + Deadline.REMOVED_NODE.nanos(), AWAY)));
    }

    synchronized void found(ChannelId channel, ConnectionId id) {
        edit(channel, table -> table.remove(id));
    }

    synchronized void exited(ChannelId channel, NodeLife node) {
        edit(channel, table -> table.values().removeIf(each -> each.node().equals(node)));
    }

    /**
     * Whether a removed node may still bring participants back into the session. Call it every second while it does.
     *
     * @param isBack whether a node is a member again, and all others reach it. The one that does not may have the coordinator
     */
    synchronized boolean mayReturn(ChannelId channel, SessionId session, Predicate<String> isBack, long nowNanos) {
        edit(channel,
                table -> table.replaceAll((id, each) -> isBack.test(each.node().node()) == (each.backNanos() == AWAY)
                        ? new Lost(each.member(), each.session(), each.node(), each.untilNanos(),
                                each.backNanos() == AWAY ? nowNanos : AWAY)
                        : each));
        edit(channel,
                table -> table.values().removeIf(each -> each.session().equals(session) && each.backNanos() != AWAY
                        && nowNanos - each.backNanos() >= Deadline.REJOIN.nanos()));
        return !nodesOf(channel, (member, in) -> in.equals(session), nowNanos).isEmpty();
    }

    public synchronized List<String> nodesOf(ChannelId channel, BiPredicate<Member, SessionId> selected,
            long nowNanos) {
        expire(channel, nowNanos);
        return lost.getOrDefault(channel, Map.of()).values().stream()
                .filter(each -> selected.test(each.member(), each.session()))
                .map(each -> each.node().node()).distinct().toList();
    }

    private void expire(ChannelId channel, long nowNanos) {
        edit(channel, table -> table.values().removeIf(each -> nowNanos - each.untilNanos() >= 0));
    }

    private void edit(ChannelId channel, Consumer<Map<ConnectionId, Lost>> change) {
        lost.computeIfPresent(channel, (key, table) -> {
            change.accept(table);
            return table.isEmpty() ? null : table;
        });
    }
}
