package starling.media.actor;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.media.actor.branch.SessionTally;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.connection.standby.Standbys;
import starling.media.members.EndOrder;
import starling.media.members.EndOrders;
import starling.media.members.MemberSelection;
import starling.media.members.ModerationOrder;
import starling.media.members.OrderPort;
import starling.media.port.NodeContext;

/** Applies orders to this node's standbys, and missed orders to its connections. Thread safe. */
@NullMarked
record LocalOrders(NodeContext node, LocalRegistry registry, EndOrders log,
        Optional<Standbys> standbys) implements OrderPort {
    /** Two nodes that keep their leases get an order within this time of each other. */
    private static final Duration SKEW = Duration.ofSeconds(4);

    @Override
    public Recorded record(EndOrder order) {
        log.add(order, node.clocks().nanos(), node.cluster().serves());
        registry.tell(order.selection().channel(), new BranchCommand.Ordered(new EndOrder.Aged(order, 0)));
        List<String> removed = registry.lostParticipants().nodesOf(order.selection().channel(), order::selects,
                node.clocks().nanos());
        return new Recorded(standbys.map(table -> table.end(order)).orElse(0), removed);
    }

    @Override
    public Recorded record(ModerationOrder order) {
        standbys.ifPresent(table -> table.moderate(order));
        return order.removal().map(removal -> record(new EndOrder(MemberSelection.of(order.channel(), removal.client()),
                Optional.empty(), new ConnectionCommand.Removed(removal.reason()).apiReason().toString(),
                removal.sparesHidden())))
                .orElseGet(() -> new Recorded(0, registry.lostParticipants().nodesOf(order.channel(),
                        (member, session) -> order.client().equals(Optional.of(member.clientId())),
                        node.clocks().nanos())));
    }

    @Override
    public List<EndOrder.Aged> recent(List<ChannelId> channels) {
        return log.recent(Set.copyOf(channels), node.clocks().nanos());
    }

    @Override
    public void replay(EndOrder.Aged missed) {
        EndOrder order = missed.order();
        ChannelId channel = order.selection().channel();
        Duration age = Duration.ofMillis(missed.ageMillis());
        long orderedNanos = node.clocks().nanos() - age.toNanos();
        if (order.session().isPresent()) {
            SessionId session = order.session().get();
            // A rejoining node may merge into the channel's next session before the order, or a repetition of it, takes effect.
            if (registry.endSession(channel, session)
                    || registry.tally(channel).filter(tally -> tally.hasMergedSince(session, orderedNanos))
                            .isPresent()) {
                registry.olderThan(channel, age)
                        .forEach(member -> registry.tell(member.connectionId(), ConnectionCommand.of(order)));
            }
            return;
        }
        if (log.since(channel, orderedNanos - SKEW.toNanos()).contains(order)) {
            return; // not missed
        }
        registry.tell(channel, new BranchCommand.Ordered(missed));
        registry.branch(channel).ifPresent(branch -> registry.olderThan(channel, age)
                .filter(member -> order.selects(member, branch.session()))
                .forEach(member -> registry.tell(member.connectionId(), ConnectionCommand.of(order))));
    }

    @Override
    public Optional<List<String>> otherNodes(MemberSelection selection) {
        List<String> held = standbys.isPresent() && registry.count(selection) > 0
                ? standbyNodes(selection.channel())
                : List.of();
        return selection.connection().isPresent()
                ? Optional.of(held)
                : registry.tally(selection.channel()).flatMap(SessionTally::otherNodes)
                        .map(owners -> Stream.concat(owners.stream(), held.stream()).toList());
    }

    @Override
    public List<String> standbyNodes(ChannelId channel) {
        return registry.tally(channel).map(SessionTally::standbyNodes).orElse(List.of());
    }

    @Override
    public boolean mayBeReplaced() {
        return standbys.isPresent() && !node.cluster().serves();
    }
}
