package starling.media.actor;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.media.actor.branch.ChannelTable;
import starling.media.actor.branch.SessionTally;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.members.EndLog;
import starling.media.members.EndOrder;
import starling.media.members.MemberSelection;
import starling.media.members.ModerationOrder;
import starling.media.members.OrderPort;
import starling.media.port.NodeContext;

/** Applies orders to this node's standbys, and missed orders to its connections. Thread safe. */
@NullMarked
record LocalOrders(NodeContext node, NodeTables tables) implements OrderPort {
    /** Two nodes that keep their leases get an order within this time of each other. */
    private static final Duration SKEW = Duration.ofSeconds(4);

    @Override
    public EndLog log() {
        return tables.ends;
    }

    @Override
    public Recorded record(EndOrder order) {
        log().add(order, node.cluster().serves());
        tables.channels.tell(order.selection().channel(), new BranchCommand.Ordered(new EndOrder.Aged(order, 0)));
        List<String> removed = tables.lost.nodesOf(order.selection().channel(), order::selects,
                node.clocks().nanos());
        return new Recorded(tables.standbys.end(order), removed);
    }

    @Override
    public Recorded record(ModerationOrder order) {
        tables.standbys.moderate(order);
        return order.removal().map(removal -> record(new EndOrder(MemberSelection.of(order.channel(), removal.client()),
                Optional.empty(), new ConnectionCommand.Removed(removal.reason()).apiReason().toString(),
                removal.sparesHidden())))
                .orElseGet(() -> new Recorded(0, tables.lost.nodesOf(order.channel(),
                        (member, session) -> order.client().equals(Optional.of(member.clientId())),
                        node.clocks().nanos())));
    }

    @Override
    public void replay(EndOrder.Aged missed) {
        EndOrder order = missed.order();
        ChannelId channel = order.selection().channel();
        long orderedNanos = node.clocks().nanos() - TimeUnit.MILLISECONDS.toNanos(missed.ageMillis());
        if (order.session().isPresent()) {
            SessionId session = order.session().get();
            // A rejoining node may merge into the channel's next session before the order, or a repetition of it, takes effect.
            if (tables.endSession(channel, session)
                    || tally(channel).filter(tally -> tally.hasMergedSince(session, orderedNanos)).isPresent()) {
                endOlder(missed, member -> true);
            }
        } else if (!log().ordersSince(channel, orderedNanos - SKEW.toNanos()).contains(order)) {
            tables.channels.tell(channel, new BranchCommand.Ordered(missed));
            tables.branch(channel)
                    .ifPresent(branch -> endOlder(missed, member -> order.selects(member, branch.session())));
        }
    }

    private void endOlder(EndOrder.Aged missed, Predicate<Member> selected) {
        Instant ordered = node.clocks().instant().minusMillis(missed.ageMillis());
        tables.connections.rows(Optional.of(missed.order().selection().channel()))
                .filter(row -> row.joined().isBefore(ordered) && selected.test(row.member()))
                .forEach(row -> tables.connections.tell(row.member().connectionId(),
                        ConnectionCommand.of(missed.order())));
    }

    private Optional<SessionTally> tally(ChannelId channel) {
        return tables.channels.row(channel).map(ChannelTable.Row::tally);
    }

    @Override
    public Optional<List<String>> otherNodes(MemberSelection selection) {
        List<String> held = tables.hasStandbys && tables.connections.selected(selection).findAny().isPresent()
                ? standbyNodes(selection.channel())
                : List.of();
        return selection.connection().isPresent()
                ? Optional.of(held)
                : tally(selection.channel()).flatMap(SessionTally::otherNodes)
                        .map(owners -> Stream.concat(owners.stream(), held.stream()).toList());
    }

    @Override
    public List<String> standbyNodes(ChannelId channel) {
        return tables.standbyNodes(channel);
    }

    @Override
    public boolean mayBeReplaced() {
        return tables.hasStandbys && !node.cluster().serves();
    }
}
