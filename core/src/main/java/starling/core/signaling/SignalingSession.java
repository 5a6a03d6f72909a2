package starling.core.signaling;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.media.LocalTransport;
import starling.core.media.Sparing;
import starling.core.member.Capabilities;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.sdp.Answer;
import starling.core.sdp.Negotiation;
import starling.core.sdp.RefusedTrack;
import starling.core.terms.ConnectReader;
import starling.core.terms.Overrides;
import starling.core.terms.ServiceOverrides;
import starling.core.terms.SignalingSettings;
import starling.core.terms.Terms;

/** Signaling by WebSocket and data channels ({@code docs/signaling.md}). */
public final class SignalingSession extends ClientProtocol implements Movable {
    /** The largest text frame a client may send, bytes of UTF-8: statistics of a hundred remote tracks fit. */
    public static final int MAX_FRAME_BYTES = 1 << 20;
    /** Nearly all that an idle client sends. A parser for it would be the largest part of that connection's garbage. */
    private static final String PONG = "{\"type\":\"pong\"}";

    private final KeepAlive keepAlive;
    private SignalingWay way = new SignalingWay(Capabilities.NONE, false, Optional.empty());
    private RpcCalls calls;
    private Renegotiation renegotiation;
    private List<RemoteTrack> peers = List.of();
    private ServiceOverrides service = Overrides.NONE.service();
    /** As far as it does not change during the call. */
    private Mobility mobility = Mobility.NOT_YET;
    /** Applied to every message that can carry JSON from other clients or from the application. */
    private UnaryOperator<String> sdkJson = UnaryOperator.identity();

    public SignalingSession(SignalingSettings settings, ConnectionId id, RandomGenerator random, long nowNanos) {
        super(settings, id, random, nowNanos);
        this.keepAlive = new KeepAlive(settings.keepAlive());
    }

    /**
     * Goes on with a client that has come from another node, without its WebSocket.
     *
     * @param transport by which it has found this one
     * @param generation of the latest standby that has taken it over
     */
    public static SignalingSession resume(SignalingSettings settings, Member member, SignalingState state,
            LocalTransport transport, int generation, RandomGenerator random, long nowNanos) {
        SignalingSession session = new SignalingSession(settings, member.connectionId(), random, nowNanos);
        session.resume(member, state.lifetimeNanos(), nowNanos);
        session.service = state.service();
        session.mobility = Mobility.READY;
        session.sdkJson = SdkJson.of(member.quirks());
        session.way = new SignalingWay(member.capabilities(), settings.closeMessage(), Optional.empty());
        session.way.open();
        session.calls = new RpcCalls(state.rpcMethods(), nowNanos);
        Negotiation negotiation = new Negotiation(transport, state.negotiation(), member.quirks());
        negotiation.resumeIn(generation);
        session.renegotiation = new Renegotiation(negotiation, member, settings.limits());
        session.peers = state.peers();
        session.renegotiation.resume(state.peers(), nowNanos);
        session.keepAlive.start(state.service().rtcStats().orElse(true), nowNanos);
        session.keepAlive.switchOver(false, nowNanos);
        session.keepAlive.closeWebSocket();
        return session;
    }

    @Override
    public Mobility mobility() {
        if (mobility != Mobility.READY) {
            return mobility;
        }
        if (!isAnswered() || !way.ignoresWebSocket() || !renegotiation.isCalm()) {
            return Mobility.NOT_YET;
        }
        return renegotiation.canRestartIce() ? Mobility.READY : Mobility.NO_ICE_RESTART;
    }

    @Override
    public Optional<Movable> movable() {
        return Optional.of(this);
    }

    @Override
    public boolean leadTo(LocalTransport there, long nowNanos) {
        if (mobility() != Mobility.READY) {
            return false;
        }
        editPlan(plan -> plan.withTarget(Optional.of(there)), nowNanos);
        return true;
    }

    @Override
    public List<Effect> stay(long nowNanos) {
        Optional<String> doubted = renegotiation.doubted();
        Optional<Effect> back = renegotiation.stay(nowNanos);
        return isClosed() ? List.of() : doubted.map(sdp -> take(sdp, nowNanos)).orElseGet(() -> back.stream().toList());
    }

    @Override
    public Renegotiation offers() {
        return renegotiation;
    }

    @Override
    public SignalingState state(long nowNanos) {
        return new SignalingState(renegotiation.state(), service, calls.allowed(), peers,
                arrival.lifetimeNanos(nowNanos));
    }

    @Override
    public List<Effect> onText(String frame, long nowNanos) {
        if (isClosed()) {
            return List.of();
        }
        keepAlive.heard(nowNanos);
        return onMessage(frame, nowNanos);
    }

    @Override
    public List<Effect> onDataChannelText(Label label, String text, long nowNanos) {
        if (!isAnswered()) {
            return List.of();
        }
        return switch (label) {
            case SIGNALING -> onMessage(text, nowNanos);
            case STATS -> Json.readMembers(text, "reports"::equals)
                    .map(message -> onStats(new Fields(message), "reports"))
                    .orElseGet(() -> close(CloseReason.INVALID_JSON));
            case RPC -> calls.read(text, nowNanos);
            case WEBSOCKET, NOTIFY, PUSH -> List.of(); // only the server speaks there
        };
    }

