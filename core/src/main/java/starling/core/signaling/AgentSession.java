package starling.core.signaling;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.core.agent.Playout;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.ReceiveTrack;
import starling.core.media.RtcpFeedback;
import starling.core.media.RtpStream;
import starling.core.media.SendTrack;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.RemoteTrack;
import starling.core.terms.ConnectReader;
import starling.core.terms.RpcMethod;
import starling.core.terms.SignalingSettings;
import starling.core.terms.Terms;

/** Signaling with an agent ({@code docs/agents.md}): the usual {@code connect}, notifications and calls, but no SDP. */
@NullMarked
public final class AgentSession extends ClientProtocol {
    private static final int EXTENSIONS = HeaderExtension.AUDIO_LEVEL.bit();
    private static final ReceiveTrack OWN_TRACK = new ReceiveTrack("", Codec.OPUS, Playout.STREAM, RtpStream.NONE,
            new RtcpFeedback(false, false, false), 0, EXTENSIONS);
    /** These only narrow what the agent receives, so they need no permission. */
    private static final List<String> OPEN_METHODS = List.of(RpcMethod.CHOOSE.target(), RpcMethod.GET_CHOICE.target());

    /** By ascending SSRC. */
    private final Map<TrackKey, SendTrack> received = new LinkedHashMap<>();
    private long lastSsrc;
    /** Null until the agent is connected. Nothing may be sent before that, because its socket is changing threads. */
    private @Nullable RpcCalls calls;

    public AgentSession(SignalingSettings settings, ConnectionId id, RandomGenerator random, long nowNanos) {
        super(settings, id, random, nowNanos);
    }

    @Override
    public List<Effect> onText(String text, long nowNanos) {
        if (!settings.connect().agents()) {
            return close(CloseReason.INVALID_CONNECT, "agents are turned off: set agents = true in sora.conf");
        }
        Fields message = new Fields(Json.readMembers(text, ConnectReader.PASSED_ON::contains).orElseGet(Json::object));
        String type = message.text("type").orElse("");
        if (type.equals("disconnect")) {
            return disconnect(message);
        }
        if (type.equals("connect") && arrival.isAwaited()) {
            return pass(arrival.connectAgent(message, nowNanos));
        }
        return calls != null && message.has("jsonrpc")
                ? byWebSocket(calls.read(text, nowNanos))
                : onProtocolError(nowNanos);
    }

    @Override
    public List<Effect> onProtocolError(long nowNanos) {
        return close(CloseReason.INVALID_JSON, calls == null
                ? "expected connect, and then nothing until connected"
                : "expected a JSON-RPC call, disconnect, or a binary message");
    }

    @Override
    List<Effect> negotiate(LocalTransport unused, SessionId session, long nowNanos) {
        attached(nowNanos);
        return List.of(new Effect.AttachAgent(arrival.terms().messaging(settings)), tracks());
    }

    @Override
    public List<Effect> onMediaConnected(TransportKind transport, long nowNanos) {
        List<Effect> effects = super.onMediaConnected(transport, nowNanos);
        if (effects.isEmpty() || !(effects.get(0) instanceof Effect.Connected connected)) {
            return effects;
        }
        Terms terms = arrival.terms();
        calls = new RpcCalls(
                Stream.concat(OPEN_METHODS.stream(), terms.overrides().dataChannels().rpcMethods().stream()).toList(),
                nowNanos);
        return List.of(connected, new Effect.Send(Label.WEBSOCKET,
                ServerMessages.agentConnected(terms, connected.member(), connected.session())));
    }

    @Override
    public List<Effect> onPeersChanged(List<RemoteTrack> tracks, long nowNanos) {
        Set<TrackKey> sources = tracks.stream().map(RemoteTrack::source).collect(Collectors.toSet());
        received.keySet().retainAll(sources);
        for (TrackKey source : sources) {
            received.computeIfAbsent(source, key -> new SendTrack(key, "", Codec.OPUS,
                    new RtpStream(Playout.STREAM.payloadType(), ++lastSsrc), RtpStream.NONE, false, EXTENSIONS));
        }
        return isAnswered() ? List.of(tracks()) : List.of();
    }

    private Effect tracks() {
        return new Effect.Negotiate(new NegotiatedMedia(
                arrival.member().sends(MediaKind.AUDIO) ? List.of(OWN_TRACK) : List.of(),
                List.copyOf(received.values())));
    }

    @Override
    public List<Effect> onCalled(Effect.Call call, RpcResult result, long nowNanos) {
        return calls == null ? List.of() : byWebSocket(calls.called(call, result));
    }

    private List<Effect> byWebSocket(List<Effect> effects) {
        return pass(effects.stream()
                .map(effect -> effect instanceof Effect.Send send
                        ? new Effect.Send(Label.WEBSOCKET, send.json())
                        : effect)
                .toList());
    }

    @Override
    public List<Effect> onNotify(String json, long nowNanos) {
        boolean wanted = calls != null && arrival.terms().overrides().service().notifies().orElse(settings.notifies());
        return wanted ? onPush(json, nowNanos) : List.of();
    }

    @Override
    public List<Effect> onPush(String json, long nowNanos) {
        return calls == null ? List.of() : pass(List.of(new Effect.Send(Label.WEBSOCKET, json)));
    }

    @Override
    public Mobility mobility() {
        return Mobility.AGENT;
    }

    @Override
    Optional<Effect> farewell(Effect.Close close) {
        return Optional.empty();
    }
}
