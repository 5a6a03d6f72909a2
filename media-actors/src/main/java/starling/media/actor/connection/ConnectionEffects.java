package starling.media.actor.connection;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.NodeKey;
import starling.core.id.SessionId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.media.Choice;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.member.RemoteTrack;
import starling.core.rights.Identity;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.core.signaling.Placement;
import starling.core.signaling.RpcError;
import starling.core.signaling.RpcResult;
import starling.core.terms.AuthVerdict;
import starling.core.terms.ClientPreferences;
import starling.core.terms.RpcMethod;
import starling.media.actor.command.BranchCommand;
import starling.media.actor.command.ConnectionCommand;
import starling.media.actor.command.ConnectionState;
import starling.media.actor.command.MemberMove;
import starling.media.actor.command.NodeCommand;
import starling.media.actor.command.StreamChange;
import starling.media.engine.ExpectedMedia;
import starling.media.move.Handover;
import starling.media.move.Preparation;
import starling.media.port.ConnectionEnd;
import starling.media.port.FairPlaces;
import starling.media.port.MovedConnection;
import starling.media.port.NodeContext;
import starling.media.port.RtcReport;
import starling.media.port.SignalingSocket;

/**
 * Does what a client's {@link ClientProtocol} wants done, and holds what the connection has got by that: its place in the node's
 * limit, its channel, its media. All of it is given back in one way, {@link #end}. Part of {@link ConnectionActor}, whose context it
 * uses.
 */
public final class ConnectionEffects {
    private static final int MAX_AWAITING = 16;
    /** The C++ SDK ends with its last data channel, and ignores a Close frame that comes later. This leaves time for one TCP retransmission. */
    private static final Duration CLOSE_FRAME_LEAD = Duration.ofMillis(500);

    private final ActorContext<ConnectionCommand> context;
    private final NodeContext node;
    private final Turnstile turnstile;
    private final ActorRef<NodeCommand> nodeActor;
    private final ConnectionId id;
    private final ClientProtocol protocol;
    private final SignalingSocket socket;
    private final ConnectionMedia media;
    private final ConnectionStreams streams;
    private final SignalingReporter reporter;
    private final Queue<Effect> waiting = new ArrayDeque<>(1);
    private final List<CompletableFuture<Optional<String>>> statsAwaited = new ArrayList<>();

    private Optional<Member> member = Optional.empty();
    private Identity identity = Identity.UNINVITED;
    private Optional<SessionId> channelSession = Optional.empty();
    private Optional<ConnectionCommand.Joined> joined = Optional.empty();
    /** The question where this client belongs. */
    private CompletableFuture<Placement> placing = CompletableFuture.completedFuture(null);
    /** Of the first placement, plus the time in a waiting room. The set-up time counts from it. */
    private long placedNanos;
    private OptionalLong heldNanos = OptionalLong.empty();
    private long connectedNanos;
    /** In the node's limit. */
    private Optional<FairPlaces.Place> place = Optional.empty();
    private ConnectionState state = ConnectionState.JOINING;
    private JsonText apiReason = JsonText.NONE;

    ConnectionEffects(ActorContext<ConnectionCommand> context, NodeContext node, Turnstile turnstile,
            ActorRef<NodeCommand> nodeActor, ConnectionId id, ClientProtocol protocol, SignalingSocket socket,
            ConnectionMedia media, SignalingReporter reporter) {
        this.context = context;
        this.node = node;
        this.turnstile = turnstile;
        this.nodeActor = nodeActor;
        this.id = id;
        this.protocol = protocol;
        this.socket = socket;
        this.media = media;
        this.streams = new ConnectionStreams(media, protocol::sparing);
        this.reporter = reporter;
    }

    public ConnectionState state() {
        return state;
    }

    /** A connection that has ended can only go on to {@code CLOSING}. */
    public void enter(ConnectionState next) {
        state = state.hasEnded() ? ConnectionState.CLOSING : next;
    }

    private List<Effect> onPlaced(Placement placement) {
        if (placement instanceof Placement.Here here) {
            channelSession = here.session();
        }
        return protocol.onPlaced(placement, now());
    }

    private List<Effect> onAuthorized(AuthVerdict verdict) {
        if (verdict instanceof AuthVerdict.Allowed allowed) {
            if (!place.orElseThrow().admit()) {
                return List.of(); // the place is gone, and another message says so
            }
            identity = allowed.identity();
            socket.authorize();
            reporter.admitted();
        }
        return protocol.onAuthorized(verdict, now());
    }

    List<Effect> onMediaConnected(TransportKind transport) {
        return place.orElseThrow().keep() ? protocol.onMediaConnected(transport, now()) : List.of();
    }

    List<Effect> onHeld(String json) {
        heldNanos = OptionalLong.of(heldNanos.orElse(now()));
        return protocol.onHeld(json, now());
    }