    private List<Effect> onMessage(String frame, long nowNanos) {
        if (frame.equals(PONG) && !arrival.isAwaited()) {
            return List.of();
        }
        Optional<ObjectNode> object = frame.length() > MAX_FRAME_BYTES
                ? Optional.empty()
                : Json.readMembers(frame, ConnectReader.PASSED_ON::contains);
        if (object.isEmpty()) {
            return close(CloseReason.INVALID_JSON);
        }
        Fields message = new Fields(object.get());
        Optional<String> type = message.text("type");
        if (type.isEmpty()) {
            return close(CloseReason.INVALID_JSON, "type");
        }
        if (type.get().equals("disconnect")) {
            return disconnect(message);
        }
        if (arrival.isAwaited()) {
            return type.get().equals("connect")
                    ? pass(arrival.connect(message, nowNanos))
                    : close(CloseReason.INVALID_CONNECT, "type");
        }
        return switch (type.get()) {
            case "connect" -> close(CloseReason.INVALID_CONNECT, "type");
            case "answer", "re-answer" -> onAnswer(message, nowNanos);
            case "pong" -> onStats(message, "stats");
            // A candidate is a hint at most: the client's checks show where it is. Unknown types are ignored.
            default -> List.of();
        };
    }

    @Override
    List<Effect> negotiate(LocalTransport transport, SessionId session, long nowNanos) {
        Terms terms = arrival.terms();
        Member member = arrival.member();
        service = terms.overrides().service();
        mobility = Mobility.of(terms, member, settings);
        sdkJson = SdkJson.of(member.quirks());
        way = new SignalingWay(member.capabilities(), settings.closeMessage(), terms.messaging(settings));
        calls = new RpcCalls(terms.overrides().dataChannels().rpcMethods(), nowNanos);
        Negotiation negotiation = new Negotiation(transport,
                terms.media(member, settings).startingAt(settings.defaults().videoStartBitRate()), member.quirks(),
                random);
        renegotiation = new Renegotiation(negotiation, member, settings.limits());
        String sdp = renegotiation.firstOffer(nowNanos);
        renegotiation.want(peers, nowNanos);
        keepAlive.start(service.rtcStats().orElse(true), nowNanos);
        Effect offer = new Effect.Send(Label.WEBSOCKET,
                sdkJson.apply(ServerMessages.offer(terms, member, session, transport, negotiation, sdp, settings)));
        boolean turnOnly = terms.overrides().reached().requiresTurn() && !transport.turnUrls().isEmpty();
        return turnOnly ? List.of(new Effect.RequireTurn(), offer) : List.of(offer);
    }

    @Override
    public List<Effect> onHeld(String json, long nowNanos) {
        if (isClosed() || !arrival.hold(nowNanos)) {
            return List.of();
        }
        keepAlive.hold(arrival.answersEarlyPings(), nowNanos);
        return List.of(new Effect.Send(Label.WEBSOCKET, json));
    }

    private List<Effect> onAnswer(Fields message, long nowNanos) {
        Optional<String> sdp = message.text("sdp");
        if (sdp.isEmpty()) {
            return close(CloseReason.INVALID_JSON, "sdp");
        }
        if (renegotiation == null || !renegotiation.takes(sdp.get(), nowNanos)) {
            return List.of();
        }
        return take(sdp.get(), nowNanos);
    }

    private List<Effect> take(String sdp, long nowNanos) {
        Optional<Renegotiation.Accepted> accepted = renegotiation.answer(sdp, nowNanos);
        if (accepted.isEmpty()) {
            return close(CloseReason.INVALID_JSON, "sdp");
        }
        Answer answer = accepted.get().answer();
        List<Effect> effects = isAnswered()
                ? new ArrayList<>()
                : answered(way.connect(answer.transport()), nowNanos);
        accepted.get().restart().ifPresent(effects::add);
        effects.add(new Effect.Negotiate(answer.media()));
        for (RefusedTrack track : answer.refused()) {
            effects.add(new Effect.TellRefused(track.sender().orElse(arrival.member().connectionId()), track.codec()));
        }
        return effects;
    }

    private List<Effect> onStats(Fields message, String key) {
        JsonText reports = message.json(key);
        if (!reports.isNothing() && !reports.isList()) {
            return close(CloseReason.INVALID_JSON, key);
        }
        // Some clients send statistics with every pong, asked or not.
        return reports.isNothing() || reports.isEmptyList() || !keepAlive.takesStats()
                ? List.of()
                : List.of(new Effect.Stats(reports, keepAlive.wereStatsDue()));
    }

    @Override
    public boolean askForStats(long nowNanos) {
        return isAnswered() && keepAlive.wantStats(nowNanos);
    }

