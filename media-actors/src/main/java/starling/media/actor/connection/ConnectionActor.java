package starling.media.actor.connection;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.member.CloseReason;
import starling.core.member.Notify;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.core.stream.ReceiveLimit;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ConnectionState;
import starling.media.actor.command.StreamChange;
import starling.media.actor.connection.path.IceClock;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaNode;
import starling.media.move.Handover;
import starling.media.move.Late;
import starling.media.port.NodeContext;
import starling.media.port.SignalingSocket;

/**
 * One client, from its WebSocket's opening to the end of both its signaling and its media. Decides nothing itself: what
 * comes in from client, cluster, channel and media goes to the client's {@link ClientProtocol}, what that wants done
 * through the {@link ConnectionPart}s to {@link ConnectionEffects}.
 */
public final class ConnectionActor extends Receive<ConnectionCommand> {

    private record DeadlineReached() implements ConnectionCommand.UntilClosing {}

    private record MediaRetry() implements ConnectionCommand.Always {}

    /** A re-answer in the largest room every second, and its statistics. */
    private static final int TEXT_KBPS = 16_000;
    private static final int TEXTS_PER_SECOND = 50;

    private static final Handlers<ConnectionActor, List<Effect>> HANDLERS = handlers();

    private final Connection connection;
    private final List<ConnectionPart> parts;
    private final SignalingSocket socket;
    private final ConnectionInput input;
    private final TimerScheduler<ConnectionCommand> timers;
    private final ClientProtocol protocol;
    private final SignalingReporter reporter;
    /** What comes by data channel grows a thousandfold when it is inflated, and costs as much as it has grown. */
    private final ReceiveLimit texts;
    private long timerNanos = Long.MAX_VALUE;

    private ConnectionActor(ActorContext<ConnectionCommand> context, TimerScheduler<ConnectionCommand> timers,
            ConnectionHost host, ConnectionId id, ClientProtocol protocol, SignalingSocket socket,
            ConnectionInput input, ConnectionMedia media) {
        NodeContext node = host.node();
        this.timers = timers;
        this.socket = socket;
        this.input = input;
        this.protocol = protocol;
        this.reporter = new SignalingReporter(id, socket.client(), node.events()::signaled, node.clocks().nanos());
        this.connection = new Connection(context, node, protocol, new ConnectionEffects(context, node,
                host.turnstile(), host.nodeActor(), id, protocol, socket, media, reporter), media);
        this.parts = host.parts().apply(connection);
        this.texts = new ReceiveLimit(TEXT_KBPS, TEXTS_PER_SECOND, now());
        input.bind(context.getSelf());
        armTimer();
    }