    List<Effect> onJoined(ConnectionCommand.Joined answer) {
        if (!state.hasEnded()) {
            joined = Optional.of(answer);
            tellChoice(Choice.ALL);
            reportPreferences(ClientPreferences.NONE);
        }
        return state == ConnectionState.JOINING ? openMedia(answer.session()) : List.of();
    }

    private List<Effect> openMedia(SessionId session) {
        enter(ConnectionState.CONNECTING);
        heldNanos.ifPresent(since -> placedNanos += now() - since);
        LocalTransport transport;
        try {
            transport = media.open(channel());
        } catch (IllegalStateException e) { // the loop does not keep up with its commands
            return protocol.onEnded(CloseReason.CHANNEL_UNAVAILABLE, now());
        }
        return protocol.onOpened(transport, session, now());
    }

    /** @param reason what the API call that ends the connection gave as {@code reason} */
    List<Effect> onDisconnect(JsonText reason, String closeReason) {
        List<Effect> close = protocol.onEnded(CloseReason.DISCONNECTED_API, closeReason, now());
        if (!close.isEmpty()) { // otherwise an earlier end is waiting for its standby
            apiReason = reason;
        }
        return close;
    }

    public JsonText apiReason() {
        return apiReason;
    }

    /** The connection has come from another node, and is in its channel already. */
    void arrive(Handover handover, ArrivalPlace here) {
        MovedConnection moved = new MovedConnection(handover.member().named(node.settings().signaling().names()),
                handover.belonging(), handover.to(),
                here.path());
        member = Optional.of(moved.member());
        joined = Optional
                .of(new ConnectionCommand.Joined(context.getSystem().ignoreRef(), moved.belonging().session()));
        place = Optional.of(here.inLimit());
        enter(ConnectionState.LIVE);
        connectedNanos = now() - TimeUnit.MILLISECONDS.toNanos(moved.belonging().ageMillis());
        reporter.in(moved.member().channelId());
        reporter.admitted();
        media.resume(handover);
        streams.resume(handover);
        nodeActor.tell(new MemberMove.Arrive(moved, context.getSelf(), media));
        node.events().connectionMovedHere(moved);
    }

    /** @param told what the branch knows */
    private void tellChoice(Choice told) {
        if (!streams.subscription().equals(told)) {
            joined.ifPresent(in -> in.channel().tell(new BranchCommand.Chosen(id(), streams.subscription())));
        }
    }

    public ConnectionId id() {
        return id;
    }

    public ChannelId channel() {
        return member.orElseThrow().channelId();
    }

    /** Those that may serve the connection; empty if all. */
    public List<String> regions() {
        return member.map(known -> known.capabilities().regions()).orElse(List.of());
    }

    public Preparation preparation(ExpectedMedia expected) {
        return new Preparation(member.orElseThrow().channelId(), joined.orElseThrow().session(), socket.client(),
                expected);
    }

    public void tellNode(NodeCommand command) {
        nodeActor.tell(command);
    }

    public void tellChannel(BranchCommand command) {
        joined.orElseThrow().channel().tell(command);
    }

    Handover.Wishes wishes() {
        return streams.wishes();
    }

    /** The other way out: the connection goes on on another node, and nobody is told of an end. */
    public void depart(MovedConnection moved) {
        enter(ConnectionState.HANDED_OVER);
        media.leave(NodeKey.of(moved.to()));
        nodeActor.tell(new MemberMove.Depart(moved));
        node.events().connectionMovedAway(moved);
        place.ifPresent(FairPlaces.Place::release);
        socket.close(CloseReason.TYPE_DISCONNECT.code(), "MOVED"); // some SDKs keep one that they do not need
    }

    List<Effect> onPeersChanged(List<RemoteTrack> wanted) {
        streams.peersChanged(wanted);
        return protocol.onPeersChanged(wanted, now());
    }

    /** The client may have to be told of it. */
    List<Effect> change(StreamChange change) {
        Choice before = streams.subscription();
        Optional<String> event = streams.apply(change, node.clocks().instant());
        tellChoice(before);
        if (change instanceof StreamChange.Focused focused) {
            return protocol.onFocusChanged(focused.speakers(), now());
        }
        if (change instanceof StreamChange.SenderActivity activity) {
            return protocol.onSenderActivity(activity.sender(), activity.active());
        }
        return event.map(json -> protocol.onNotify(json, now())).orElse(List.of());
    }

    public void execute(List<Effect> next) {
        waiting.addAll(next);
        while (!waiting.isEmpty() && !state.hasEnded()) {
            execute(waiting.remove());
        }
    }

