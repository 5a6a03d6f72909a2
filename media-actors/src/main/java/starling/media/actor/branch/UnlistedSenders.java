package starling.media.actor.branch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.media.actor.command.BranchCommand;
import starling.media.channel.NodeLife;
import starling.media.members.EndOrder;

/**
 * Keeps remote senders that the coordinator no longer lists while their packets arrive: their node may only be rejoining. That node misses API
 * calls meanwhile, so disconnects are applied here. The relay forgets a removed node after 60 s, which ends the wait. Part of {@link BranchActor}.
 */
@NullMarked
final class UnlistedSenders {
    static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    record CheckDue() implements BranchCommand {}

    private final BranchContext branch;
    private final ChannelMembers members;
    private final Set<ConnectionId> kept = new HashSet<>(0);
    /** Participants that must not be kept. Each addition drops those that have left. */
    private final Set<ConnectionId> excluded = new HashSet<>(0);

    UnlistedSenders(BranchContext branch, ChannelMembers members) {
        this.branch = branch;
        this.members = members;
    }

    /** Returns those of the unlisted participants that leave now. */
    List<ConnectionId> keep(List<ConnectionId> unlisted) {
        List<ConnectionId> leaving = new ArrayList<>();
        for (ConnectionId id : unlisted) {
            if (members.announced(id) != null && !excluded.contains(id) && branch.node().media().isArriving(id)) {
                kept.add(id);
            } else {
                kept.remove(id);
                leaving.add(id);
            }
        }
        if (!kept.isEmpty() && !branch.timers().isTimerActive(CheckDue.class)) {
            branch.later(new CheckDue(), CHECK_INTERVAL);
        }
        return leaving;
    }

    /** Returns the kept senders that leave now. */
    List<ConnectionId> check() {
        return keep(List.copyOf(kept));
    }

    void listed(ConnectionId id) {
        kept.remove(id);
    }

    void exclude(List<ConnectionId> ids) {
        excluded.removeIf(id -> members.announced(id) == null);
        excluded.addAll(ids);
    }

    /** Returns the selected senders that leave now, because their node cannot have got the order. Any other is not kept later. */
    List<ConnectionId> apply(EndOrder.Aged aged, SessionId session, Predicate<NodeLife> isRemoved) {
        List<ConnectionId> selected = new ArrayList<>();
        List<ConnectionId> leaving = new ArrayList<>();
        for (ChannelMembers.Known sender : members.senders()) {
            NodeLife node = sender.node();
            ConnectionId id = sender.member.connectionId();
            if (node != null && aged.order().selects(sender.member, session)
                    && sender.ageNanos(branch.now()) >= TimeUnit.MILLISECONDS.toNanos(aged.ageMillis())) {
                selected.add(id);
                if (kept.remove(id) || isRemoved.test(node)) {
                    leaving.add(id);
                }
            }
        }
        exclude(selected);
        return leaving;
    }
}
