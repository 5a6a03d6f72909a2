package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Json;
import starling.core.media.Codec;
import starling.core.media.TrackKey;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.ConnectRules;
import starling.core.member.RemoteTrack;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.Sdps;
import starling.core.terms.AuthVerdict;
import starling.core.terms.ClientDefaults;
import starling.core.terms.KeepAliveSettings;
import starling.core.terms.Overrides;
import starling.core.terms.SignalingLimits;
import starling.core.terms.SignalingSettings;

/** Drives one session with a clock of its own and keeps what it wants done. */
public final class Conversation {
    public static final ConnectionId ID = Sdps.connection(77);
    public static final SessionId SESSION = SessionId.random(new Random(7));
    static final String CONNECT = "{\"type\":\"connect\",\"role\":\"sendrecv\",\"channel_id\":\"sora\"}";

    public final SignalingSession session;
    final List<Effect> effects = new ArrayList<>();
    public long now = -5_000_000_000L;

    public Conversation() {
        this(settings());
    }

    public Conversation(SignalingSettings settings) {
        session = new SignalingSession(settings, ID, new Random(1), now);
    }

    /** With a session that has begun elsewhere. */
    Conversation(SignalingSession session, long now) {
        this.session = session;
        this.now = now;
    }

    public static SignalingSettings settings() {
        return settings(ConnectRules.STANDARD, true);
    }

    public static SignalingSettings everythingOn() {
        return settings(new ConnectRules(true, 16_384, true, true, true, true), true);
    }

    public static SignalingSettings settings(ConnectRules connect, boolean notifies) {
        return new SignalingSettings("2026.1.0", ClientDefaults.STANDARD, connect, notifies, false, true, true,
                KeepAliveSettings.STANDARD, SignalingLimits.STANDARD);
    }

    /** A client that has said {@code connect}, was placed here and may enter. */
    public static Conversation placed(String connect) {
        return new Conversation().says(connect).enters(Overrides.NONE);
    }

    /** Placed here and allowed to enter on these terms. */
    public Conversation enters(Overrides overrides) {
        note(session.onPlaced(new Placement.Here(Optional.of(SESSION), ChannelCounts.NONE), now));
        note(session.onAuthorized(new AuthVerdict.Allowed(overrides), now));
        return this;
    }

    static Conversation offered(String connect) {
        Conversation conversation = placed(connect);
        conversation.note(conversation.session.onOpened(Sdps.transport(), SESSION, conversation.now));
        return conversation;
    }

    static Conversation answered(String connect) {
        Conversation conversation = offered(connect);
        conversation.answers();
        return conversation;
    }

    /** Connected, and nothing left from before. */
    static Conversation connected() {
        Conversation conversation = answered(CONNECT);
        conversation.note(conversation.session.onMediaConnected(TransportKind.TURN_UDP, conversation.now));
        conversation.effects.clear();
        return conversation;
    }

    public void note(List<Effect> more) {
        effects.addAll(more);
    }

    public Conversation says(String frame) {
        note(session.onText(frame, now));
        return this;
    }

    /** Answers the offer that came last. */
    Conversation answers() {
        return answersWithout();
    }

    /** The same by a browser that lacks codecs. */
    Conversation answersWithout(Codec... lacking) {
        boolean first = last().get("type").textValue().equals("offer");
        return says(message(first ? "answer" : "re-answer",
                Sdps.answerWithout(last().get("sdp").textValue(), lacking)));
    }

    static String message(String type, String sdp) {
        return Json.write(Json.object().put("type", type).put("sdp", sdp));
    }

    Conversation sees(RemoteTrack... tracks) {
        note(session.onPeersChanged(List.of(tracks), now));
        return this;
    }

    Conversation plans(UnaryOperator<OfferPlan> edit) {
        session.editPlan(edit, now);
        return this;
    }

    static RemoteTrack track(ConnectionId connection, Codec codec) {
        return new RemoteTrack(new TrackKey(connection, codec.kind()), CodecFormat.standard(codec));
    }

    /** Lets time pass, stopping at every deadline. */
    Conversation waits(long millis) {
        long end = now + Duration.ofMillis(millis).toNanos();
        while (session.nextDeadlineNanos() <= end) {
            now = Math.max(now, session.nextDeadlineNanos());
            note(session.onDeadline(now));
        }
        now = end;
        return this;
    }

    List<ObjectNode> sent() {
        return effects.stream().filter(Effect.Send.class::isInstance).map(Effect.Send.class::cast)
                .map(send -> Json.readObject(send.json()).orElseThrow()).toList();
    }

    static String type(Effect.Send send) {
        return Json.readObject(send.json()).orElseThrow().get("type").textValue();
    }

    List<String> sentTypes() {
        return sent().stream().map(message -> message.get("type").textValue()).toList();
    }

    /** The offer or re-offer sent last. */
    public ObjectNode last() {
        return sent().stream().filter(message -> message.has("sdp")).reduce((a, b) -> b).orElseThrow();
    }

    public <T extends Effect> List<T> all(Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    public <T extends Effect> T only(Class<T> type) {
        assertEquals(1, all(type).size(), effects.toString());
        return all(type).get(0);
    }

    /** How the connection ended: code and reason. */
    String end() {
        Effect.Close close = only(Effect.Close.class);
        assertEquals(close, effects.get(effects.size() - 1));
        return close.code() + " " + close.reason();
    }
}
