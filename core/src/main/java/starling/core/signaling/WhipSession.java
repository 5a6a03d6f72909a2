package starling.core.signaling;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.core.media.LocalTransport;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.TrackKey;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.member.Role;
import starling.core.sdp.Answer;
import starling.core.sdp.AnsweredOffer;
import starling.core.sdp.ClientOffer;
import starling.core.sdp.OwnMedia;
import starling.core.terms.AuthVerdict;
import starling.core.terms.ConnectReader;
import starling.core.terms.SignalingSettings;

/**
 * A client that speaks WHIP (RFC 9725) or, if its role is {@code recvonly}, WHEP (draft-ietf-wish-whep). The HTTP port says for it what
 * others say by themselves: {@code connect}, here with the client's offer in {@code sdp}, {@code ice}, and {@code disconnect}. It is told one
 * thing: {@code answer}, {@code redirect}, or {@code refused} with the status of the response. After that nothing is negotiated any more but
 * ICE, and its media alone keeps it alive.
 */
public final class WhipSession extends ClientProtocol {
    private final PlayedTracks played = new PlayedTracks();
    private ClientOffer offer;
    private OfferedIce ice;
    private List<TrackKey> probed = List.of();

    public WhipSession(SignalingSettings settings, ConnectionId id, RandomGenerator random, long nowNanos) {
        super(settings, id, random, nowNanos);
    }

    @Override
    public List<Effect> onText(String text, long nowNanos) {
        Optional<ObjectNode> object = Json.readMembers(text, ConnectReader.PASSED_ON::contains);
        if (isClosed() || object.isEmpty()) {
            return close(CloseReason.INVALID_JSON);
        }
        Fields message = new Fields(object.get());
        String type = message.text("type").orElse("");
        if (type.equals("disconnect")) {
            return disconnect(message);
        }
        if (type.equals("ice") && isAnswered()) {
            return ice.told(message.text("sdp").orElse(""));
        }
        return type.equals("connect") && arrival.isAwaited()
                ? connect(object.get(), message.text("sdp").orElse(""), nowNanos)
                : List.of();
    }

    /** What others ask for in words is read from the offer. */
    private List<Effect> connect(ObjectNode connect, String sdp, long nowNanos) {
        Optional<ClientOffer> offered = ClientOffer.parse(sdp);
        if (offered.isEmpty()) {
            return close(CloseReason.INVALID_CONNECT, "sdp");
        }
        offer = offered.get();
        boolean known = List.of(MediaKind.values()).stream()
                .allMatch(kind -> !offer.has(kind) || !offer.codecs(kind).isEmpty());
        boolean plays = connect.path("role").asText().equals(Role.RECVONLY.text());
        if (!(plays ? offer.plays() : offer.publishes()) || !known) {
            return refuse("sdp");
        }
        connect.remove("sdp");
        connect.put("audio", offer.has(MediaKind.AUDIO));
        connect.put("video", offer.has(MediaKind.VIDEO));
        if (offer.has(MediaKind.VIDEO)) {
            connect.putObject("video").put("codec_type", videoCodec().name());
        }
        connect.put("simulcast", offer.isSimulcast());
        connect.put("data_channel_signaling", false);
        return pass(arrival.connectByOffer(new Fields(connect), nowNanos));
    }

    /** What the channel would be given by others, if the client has it; else what the client likes best. */
    private Codec videoCodec() {
        List<Codec> codecs = offer.codecs(MediaKind.VIDEO);
        Codec usual = settings.defaults().videoCodec();
        return codecs.contains(usual) ? usual : codecs.get(0);
    }

    @Override
    public List<Effect> onAuthorized(AuthVerdict verdict, long nowNanos) {
        List<Effect> next = super.onAuthorized(verdict, nowNanos);
        if (next.isEmpty() || isClosed()) {
            return next;
        }
        boolean offered = arrival.member().formats().stream()
                .allMatch(format -> offer.codecs(format.codec().kind()).contains(format.codec()));
        return offered ? next : refuse("video");
    }

    @Override
    List<Effect> negotiate(LocalTransport transport, SessionId session, long nowNanos) {
        Member member = arrival.member();
        OwnMedia media = arrival.terms().media(member, settings);
        Optional<AnsweredOffer> answer = member.role().sends()
                ? offer.answer(media, transport)
                : offer.play(media, transport, member.connectionId())
                        .map(plays -> new AnsweredOffer(
                                plays.sdp(), new Answer(plays.transport(), played.begin(plays))));
        if (answer.isEmpty()) {
            return close(CloseReason.INVALID_CONNECT, "sdp");
        }
        offer = null; // may be large, and has served its purpose
        Answer agreed = answer.get().agreed();
        ice = new OfferedIce(random, transport, agreed.transport());
        List<Effect> effects = answered(new Effect.Connect(agreed.transport(), List.of(), Optional.empty()), nowNanos);
        effects.add(new Effect.Negotiate(agreed.media()));
        effects.add(
                new Effect.Send(Label.WEBSOCKET,
                        ServerMessages.answer(member, session, transport, answer.get().sdp())));
        return effects;
    }

    @Override
    public List<Effect> onPeersChanged(List<RemoteTrack> tracks, long nowNanos) {
        return shown(played.peersChanged(tracks));
    }

    @Override
    public List<Effect> onFocusChanged(Set<ConnectionId> speakers, long nowNanos) {
        return shown(played.focusChanged(speakers));
    }

    @Override
    public List<Effect> onSenderActivity(ConnectionId sender, boolean active) {
        return shown(active ? played.senderActive(sender) : played.senderStalled(sender));
    }

    private List<Effect> shown(Optional<NegotiatedMedia> changed) {
        List<Effect> effects = new ArrayList<>();
        changed.map(Effect.Negotiate::new).ifPresent(effects::add);
        List<TrackKey> next = played.probed();
        if (!next.equals(probed)) {
            probed = next;
            effects.add(new Effect.Probe(next));
        }
        return pass(effects);
    }

    /** The client still waits for its answer: that tells it why it does not come in. */
    @Override
    Optional<Effect> farewell(Effect.Close close) {
        return isAnswered() ? Optional.empty() : Optional.of(refused(WhipStatus.of(close.cause()), close));
    }

    /** @param key what cannot be taken as a whole */
    private List<Effect> refuse(String key) {
        Effect.Close close = Effect.Close.of(CloseReason.INVALID_CONNECT, key);
        return pass(List.of(refused(WhipStatus.NOT_ACCEPTABLE, close), close));
    }

    private static Effect refused(int status, Effect.Close close) {
        return new Effect.Send(Label.WEBSOCKET, ServerMessages.refused(status, close.reason()));
    }
}
