package starling.media.actor;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.media.actor.branch.ChannelTable;
import starling.media.actor.branch.LostParticipants;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.connection.standby.Standbys;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.members.EndLog;
import starling.media.members.ListedConnection;
import starling.media.port.Branch;
import starling.media.port.BranchPort;
import starling.media.port.Clocks;
import starling.media.port.ConnectionLimit;
import starling.media.port.NodeEvents;

/** What a node knows without its cluster: the tables that its actors write and other threads read. Passes the cluster's events on to the actors. Thread safe. */
@NullMarked
public final class NodeTables implements BranchPort {

    final ChannelTable channels = new ChannelTable();
    final LostParticipants lost = new LostParticipants();
    final ConnectionTable connections;
    final EndLog ends;
    /** Stays empty without {@code cluster_standby}. */
    final Standbys standbys;
    final LocalMoves moves;
    /** The cluster starts after the actor, and its first requests wait for that. */
    final CompletableFuture<ActorRef<NodeCommand>> nodeActor = new CompletableFuture<>();
    final boolean hasStandbys;

    public NodeTables(Clocks clocks, ConnectionLimit limit, boolean hasStandbys) {
        this.hasStandbys = hasStandbys;
        connections = new ConnectionTable(clocks, channels);
        ends = new EndLog(clocks);
        standbys = new Standbys(clocks, limit, this::tellNode, ends);
        moves = new LocalMoves(connections, this::standbyNodes, this::tellNode, clocks.timers());
    }

    void tellNode(NodeCommand message) {
        var unused = nodeActor.thenAccept(actor -> actor.tell(message));
    }

    /** It must be the first of the node's listeners, because the others may look up the connection of an event. */
    public NodeEvents events() {
        return connections;
    }

    public EndLog ends() {
        return ends;
    }

    /** Sends a complete {@code push} message to one connection. */
    public void push(ConnectionId connection, String json) {
        connections.tell(connection, new ConnectionCommand.Pushed(json));
    }

    /** Returns false if the channel has no such session here. */
    boolean endSession(ChannelId channel, SessionId session) {
        boolean here = branch(channel).filter(branch -> branch.session().equals(session)).isPresent();
        if (here) {
            tellNode(new NodeCommand.EndSession(channel, session));
        }
        return here;
    }

    /** The nodes that hold standbys of the channel's connections here. */
    List<String> standbyNodes(ChannelId channel) {
        return channels.row(channel).map(row -> row.tally().standbyNodes()).orElse(List.of());
    }

    /** Empty unless its media is connected, and its channel still has a session here. */
    public Optional<ListedConnection> connection(ConnectionId id) {
        return connections.row(id).flatMap(this::listed);
    }

    Optional<ListedConnection> listed(ConnectionTable.Row row) {
        return row.created().flatMap(created -> branch(row.member().channelId())
                .map(branch -> ListedConnection.of(row.member(), row.name(), branch.session(), created)));
    }

    @Override
    public Optional<Branch> branch(ChannelId channel) {
        return channels.row(channel).map(ChannelTable.Row::branch);
    }

    @Override
    public List<Branch> branches() {
        return channels.rows().map(ChannelTable.Row::branch).toList();
    }

    @Override
    public boolean attach(ChannelId channel) {
        return channels.tell(channel, new BranchCommand.Attach());
    }

    @Override
    public void tell(ChannelId channel, HubNews news) {
        channels.tell(channel, new BranchCommand.HubSaid(news));
    }

    /** This node has joined the cluster. Meanwhile the others have given up their standbys here, and may have taken over its connections. */
    @Override
    public void attachAll() {
        channels.rows().forEach(row -> row.actor().tell(new BranchCommand.Attach()));
        standbys.rejoined();
        recheckStandbys();
    }

    @Override
    public void nodeGone(NodeLife gone) {
        // In this order, a local channel knows its pending takeovers when it sees the removal, and sees that before they arrive.
        Runnable takeOver = standbys.orphan(gone, channel -> channels.row(channel).isPresent());
        channels.rows().forEach(row -> row.actor().tell(new BranchCommand.NodeGone(gone)));
        takeOver.run();
        recheckStandbys();
    }

    @Override
    public void drainChanged() {
        recheckStandbys();
    }

    /** Each connection checks whether it must release its standby, and appoint another. */
    private void recheckStandbys() {
        if (hasStandbys) {
            connections.actors().forEach(actor -> actor.tell(new ConnectionCommand.MembershipChanged()));
        }
    }

    @Override
    public boolean awaitsRestore(ChannelId channel, Set<Long> memberships) {
        return standbys.awaitsRemoval(channel, memberships)
                || (channels.row(channel).isEmpty() && standbys.hasPending(channel));
    }

    @Override
    public void expediteRestore(ChannelId channel) {
        if (channels.row(channel).isEmpty()) {
            standbys.expedite(channel);
        }
    }
}