    private void execute(Effect effect) {
        if (effect instanceof Effect.Send send) {
            send(send);
        } else if (effect instanceof Effect.Find find) {
            find(find);
        } else if (effect instanceof Effect.Place place) {
            await(node.cluster().place(place.channel(), place.redirected(), place.gathered(), place.regions()));
        } else if (effect instanceof Effect.Authorize authorize) {
            authorize(authorize);
        } else if (effect instanceof Effect.Open open) {
            open(open);
        } else if (effect instanceof Effect.Connect connect) {
            media.connect(connect);
        } else if (effect instanceof Effect.AttachAgent attach) {
            media.attach(socket.agent().orElseThrow(), attach.messaging());
        } else if (effect instanceof Effect.Restart restart) {
            media.restart(restart);
        } else if (effect instanceof Effect.OfferRestart offer) {
            media.offerRestart(offer.own());
        } else if (effect instanceof Effect.RequireTurn) {
            media.requireTurn();
            media.flush(now()); // before the offer gives the client the password
        } else if (effect instanceof Effect.Lose lose) {
            media.lose(lose.loss());
        } else if (effect instanceof Effect.Negotiate negotiate) {
            streams.negotiated(negotiate.media());
            media.negotiate(negotiate.media());
        } else if (effect instanceof Effect.Probe probe) {
            media.probe(probe.tracks());
        } else if (effect instanceof Effect.TellRefused track) {
            String event = Notify.trackRefused(track.sender(), track.codec(), node.clocks().instant());
            waiting.addAll(protocol.onNotify(event, now()));
        } else if (effect instanceof Effect.TellSilence silence) {
            reporter.nothingComes(silence.ports());
        } else if (effect instanceof Effect.Connected up) {
            connected(up);
        } else if (effect instanceof Effect.Close close) {
            end(close);
        } else if (effect instanceof Effect.Call call) {
            call(call);
        } else if (effect instanceof Effect.Stats stats) {
            report(stats);
        }
    }

    private void send(Effect.Send send) {
        if (send.label() == Label.WEBSOCKET) {
            sendByWebSocket(send.json());
            return;
        }
        byte[] message = DataChannelText.write(send.json());
        boolean fits = message.length <= media.maxMessageBytes();
        if (!fits && send.orByWebSocket()) {
            sendByWebSocket(send.json());
            return;
        }
        if (fits) {
            reporter.said(send.label(), send.json(), now());
        } else {
            reporter.tooLarge(send.label(), message.length, media.maxMessageBytes());
        }
        if (!fits || !media.send(send.label(), message)) {
            waiting.addAll(protocol.onDataChannelsClosed(false, now()));
        }
    }

    private void sendByWebSocket(String json) {
        reporter.said(Label.WEBSOCKET, json, now());
        if (!socket.send(json)) {
            waiting.addAll(protocol.onSignalingClosed(now()));
        }
    }

    private void call(Effect.Call call) {
        pipe(call.method().isOpen()
                ? CompletableFuture.completedStage(prefer(call))
                : node.rpc().call(member.orElseThrow(), call.method(), call.params()),
                new RpcResult.Failed(RpcError.INTERNAL_ERROR, "the call has failed"),
                result -> protocol.onCalled(call, result, now()));
    }

    private RpcResult prefer(Effect.Call call) {
        if (state.isFrozen()) {
            return new RpcResult.Failed(RpcError.REFUSED, "the connection is migrating to another node; call again");
        }
        if (call.method() == RpcMethod.SET_ATTRIBUTES && !node.cluster().carriesAttributes()) {
            return new RpcResult.Failed(RpcError.METHOD_NOT_FOUND,
                    "attributes need this version on all nodes of the cluster; finish the upgrade");
        }
        Fields params = new Fields(call.params());
        ClientPreferences before = streams.preferences();
        ClientPreferences next = before.after(call.method(), params, member.orElseThrow());
        if (params.problem().isPresent()) {
            return new RpcResult.Failed(RpcError.INVALID_PARAMS, params.problem().get());
        }
        if (!next.equals(before)) {
            Choice subscription = streams.subscription();
            streams.prefer(next);
            tellChoice(subscription);
            reportPreferences(before);
            context.getSelf().tell(new ConnectionCommand.CheckpointDue());
        }
        return new RpcResult.Done(Json.object());
    }

    private void reportPreferences(ClientPreferences reported) {
        if (!streams.preferences().equals(reported)) {
            tellChannel(new BranchCommand.Preferred(id, streams.preferences()));
        }
    }

    private <T> void pipe(CompletionStage<T> awaited, T ifFailed, Function<T, List<Effect>> next) {
        context.pipeToSelf(awaited,
                (value, failure) -> (ConnectionEvent) (unused, now) -> next.apply(failure == null ? value : ifFailed));
    }