    @Override
    public List<Effect> onDataChannelsOpened(long nowNanos) {
        if (!isAnswered() || !way.open()) {
            return List.of();
        }
        keepAlive.switchOver(!way.ignoresWebSocket(), nowNanos);
        renegotiation.onDataChannelsOpened(nowNanos);
        return List.of(new Effect.Send(Label.WEBSOCKET, ServerMessages.switched(way.ignoresWebSocket())));
    }

    /** A client that never got them all goes on by WebSocket. */
    @Override
    public List<Effect> onDataChannelsClosed(boolean byClient, long nowNanos) {
        CloseReason reason = byClient ? CloseReason.DATA_CHANNEL_CLOSED : CloseReason.DATA_CHANNEL_FAILED;
        return way.isSwitched() ? close(reason) : List.of();
    }

    @Override
    public List<Effect> onMessagesUnread(String label, long nowNanos) {
        return close(CloseReason.DATA_CHANNEL_UNREAD, label);
    }

    @Override
    public List<Effect> onCalled(Effect.Call call, RpcResult result, long nowNanos) {
        return isClosed()
                ? List.of()
                : calls.called(call, result).stream()
                        .map(effect -> effect instanceof Effect.Send send
                                ? new Effect.Send(send.label(), sdkJson.apply(send.json()))
                                : effect)
                        .toList();
    }

    @Override
    public List<Effect> onPeersChanged(List<RemoteTrack> tracks, long nowNanos) {
        peers = tracks;
        if (!isClosed() && renegotiation != null) {
            renegotiation.want(peers, nowNanos);
        }
        return List.of();
    }

    /** Browsers are known to go on after a pause. Other libraries may end an inactive section for good, as Pion does, or know no re-offer. */
    @Override
    public Sparing sparing() {
        return arrival.member().quirks().isWebPage() ? Sparing.PAUSE : Sparing.THROTTLE;
    }

    @Override
    public void editPlan(UnaryOperator<OfferPlan> edit, long nowNanos) {
        if (isAnswered()) {
            renegotiation.edit(edit, nowNanos);
        }
    }

    /** It stays behind a re-offer that is about to go out. */
    @Override
    public List<Effect> onNotify(String json, long nowNanos) {
        return service.notifies().orElse(settings.notifies()) ? tell(Label.NOTIFY, json) : List.of();
    }

    @Override
    public List<Effect> onIceStateNotify(String json, long nowNanos) {
        return service.notifiesIceState().orElse(false) ? onNotify(json, nowNanos) : List.of();
    }

    @Override
    public List<Effect> onPush(String json, long nowNanos) {
        return tell(Label.PUSH, json);
    }

    private List<Effect> tell(Label label, String message) {
        String json = sdkJson.apply(message);
        boolean early = renegotiation == null;
        return isClosed() || early || renegotiation.isDue() && way.hold(label, json)
                ? List.of()
                : List.of(way.send(label, json));
    }

    @Override
    public List<Effect> onSignalingClosed(long nowNanos) {
        if (way.ignoresWebSocket()) {
            keepAlive.closeWebSocket();
            return List.of();
        }
        return super.onSignalingClosed(nowNanos);
    }

    @Override
    public List<Effect> onDeadline(long nowNanos) {
        List<Effect> effects = new ArrayList<>(super.onDeadline(nowNanos));
        if (!isClosed() && renegotiation != null) {
            renegotiation.pollDeferred(nowNanos).ifPresent(sdp -> effects.addAll(take(sdp, nowNanos)));
        }
        if (isClosed()) {
            return effects;
        }
        if (keepAlive.isDead(nowNanos) || renegotiation != null && renegotiation.isLate(nowNanos)) {
            return close(CloseReason.SIGNALING_TIMEOUT);
        }
        if (renegotiation != null) {
            renegotiation.poll(random, nowNanos).ifPresent(sdp -> {
                renegotiation.offeredIce().map(Effect.OfferRestart::new).ifPresent(effects::add);
                effects.add(way.send(Label.SIGNALING, ServerMessages.reOffer(sdp)));
            });
            if (!renegotiation.isDue()) {
                effects.addAll(way.release());
            }
        }
        if (keepAlive.isPingDue(nowNanos)) {
            effects.add(new Effect.Send(Label.WEBSOCKET, ServerMessages.ping(keepAlive.ping(nowNanos))));
        }
        if (keepAlive.requestsStats(nowNanos)) {
            effects.add(new Effect.Send(Label.STATS, ServerMessages.requestStats()));
        }
        return effects;
    }

    @Override
    public long nextDeadlineNanos() {
        if (isClosed()) {
            return Long.MAX_VALUE;
        }
        long next = Math.min(super.nextDeadlineNanos(), keepAlive.nextDeadlineNanos());
        return renegotiation == null ? next : Math.min(next, renegotiation.nextDeadlineNanos());
    }

    @Override
    Optional<Effect> farewell(Effect.Close close) {
        return way.tells(close.cause())
                ? Optional.of(new Effect.Send(Label.SIGNALING, ServerMessages.close(close.code(), close.reason())))
                : Optional.empty();
    }
}
