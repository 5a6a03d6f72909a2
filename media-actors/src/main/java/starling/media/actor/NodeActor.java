package starling.media.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.media.LocalTransport;
import starling.core.member.CloseReason;
import starling.core.signaling.AgentSession;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.SignalingSession;
import starling.core.signaling.WhipSession;
import starling.core.terms.SignalingSettings;
import starling.media.actor.branch.BranchActor;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.connection.Connection;
import starling.media.actor.connection.ConnectionActor;
import starling.media.actor.connection.ConnectionHost;
import starling.media.actor.connection.ConnectionInput;
import starling.media.actor.connection.ConnectionPart;
import starling.media.actor.connection.Turnstile;
import starling.media.actor.connection.migration.ArrivalActor;
import starling.media.actor.connection.migration.Migration;
import starling.media.actor.connection.standby.StandbyActor;
import starling.media.actor.connection.standby.StandbyKeeper;
import starling.media.features.Features;
import starling.media.move.Handover;
import starling.media.move.MoveAnswer;
import starling.media.move.MoveForm;
import starling.media.move.MoveRequest;
import starling.media.port.NodeContext;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;

/** Parent of everything local to a node: starts an actor for each WebSocket and for each channel with members here. */
public final class NodeActor extends AbstractBehavior<NodeCommand> {
    /** How long connections may take to say goodbye when the node stops. */
    static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(3);

    /** What whoever runs the node may tell it; local. */
    public sealed interface Command extends NodeCommand {}

    /** A WebSocket was opened. */
    record Accept(SignalingSocket socket, ConnectionInput input) implements Command {}

    /** Ends all connections; {@link Done} is told when they have ended, or after a few seconds. */
    public record ShutDown(ActorRef<Done> replyTo) implements Command {}

    /** The answer to {@link ShutDown}. */
    public record Done() {}

    private record ShutDownElapsed() implements NodeCommand {}

    private static final class Channel {
        private final ActorRef<BranchCommand> actor;
        private long joins;
        /** The session is to end with the last of its connections, and takes no others. */
        private boolean ending;

        private Channel(ActorRef<BranchCommand> actor) {
            this.actor = actor;
        }
    }

    private record Child(ConnectionId id, ActorRef<ConnectionCommand> actor) {}

    private final TimerScheduler<NodeCommand> timers;
    private final NodeContext node;
    private final NodeTables tables;
    private final ConnectionTable table;
    private final ConnectionHost host;
    private final BranchActor.Parent parent;
    private final Map<ActorRef<?>, Child> connections = new HashMap<>();
    private final Map<ChannelId, Channel> channels = new HashMap<>();
    private final Map<ActorRef<?>, ChannelId> channelsByActor = new HashMap<>();
    private final Set<ActorRef<Done>> shutDownRequests = new HashSet<>();
    private long spawned;
    private boolean stopping;

    private NodeActor(ActorContext<NodeCommand> context, TimerScheduler<NodeCommand> timers, NodeContext node,
            NodeTables tables) {
        super(context);
        this.timers = timers;
        this.node = node;
        this.tables = tables;
        this.table = tables.connections;
        Turnstile turnstile = new Turnstile(node.limit().joins(), node.media()::handshakeDelayNanos,
                context.getExecutionContext(), node.clocks());
        this.host = new ConnectionHost(node, turnstile, tables.standbys.queue(), context.getSelf(), this::resume,
                this::parts);
        this.parent = new BranchActor.Parent(node, context.getSelf(), Features.ALL, tables.channels, tables.standbys,
                tables.lost);
        tables.nodeActor.complete(context.getSelf());
        if (node.settings().signaling().moves()) {
            node.clocks().timers().background().execute(MoveForm::warmUp);
        }
    }

    public static Behavior<Command> create(NodeContext node, NodeTables tables) {
        return Behaviors.<NodeCommand>setup(context -> Behaviors
                .withTimers(timers -> new NodeActor(context, timers, node, tables))).narrow();
    }

    /** Hands a new WebSocket to a node's actor; usable from any thread at once. */
    public static SignalingInput accept(ActorRef<Command> nodeActor, SignalingSocket socket) {
        ConnectionInput input = new ConnectionInput();
        nodeActor.tell(new Accept(socket, input));
        return input;
    }