    private void find(Effect.Find find) {
        reporter.in(find.channel());
        if (node.limit().expired()) {
            waiting.addAll(protocol.onEnded(CloseReason.LICENSE_EXPIRED, now()));
            return;
        }
        placedNanos = now();
        await(turnstile.enter(socket, () -> node.cluster().find(find.channel(), find.redirected())));
    }

    private void await(CompletionStage<Placement> placed) {
        placing = placed.toCompletableFuture();
        pipe(placed, new Placement.Refused(CloseReason.CHANNEL_UNAVAILABLE), this::onPlaced);
    }

    /** Who waits for an answer holds a place, which is his for good once his media is up. */
    private void authorize(Effect.Authorize authorize) {
        ActorRef<ConnectionCommand> self = context.getSelf();
        place = node.limit().take(socket.client(),
                () -> self.tell(new ConnectionCommand.Ended(CloseReason.CONNECTION_LIMIT)));
        if (place.isEmpty()) {
            waiting.addAll(protocol.onEnded(CloseReason.CONNECTION_LIMIT, now()));
            return;
        }
        socket.forwardedFor().ifPresent(way -> authorize.question().fields().put("x_forwarded_for", way));
        pipe(node.approval().auth().authorize(authorize.question(), socket.client()), new AuthVerdict.Failed(),
                this::onAuthorized);
    }

    private void open(Effect.Open open) {
        if (!node.cluster().serves()) {
            waiting.addAll(protocol.onNotServing(now()));
            return;
        }
        member = Optional.of(open.member());
        streams.begin(open.member());
        long startNanos = placedNanos - turnstile.queuedNanos(socket);
        nodeActor.tell(new NodeCommand.JoinChannel(open.member(), channelSession, context.getSelf(), media,
                identity.with(protocol.waitTerms(socket.client().getHostAddress(), startNanos))));
    }

    /** Has the client's next statistics told there, too; who asks too many times at once hears nothing. */
    List<Effect> onAskStats(CompletableFuture<Optional<String>> reply) {
        if (!protocol.askForStats(now())) {
            reply.complete(Optional.empty());
            return List.of();
        }
        statsAwaited.removeIf(CompletableFuture::isDone);
        if (statsAwaited.size() < MAX_AWAITING) {
            statsAwaited.add(reply);
        }
        return protocol.onDeadline(now());
    }

    private void report(Effect.Stats stats) {
        statsAwaited.forEach(reply -> reply.complete(Optional.of(stats.reports().toString())));
        statsAwaited.clear();
        if (!stats.due()) {
            return;
        }
        RtcReport report = RtcReport.of(member.orElseThrow(), joined.orElseThrow().session(), socket.client(),
                node.clocks().instant(), stats.reports());
        if (!report.isEmpty()) {
            node.events().rtcReported(report);
        }
    }

    private void connected(Effect.Connected up) {
        tellChannel(new BranchCommand.Connected(up.member().connectionId(), up.transport()));
        enter(ConnectionState.LIVE);
        connectedNanos = now();
        node.limit().joins().onFinished();
        node.events().connectionCreated(member.orElseThrow(), joined.orElseThrow().session(), up.transport(),
                connectedNanos - placedNanos);
    }

    /** The one way out, taken once: from the channel, the media node, the node's count, the WebSocket. */
    public void end(Effect.Close how) {
        if (state.hasEnded()) {
            return;
        }
        ConnectionState last = state;
        enter(ConnectionState.CLOSING);
        waiting.clear();
        boolean byClient = how.cause() == CloseReason.TYPE_DISCONNECT || how.cause() == CloseReason.DATA_CHANNEL_CLOSED;
        if (!byClient && member.filter(each -> !each.capabilities().ignoreDisconnectWebSocket()).isPresent()) {
            media.delayChannelClose(CLOSE_FRAME_LEAD);
        }
        media.close();
        media.flush(now());
        member.ifPresent(gone -> leave(gone, how, last));
        place.ifPresent(FairPlaces.Place::release);
        placing.cancel(false);
        node.events().connectionEnded(how.cause());
        node.events().connectionClosed(id, member, how.cause(), how.reason());
        reporter.closed(how.code(), how.reason()); // first, as with all that is said: whoever hears it may go on at once
        socket.close(how.code(), how.reason());
    }

    private void leave(Member gone, Effect.Close how, ConnectionState last) {
        nodeActor.tell(new NodeCommand.LeaveChannel(gone.channelId(), gone.connectionId(),
                new ConnectionEnd(how.cause(), how.reason(), apiReason, protocol.disconnectReason())));
        if (last == ConnectionState.CONNECTING) {
            node.events().connectionFailed(gone);
        } else if (last != ConnectionState.JOINING) {
            node.events().connectionDestroyed(gone, joined.orElseThrow().session(), now() - connectedNanos);
        }
    }

    private long now() {
        return node.clocks().nanos();
    }
}
