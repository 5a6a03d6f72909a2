package starling.media.actor.connection;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.member.CloseReason;
import starling.core.member.Notify;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.core.signaling.OfferPlan;
import starling.core.signaling.Placement;
import starling.core.stream.ReceiveLimit;
import starling.core.terms.AuthVerdict;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.StreamChange;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaNode;
import starling.media.members.ChoiceCall;
import starling.media.members.EncodingWish;
import starling.media.move.Handover;
import starling.media.move.Late;
import starling.media.port.NodeContext;
import starling.media.port.SignalingSocket;

/**
 * One client, from its WebSocket's opening to the end of both its signaling and its media. Decides nothing itself: what
 * comes in from client, cluster, channel and media goes to the client's {@link ClientProtocol}, what that wants done to
 * {@link ConnectionEffects}.
 */
public final class ConnectionActor extends AbstractBehavior<ConnectionCommand> {

    private record DeadlineReached() implements ConnectionCommand {}

    private record MediaRetry() implements ConnectionCommand {}

    /** A re-answer in the largest room every second, and its statistics. */
    private static final int TEXT_KBPS = 16_000;
    private static final int TEXTS_PER_SECOND = 50;

    private static final Handlers<ConnectionActor, ConnectionCommand> HANDLERS = handlers();

    private final NodeContext node;
    private final SignalingSocket socket;
    private final ConnectionInput input;
    private final TimerScheduler<ConnectionCommand> timers;
    private final ClientProtocol protocol;
    private final ConnectionMedia media;
    private final SignalingReporter reporter;
    private final ConnectionEffects effects;
    private final ConnectionMoves moves;
    /** What comes by data channel grows a thousandfold when it is inflated, and costs as much as it has grown. */
    private final ReceiveLimit texts;
    private long timerNanos = Long.MAX_VALUE;

    private ConnectionActor(ActorContext<ConnectionCommand> context, TimerScheduler<ConnectionCommand> timers,
            NodeContext node, Turnstile turnstile, ActorRef<NodeCommand> nodeActor, ConnectionId id,
            ClientProtocol protocol, SignalingSocket socket, ConnectionInput input, ConnectionMedia media) {
        super(context);
        this.timers = timers;
        this.node = node;
        this.socket = socket;
        this.input = input;
        this.protocol = protocol;
        this.media = media;
        this.reporter = new SignalingReporter(id, socket.client(), node.events()::signaled, now());
        this.effects = new ConnectionEffects(context, node, turnstile, nodeActor, id, protocol, socket, media,
                reporter);
        this.moves = new ConnectionMoves(context, node, protocol, effects, media);
        this.texts = new ReceiveLimit(TEXT_KBPS, TEXTS_PER_SECOND, now());
        input.bind(context.getSelf());
        armTimer();
    }