    /** @param protocol in which the client is spoken with; the actor's own from now on */
    public static Behavior<ConnectionCommand> create(ConnectionHost host, ConnectionId id, ClientProtocol protocol,
            SignalingSocket socket, ConnectionInput input) {
        NodeContext node = host.node();
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new ConnectionActor(context, timers, host, id, protocol, socket, input,
                        new ConnectionMedia(node.media(), id, context.getSelf(), input, node.clocks()))));
    }

    /** For a connection that comes from another node, by the actor that has waited for it. */
    public static Behavior<ConnectionCommand> resume(ConnectionHost host, ClientProtocol protocol, ArrivalPlace here,
            Handover handover, Late late) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            ConnectionActor actor = new ConnectionActor(context, timers, host, handover.member().connectionId(),
                    protocol, new NoSocket(here.client()), here.input(), here.media());
            actor.effects().arrive(handover, here);
            return actor
                    .run(actor.parts.stream().flatMap(part -> part.onArrived(here, handover, late).stream()).toList());
        }));
    }

    private static Handlers<ConnectionActor, List<Effect>> handlers() {
        return new Handlers<ConnectionActor, List<Effect>>()
                .on(ConnectionEvent.class, (actor, event) -> event.handle(actor.protocol, actor.now()))
                .on(ConnectionInput.TextReceived.class, ConnectionActor::onTextReceived)
                .on(ConnectionInput.MessageReceived.class, ConnectionActor::onMessageReceived)
                .on(ConnectionInput.ProtocolViolated.class, (actor, any) -> actor.protocol.onProtocolError(actor.now()))
                .on(ConnectionMedia.Reached.class, (actor, any) -> actor.protocol.onMediaReached(actor.now()))
                .on(ConnectionMedia.Connected.class, (actor, up) -> actor.effects().onMediaConnected(up.transport()))
                .on(ConnectionMedia.Ended.class, ConnectionActor::onMediaEnded)
                .on(ConnectionMedia.IceStateChanged.class, ConnectionActor::onIceStateChanged)
                .on(ConnectionMedia.MessagesUnread.class, ConnectionActor::onMessagesUnread)
                .on(ConnectionCommand.Joined.class, (actor, joined) -> actor.effects().onJoined(joined))
                .on(ConnectionCommand.Held.class, (actor, held) -> actor.effects().onHeld(held.json()))
                .on(ConnectionCommand.PeersChanged.class, (actor, to) -> actor.effects().onPeersChanged(to.wanted()))
                .on(StreamChange.class, (actor, change) -> actor.effects().change(change))
                .on(ConnectionCommand.Notified.class, ConnectionActor::onNotified)
                .on(ConnectionCommand.Pushed.class, ConnectionActor::onPushed)
                .on(ConnectionCommand.AskStats.class, (actor, ask) -> actor.effects().onAskStats(ask.reply()))
                .on(ConnectionCommand.Disconnect.class,
                        (actor, by) -> actor.effects().onDisconnect(by.reason(), CloseReason.DISCONNECTED_API.text()))
                .on(ConnectionCommand.Removed.class,
                        (actor, by) -> actor.effects().onDisconnect(by.apiReason(), by.closeReason()))
                .on(ConnectionCommand.Ended.class, (actor, ended) -> actor.end(ended.reason()))
                .on(ConnectionCommand.Refused.class,
                        (actor, by) -> actor.protocol.onEnded(by.cause(), by.reason(), actor.now()))
                .on(ConnectionCommand.ShutDown.class, (actor, any) -> actor.end(CloseReason.SERVER_SHUTDOWN))
                .on(DeadlineReached.class, ConnectionActor::onDeadlineReached)
                .on(MediaRetry.class, (actor, any) -> List.of());
    }

    @Override
    public Behavior<ConnectionCommand> receiveMessage(ConnectionCommand message) {
        if (!message.isHandledIn(effects().state())) {
            message.refuse();
            return this;
        }
        List<Effect> wanted = new ArrayList<>(0);
        parts.forEach(part -> wanted.addAll(part.onMessage(message)));
        wanted.addAll(HANDLERS.handle(this, message, List.of()));
        return run(wanted);
    }

    /** Also if the system ends, or a handler threw: nothing of this connection may stay behind. */
    @Override
    public Behavior<ConnectionCommand> receiveSignal(Signal signal) {
        if (signal instanceof PostStop) {
            parts.forEach(ConnectionPart::stop);
            effects().end(Effect.Close.of(CloseReason.SERVER_SHUTDOWN));
        }
        return this;
    }

    private List<Effect> onTextReceived(ConnectionInput.TextReceived message) {
        input.handled();
        socket.handled(message.frame());
        if (!effects().state().hasEnded()) {
            reporter.said(Label.WEBSOCKET, message.frame(), now());
        }
        return protocol.onText(message.frame(), now());
    }

    private List<Effect> onMessageReceived(ConnectionInput.MessageReceived message) {
        input.handled(message.message());
        Optional<String> text = texts.admits(now()) ? DataChannelText.read(message.message()) : Optional.empty();
        text.ifPresent(read -> texts.onPacket(read.length(), now()));
        if (text.isEmpty()) {
            return protocol.onProtocolError(now());
        }
        if (!effects().state().hasEnded()) {
            reporter.said(message.label(), text.get(), now());
        }
        return protocol.onDataChannelText(message.label(), text.get(), now());
    }

    private List<Effect> onIceStateChanged(ConnectionMedia.IceStateChanged message) {
        if (message.current().equals(IceClock.DISCONNECTED)) {
            reporter.iceDisconnected();
        }
        return protocol.onIceStateNotify(Notify.iceConnectionState(message.previous(), message.current(),
                connection.node().clocks().instant()), now());
    }

    private List<Effect> onMessagesUnread(ConnectionMedia.MessagesUnread message) {
        if (!effects().state().hasEnded()) {
            reporter.unread(message.label());
        }
        return protocol.onMessagesUnread(message.label(), now());
    }

    private List<Effect> onMediaEnded(ConnectionMedia.Ended message) {
        if (effects().state() == ConnectionState.HANDED_OVER) {
            return List.of(); // as it has left
        }
        if (message.reason() == MediaCloseReason.ICE_FAILED) {
            reporter.iceFailed();
        }
        connection.media().ended();
        return end(switch (message.reason()) {
            case ICE_FAILED, DTLS_FAILED, DTLS_CLOSED -> CloseReason.ICE_CONNECTION_STATE_FAILED;
            case SETUP_TIMEOUT -> CloseReason.SIGNALING_TIMEOUT;
            case CLOSED, NODE_CLOSED -> CloseReason.SERVER_SHUTDOWN;
        });
    }

    private List<Effect> onNotified(ConnectionCommand.Notified message) {
        List<Effect> wanted = new ArrayList<>(message.events().size());
        for (String json : message.events()) {
            if (isNew(Label.NOTIFY, json)) {
                wanted.addAll(protocol.onNotify(json, now()));
            }
        }
        return wanted;
    }

    private List<Effect> onPushed(ConnectionCommand.Pushed message) {
        return isNew(Label.PUSH, message.json()) ? protocol.onPush(message.json(), now()) : List.of();
    }

    private boolean isNew(Label label, String json) {
        for (ConnectionPart part : parts) {
            if (!part.isNew(label, json)) {
                return false;
            }
        }
        return true;
    }

    private List<Effect> onDeadlineReached(DeadlineReached message) {
        timerNanos = Long.MAX_VALUE;
        return protocol.onDeadline(now());
    }

    private List<Effect> end(CloseReason reason) {
        return protocol.onEnded(reason, now());
    }

    private Behavior<ConnectionCommand> run(List<Effect> wanted) {
        List<Effect> next = wanted;
        for (ConnectionPart part : parts) {
            next = part.filter(next);
        }
        effects().execute(next);
        if (effects().state().hasEnded()) {
            timers.cancelAll();
        } else {
            armTimer();
        }
        boolean flushed = connection.media().flush(now());
        if (!flushed) {
            timers.startSingleTimer(MediaRetry.class, new MediaRetry(), MediaNode.RETRY);
        }
        return switch (effects().state()) {
            case JOINING, CONNECTING, LIVE -> connection.media().blockedTooLong(now()) ? giveUp() : this;
            case DEPARTING, HANDING_OVER, HANDED_OVER -> this; // a migration has its own deadlines
            case CLOSING -> flushed ? Behaviors.stopped() : this;
        };
    }

    private Behavior<ConnectionCommand> giveUp() {
        List<Effect> close = end(CloseReason.CHANNEL_UNAVAILABLE);
        return close.isEmpty() ? this : run(close); // empty: a part holds an earlier end back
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

    private ConnectionEffects effects() {
        return connection.effects();
    }

    private long now() {
        return connection.now();
    }
}