    @Override
    public Receive<NodeCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(Accept.class, this::onAccept)
                .onMessage(NodeCommand.JoinChannel.class, this::onJoinChannel)
                .onMessage(NodeCommand.LeaveChannel.class, this::onLeaveChannel)
                .onMessage(NodeCommand.EndHeld.class, held -> {
                    table.unlist(held.connection());
                    return this;
                })
                .onMessage(NodeCommand.Receive.class, this::onReceive)
                .onMessage(NodeCommand.StandBy.class, this::onStandBy)
                .onMessage(MemberMove.class, this::onMemberMove)
                .onMessage(NodeCommand.ChannelIdle.class, this::onChannelIdle)
                .onMessage(NodeCommand.EndSession.class, this::onEndSession)
                .onMessage(ShutDown.class, this::onShutDown)
                .onMessage(ShutDownElapsed.class, this::onShutDownElapsed)
                .onSignal(Terminated.class, this::onTerminated)
                .build();
    }

    private Behavior<NodeCommand> onAccept(Accept message) {
        if (stopping) {
            message.socket().close(CloseReason.SERVER_SHUTDOWN.code(), CloseReason.SERVER_SHUTDOWN.text());
            return this;
        }
        ConnectionId id = ConnectionId.random(node.random(), node.settings().nodeKey());
        SignalingSettings signaling = node.settings().signaling();
        ClientProtocol protocol = message.socket().offers()
                ? new WhipSession(signaling, id, node.random(), node.clocks().nanos())
                : message.socket().agent().isPresent()
                        ? new AgentSession(signaling, id, node.random(), node.clocks().nanos())
                        : new SignalingSession(signaling, id, node.random(), node.clocks().nanos());
        ActorRef<ConnectionCommand> actor = startConnection(id,
                ConnectionActor.create(host, id, protocol, message.socket(), message.input()));
        table.opened(id, actor, message.socket());
        return this;
    }

    private Behavior<NodeCommand> onReceive(NodeCommand.Receive message) {
        MoveRequest request = message.step().request();
        table.prepare(message.step(), () -> tables.standbys.promote(request)
                .orElseGet(() -> startConnection(request.connection(), ArrivalActor.create(host, request))));
        return this;
    }

    private List<ConnectionPart> parts(Connection connection) {
        Optional<StandbyKeeper> standby = connection.node().settings().signaling().standby()
                ? Optional.of(new StandbyKeeper(connection, tables.standbys.queue(), tables::standbyNodes))
                : Optional.empty();
        Migration migration = new Migration(connection, standby);
        return standby.isPresent() ? List.of(migration, standby.get()) : List.of(migration);
    }

    private ClientProtocol resume(Handover handover, LocalTransport transport) {
        return SignalingSession.resume(node.settings().signaling(), handover.member(),
                handover.signaling(), transport,
                handover.media().generation(), node.random(), node.clocks().nanos());
    }

    private Behavior<NodeCommand> onStandBy(NodeCommand.StandBy asked) {
        ConnectionId id = asked.request().connection();
        if (stopping || table.row(id).isPresent()) {
            asked.reply().complete(MoveAnswer.refused(stopping ? "it stops" : "it still lists the connection itself"));
        } else {
            tables.standbys.open(asked, node.cluster(), opening -> startConnection(id,
                    StandbyActor.create(host, id, opening, ArrivalActor::promote)));
        }
        return this;
    }

    /** A connection that moves away and back may have two actors for a moment. */
    private ActorRef<ConnectionCommand> startConnection(ConnectionId id, Behavior<ConnectionCommand> behavior) {
        ActorRef<ConnectionCommand> actor = getContext().spawn(behavior, "connection-" + id.value() + "-" + ++spawned);
        getContext().watch(actor);
        connections.put(actor, new Child(id, actor));
        return actor;
    }

    /** The table changes before the local channel hears of an arrival or a freeze. Operations that have waited for a freeze reach the channel after its end. */
    private Behavior<NodeCommand> onMemberMove(MemberMove step) {
        if (step instanceof MemberMove.Expect expect && !expect(expect)) {
            return refuse(expect.connection());
        } else if (step instanceof MemberMove.Arrive arrive && !arrive(arrive)) {
            return refuse(arrive.connection());
        } else if (step instanceof MemberMove.Describe describe) {
            table.freeze(describe.id());
        }
        if (tables.hasStandbys) {
            tables.standbys.moved(step);
        }
        Channel channel = channels.get(step.channel());
        if (channel != null) {
            channel.actor.tell(step);
        }
        if (step instanceof MemberMove.Stay stay) {
            table.stayed(stay.id());
        } else if (step instanceof MemberMove.Depart depart) {
            table.departed(depart.moved());
            if (channel == null) {
                table.tell(depart.moved().member().connectionId(), new MemberMove.Released());
            }
            endWithoutMembers(step.channel());
        }
        return this;
    }

    private boolean expect(MemberMove.Expect expect) {
        if (stopping || table.row(expect.id()).isPresent()) {
            return false;
        }
        Channel channel = channels.computeIfAbsent(expect.channel(),
                id -> startChannel(id, Optional.of(expect.session())));
        if (!channel.ending) {
            table.expected(expect);
            channel.joins++;
        }
        return !channel.ending;
    }

    /** A session that is ending takes only those it has expected. They are disconnected already, and only this node can report their end. */
    private boolean arrive(MemberMove.Arrive arrive) {
        ConnectionId id = arrive.moved().member().connectionId();
        Channel channel = channels.get(arrive.channel());
        boolean takes = channel != null && table.row(id).isEmpty()
                && (!channel.ending || table.occupants(arrive.channel()).contains(id));
        if (takes) {
            table.arrived(arrive);
        }
        return takes;
    }

    private Behavior<NodeCommand> refuse(ActorRef<ConnectionCommand> connection) {
        connection.tell(new ConnectionCommand.Ended(CloseReason.CHANNEL_UNAVAILABLE));
        return this;
    }

    private Behavior<NodeCommand> onJoinChannel(NodeCommand.JoinChannel message) {
        Channel channel = channels.computeIfAbsent(message.member().channelId(),
                id -> startChannel(id, message.session()));
        if (channel.ending) {
            return refuse(message.connection());
        }
        table.joined(message.member());
        channel.joins++;
        channel.actor.tell(
                new BranchCommand.Join(message.member(), message.connection(), message.meter(), message.identity()));
        return this;
    }

    private Behavior<NodeCommand> onLeaveChannel(NodeCommand.LeaveChannel message) {
        Channel channel = channels.get(message.channel());
        if (channel != null) {
            channel.actor.tell(new BranchCommand.Leave(message.connection(), message.end()));
        }
        return this;
    }

    private Behavior<NodeCommand> onChannelIdle(NodeCommand.ChannelIdle message) {
        Channel channel = channels.get(message.channel());
        if (channel != null && channel.joins == message.joins()) {
            channels.remove(message.channel());
            channel.actor.tell(new BranchCommand.Stop());
        }
        return this;
    }

    private Behavior<NodeCommand> onEndSession(NodeCommand.EndSession message) {
        Channel channel = channels.get(message.channel());
        boolean current = tables.branch(message.channel())
                .filter(branch -> branch.session().equals(message.session())).isPresent();
        if (channel != null && current) {
            channel.ending = true;
            table.occupants(message.channel())
                    .forEach(id -> table.tell(id, new ConnectionCommand.Disconnect(JsonText.NONE)));
            endWithoutMembers(message.channel());
        }
        return this;
    }

    /** What a session's connections have to tell of their end comes before the session's own. */
    private void endWithoutMembers(ChannelId id) {
        Channel channel = channels.get(id);
        if (channel != null && channel.ending && table.occupants(id).isEmpty()) {
            channels.remove(id);
            channel.actor.tell(new BranchCommand.Stop());
        }
    }

    private Behavior<NodeCommand> onShutDown(ShutDown message) {
        shutDownRequests.add(message.replyTo());
        if (!stopping) {
            stopping = true;
            connections.values().forEach(each -> each.actor().tell(new ConnectionCommand.ShutDown()));
            timers.startSingleTimer(ShutDownElapsed.class, new ShutDownElapsed(), SHUTDOWN_LIMIT);
        }
        answerWhenEmpty();
        return this;
    }

    private Behavior<NodeCommand> onShutDownElapsed(ShutDownElapsed message) {
        getContext().getLog().warn("{} connections did not end within {} s, going on without them",
                connections.size(), SHUTDOWN_LIMIT.toSeconds());
        connections.clear();
        answerWhenEmpty();
        return this;
    }

    private Behavior<NodeCommand> onTerminated(Terminated signal) {
        Child connection = connections.remove(signal.getRef());
        if (connection != null) {
            table.ended(connection.id(), connection.actor()).ifPresent(this::endWithoutMembers);
            tables.moves.gone(connection.actor());
            tables.standbys.remove(connection.id(), connection.actor());
            answerWhenEmpty();
        }
        ChannelId channel = channelsByActor.remove(signal.getRef());
        if (channel != null) {
            channels.computeIfPresent(channel,
                    (id, current) -> current.actor.equals(signal.getRef()) ? null : current);
        }
        return this;
    }

    private Channel startChannel(ChannelId id, Optional<SessionId> session) {
        ActorRef<BranchCommand> actor = getContext()
                .spawnAnonymous(BranchActor.create(parent, id, session));
        getContext().watch(actor);
        channelsByActor.put(actor, id);
        return new Channel(actor);
    }

    private void answerWhenEmpty() {
        if (stopping && connections.isEmpty()) {
            timers.cancel(ShutDownElapsed.class);
            shutDownRequests.forEach(replyTo -> replyTo.tell(new Done()));
            shutDownRequests.clear();
        }
    }
}