    /** @param protocol in which the client is spoken with; the actor's own from now on */
    public static Behavior<ConnectionCommand> create(NodeContext node, Turnstile turnstile,
            ActorRef<NodeCommand> nodeActor, ConnectionId id,
            ClientProtocol protocol, SignalingSocket socket, ConnectionInput input) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new ConnectionActor(context, timers, node, turnstile, nodeActor, id, protocol, socket, input,
                        new ConnectionMedia(node.media(), id, context.getSelf(), input, node.clocks().monotonic()))));
    }

    /** For a connection that comes from another node, by the actor that has waited for it. */
    static Behavior<ConnectionCommand> resume(NodeContext node, Turnstile turnstile, ActorRef<NodeCommand> nodeActor,
            ClientProtocol protocol, ArrivalPlace here, Handover handover, Late late) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            ConnectionActor actor = new ConnectionActor(context, timers, node, turnstile, nodeActor,
                    handover.member().connectionId(), protocol, new NoSocket(here.client()), here.input(),
                    here.media());
            return actor.run(actor.moves.arrive(handover, here, late));
        }));
    }

    private static Handlers<ConnectionActor, ConnectionCommand> handlers() {
        return Handlers.<ConnectionActor, ConnectionCommand>atTheEnd(ConnectionActor::onPostStop)
                .on(ConnectionInput.TextReceived.class, ConnectionActor::onTextReceived)
                .on(ConnectionInput.MessageReceived.class, ConnectionActor::onMessageReceived)
                .on(ConnectionInput.ProtocolViolated.class, ConnectionActor::onProtocolViolated)
                .on(ConnectionInput.SocketClosed.class, ConnectionActor::onSocketClosed)
                .on(ConnectionEffects.Placed.class, ConnectionActor::onPlaced)
                .on(ConnectionEffects.Authorized.class, ConnectionActor::onAuthorized)
                .on(ConnectionCommand.Joined.class, ConnectionActor::onJoined)
                .on(ConnectionMedia.Reached.class, ConnectionActor::onMediaReached)
                .on(ConnectionMedia.Connected.class, ConnectionActor::onMediaConnected)
                .on(ConnectionMedia.Ended.class, ConnectionActor::onMediaEnded)
                .on(ConnectionMedia.IceStateChanged.class, ConnectionActor::onIceStateChanged)
                .on(ConnectionMedia.PathLost.class, ConnectionActor::onPathLost)
                .on(ConnectionMedia.DataChannelsOpened.class, ConnectionActor::onDataChannelsOpened)
                .on(ConnectionMedia.DataChannelsClosed.class, ConnectionActor::onDataChannelsClosed)
                .on(ConnectionMedia.MessagesUnread.class, ConnectionActor::onMessagesUnread)
                .on(ConnectionMedia.Untaken.class, ConnectionActor::onUntaken)
                .on(ConnectionMedia.LossyUplink.class, ConnectionActor::onLossyUplink)
                .on(ConnectionMedia.EncryptedRed.class,
                        (actor, unused) -> actor.editPlan(OfferPlan::withEncryptedRed))
                .on(ConnectionMedia.AgentFailed.class, // with a cause that older nodes know
                        (actor, failed) -> actor.run(actor.protocol.onEnded(CloseReason.DATA_CHANNEL_FAILED,
                                failed.fault().closeReason(), actor.now())))
                .on(ConnectionEffects.Called.class, ConnectionActor::onCalled)
                .on(ConnectionCommand.PeersChanged.class, ConnectionActor::onPeersChanged)
                .on(StreamChange.class, ConnectionActor::onStreamChange)
                .on(ConnectionCommand.Notified.class, ConnectionActor::onNotified)
                .on(ConnectionCommand.Pushed.class, ConnectionActor::onPushed)
                .on(ConnectionCommand.AskStats.class, ConnectionActor::onAskStats)
                .on(ConnectionCommand.Disconnect.class, ConnectionActor::onDisconnect)
                .on(ConnectionCommand.Removed.class, ConnectionActor::onRemoved)
                .on(ConnectionCommand.Ended.class, ConnectionActor::onEnded)
                .on(ConnectionCommand.ShutDown.class, ConnectionActor::onShutDown)
                .on(ConnectionCommand.Move.class, ConnectionActor::onMove)
                .on(DepartureProgress.Continued.class, ConnectionActor::onContinued)
                .on(MemberMove.Described.class, ConnectionActor::onDescribed)
                .on(MemberMove.Released.class, ConnectionActor::onReleased)
                .on(ConnectionCommand.MoveStep.class, ConnectionActor::onMoveStep)
                .on(ConnectionCommand.CheckpointDue.class, (actor, due) -> actor.onStandby(StandbyKeeper::changed))
                .on(ConnectionCommand.MembershipChanged.class,
                        (actor, changed) -> actor.onStandby(StandbyKeeper::onMembershipChanged))
                .on(DeadlineReached.class, ConnectionActor::onDeadlineReached)
                .on(MediaRetry.class, ConnectionActor::onMediaRetry);
    }

    @Override
    public Receive<ConnectionCommand> createReceive() {
        return HANDLERS.of(this);
    }

    private Behavior<ConnectionCommand> onTextReceived(ConnectionInput.TextReceived message) {
        input.handled();
        socket.handled(message.frame());
        if (!effects.hasEnded()) {
            reporter.said(Label.WEBSOCKET, message.frame(), now());
        }
        return run(protocol.onText(message.frame(), now()));
    }

    private Behavior<ConnectionCommand> onMessageReceived(ConnectionInput.MessageReceived message) {
        input.handled(message.message());
        Optional<String> text = texts.admits(now()) ? DataChannelText.read(message.message()) : Optional.empty();
        text.ifPresent(read -> texts.onPacket(read.length(), now()));
        if (text.isEmpty()) {
            return run(protocol.onProtocolError(now()));
        }
        if (!effects.hasEnded()) {
            reporter.said(message.label(), text.get(), now());
        }
        return run(protocol.onDataChannelText(message.label(), text.get(), now()));
    }

    private Behavior<ConnectionCommand> onProtocolViolated(ConnectionInput.ProtocolViolated message) {
        return run(protocol.onProtocolError(now()));
    }

    private Behavior<ConnectionCommand> onSocketClosed(ConnectionInput.SocketClosed message) {
        return run(protocol.onSignalingClosed(now()));
    }

    private Behavior<ConnectionCommand> onPlaced(ConnectionEffects.Placed message) {
        if (message.placement() instanceof Placement.Here here) {
            effects.placed(here.session());
        }
        return run(protocol.onPlaced(message.placement(), now()));
    }

    private Behavior<ConnectionCommand> onAuthorized(ConnectionEffects.Authorized message) {
        if (message.verdict() instanceof AuthVerdict.Allowed && !effects.admit()) {
            return this;
        }
        return run(protocol.onAuthorized(message.verdict(), now()));
    }

    private Behavior<ConnectionCommand> onJoined(ConnectionCommand.Joined message) {
        if (effects.hasEnded()) {
            return this;
        }
        if (effects.isConnected()) {
            effects.rejoin(message);
            return this;
        }
        Optional<LocalTransport> transport = effects.join(message);
        return run(transport.isPresent()
                ? protocol.onOpened(transport.get(), message.session(), now())
                : protocol.onEnded(CloseReason.CHANNEL_UNAVAILABLE, now()));
    }

    private Behavior<ConnectionCommand> onMediaReached(ConnectionMedia.Reached message) {
        return run(protocol.onMediaReached(now()));
    }

    private Behavior<ConnectionCommand> onMediaConnected(ConnectionMedia.Connected message) {
        if (!effects.keepPlace()) {
            return this;
        }
        return run(protocol.onMediaConnected(message.transport(), now()));
    }

    private Behavior<ConnectionCommand> onIceStateChanged(ConnectionMedia.IceStateChanged message) {
        if (message.current().equals(IceClock.DISCONNECTED)) {
            reporter.iceDisconnected();
        }
        return run(protocol.onIceStateNotify(Notify.iceConnectionState(message.previous(), message.current(),
                node.clocks().instant()), now()));
    }

    private Behavior<ConnectionCommand> onPathLost(ConnectionMedia.PathLost message) {
        return editPlan(OfferPlan::withIceRestart);
    }

    private Behavior<ConnectionCommand> onDataChannelsOpened(ConnectionMedia.DataChannelsOpened message) {
        return run(protocol.onDataChannelsOpened(now()));
    }

    private Behavior<ConnectionCommand> onDataChannelsClosed(ConnectionMedia.DataChannelsClosed message) {
        return run(protocol.onDataChannelsClosed(message.byClient(), now()));
    }

    private Behavior<ConnectionCommand> onMessagesUnread(ConnectionMedia.MessagesUnread message) {
        if (!effects.hasEnded()) {
            reporter.unread(message.label());
        }
        return run(protocol.onMessagesUnread(message.label(), now()));
    }

    private Behavior<ConnectionCommand> onLossyUplink(ConnectionMedia.LossyUplink message) {
        return editPlan(plan -> plan.withLossyUplink(message.lossy()));
    }

    private Behavior<ConnectionCommand> onUntaken(ConnectionMedia.Untaken message) {
        return editPlan(plan -> plan.withPaused(message.tracks()));
    }

    private Behavior<ConnectionCommand> editPlan(UnaryOperator<OfferPlan> edit) {
        protocol.editPlan(edit, now());
        return run(List.of());
    }

    private Behavior<ConnectionCommand> onCalled(ConnectionEffects.Called message) {
        return run(protocol.onCalled(message.call(), message.result(), now()));
    }

    private Behavior<ConnectionCommand> onMediaEnded(ConnectionMedia.Ended message) {
        if (moves.isUnderWay() && effects.hasEnded()) {
            return this; // as it has left
        }
        if (message.reason() == MediaCloseReason.ICE_FAILED) {
            reporter.iceFailed();
        }
        media.ended();
        return run(protocol.onEnded(switch (message.reason()) {
            case ICE_FAILED, DTLS_FAILED, DTLS_CLOSED -> CloseReason.ICE_CONNECTION_STATE_FAILED;
            case SETUP_TIMEOUT -> CloseReason.SIGNALING_TIMEOUT;
            case CLOSED, NODE_CLOSED -> CloseReason.SERVER_SHUTDOWN;
        }, now()));
    }

    private Behavior<ConnectionCommand> onPeersChanged(ConnectionCommand.PeersChanged message) {
        effects.peersChanged(message.wanted());
        return run(protocol.onPeersChanged(message.wanted(), now()));
    }

    private Behavior<ConnectionCommand> onStreamChange(StreamChange change) {
        if (moves.isHandedOver() && change instanceof StreamChange.Wished wished) {
            wished.reply().complete(EncodingWish.Outcome.NO_RECEIVER); // it would stay behind
            return this;
        }
        if (moves.isHandedOver() && change instanceof StreamChange.Chosen chosen) {
            chosen.reply().complete(ChoiceCall.Outcome.NO_RECEIVER);
            return this;
        }
        if (change instanceof StreamChange.Wished || change instanceof StreamChange.Chosen
                || change instanceof StreamChange.Blocked || change instanceof StreamChange.Restricted) {
            moves.standby().ifPresent(StandbyKeeper::changed);
        }
        return run(effects.change(change));
    }

    private Behavior<ConnectionCommand> onNotified(ConnectionCommand.Notified message) {
        return run(message.events().stream().filter(json -> moves.isNew(Label.NOTIFY, json))
                .flatMap(json -> protocol.onNotify(json, now()).stream()).toList());
    }

    private Behavior<ConnectionCommand> onPushed(ConnectionCommand.Pushed message) {
        return moves.isNew(Label.PUSH, message.json()) ? run(protocol.onPush(message.json(), now())) : this;
    }

    private Behavior<ConnectionCommand> onMove(ConnectionCommand.Move message) {
        moves.begin(message);
        return run(List.of());
    }

    private Behavior<ConnectionCommand> onStandby(Consumer<StandbyKeeper> event) {
        moves.standby().ifPresent(event);
        return run(List.of());
    }

    private Behavior<ConnectionCommand> onContinued(DepartureProgress.Continued message) {
        return run(message.next().get());
    }

    private Behavior<ConnectionCommand> onDescribed(MemberMove.Described message) {
        return run(moves.onDescribed(message));
    }

    private Behavior<ConnectionCommand> onReleased(MemberMove.Released message) {
        return run(moves.onReleased());
    }

    private Behavior<ConnectionCommand> onMoveStep(ConnectionCommand.MoveStep message) {
        return run(moves.onStep(message));
    }

    private Behavior<ConnectionCommand> onAskStats(ConnectionCommand.AskStats message) {
        if (!protocol.askForStats(now())) {
            message.reply().complete(Optional.empty());
            return this;
        }
        effects.awaitStats(message.reply());
        return run(protocol.onDeadline(now()));
    }

    private Behavior<ConnectionCommand> onDisconnect(ConnectionCommand.Disconnect message) {
        effects.disconnected(message.reason());
        return run(protocol.onEnded(CloseReason.DISCONNECTED_API, now()));
    }

    private Behavior<ConnectionCommand> onRemoved(ConnectionCommand.Removed message) {
        effects.disconnected(message.apiReason());
        return run(protocol.onEnded(CloseReason.DISCONNECTED_API, message.closeReason(), now()));
    }

    private Behavior<ConnectionCommand> onEnded(ConnectionCommand.Ended message) {
        return run(protocol.onEnded(message.reason(), now()));
    }

    private Behavior<ConnectionCommand> onShutDown(ConnectionCommand.ShutDown message) {
        moves.standby().ifPresent(StandbyKeeper::endIfDoubted);
        return run(protocol.onEnded(CloseReason.SERVER_SHUTDOWN, now()));
    }

    private Behavior<ConnectionCommand> onDeadlineReached(DeadlineReached message) {
        timerNanos = Long.MAX_VALUE;
        return run(protocol.onDeadline(now()));
    }

    private Behavior<ConnectionCommand> onMediaRetry(MediaRetry message) {
        return run(List.of());
    }

    /** The system ends, or a handler threw: nothing of this connection may stay behind. */
    private Behavior<ConnectionCommand> onPostStop(PostStop signal) {
        moves.stop();
        effects.end(Effect.Close.of(CloseReason.SERVER_SHUTDOWN));
        return this;
    }

    private Behavior<ConnectionCommand> run(List<Effect> next) {
        moves.execute(next);
        boolean ended = effects.hasEnded();
        if (ended) {
            timers.cancelAll();
        }
        boolean flushed = media.flush(now());
        if (!flushed && !ended && !moves.isUnderWay() && media.blockedTooLong(now())) {
            return run(protocol.onEnded(CloseReason.CHANNEL_UNAVAILABLE, now()));
        }
        if (!flushed) {
            timers.startSingleTimer(MediaRetry.class, new MediaRetry(), MediaNode.RETRY);
        }
        if (!ended) {
            armTimer();
            return this;
        }
        return flushed && !moves.isUnderWay() ? Behaviors.stopped() : this;
    }

    /** A deadline that moved away is left to fire: the protocol then says when to come back. */
    private void armTimer() {
        long deadline = protocol.nextDeadlineNanos();
        if (deadline >= timerNanos) {
            return;
        }
        timerNanos = deadline;
        timers.startSingleTimer(DeadlineReached.class, new DeadlineReached(),
                Duration.ofNanos(Math.max(0, deadline - now())));
    }

    private long now() {
        return node.clocks().nanos();
    }
}
