package starling.core.signaling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Fields;
import starling.core.json.JsonText;
import starling.core.media.LocalTransport;
import starling.core.media.RtpLoss;
import starling.core.media.Sparing;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.Member;
import starling.core.member.Notify;
import starling.core.member.RemoteTrack;
import starling.core.rights.WaitTerms;
import starling.core.terms.AuthVerdict;
import starling.core.terms.CloseText;
import starling.core.terms.SignalingSettings;

/**
 * How one client is spoken with, from its first message to the end of its media, as a pure state machine: what the client says, what
 * becomes of the {@link Effect}s, what happens in the channel and to the media, and time go in; effects come out, to be executed in the
 * order given. No clock, no socket; not thread safe: one owner calls it, with a {@code nowNanos} that never goes back. After
 * {@link Effect.Close} every input is ignored.
 *
 * <p>
 * What is the same for all clients is done here: one comes in ({@link Arrival}), its media comes up ({@link MediaSetup}), and it ends.
 * Subclasses find the words, and override what their clients take part in beyond that.
 */
public abstract class ClientProtocol {
    final SignalingSettings settings;
    final RandomGenerator random;
    final Arrival arrival;
    private final MediaSetup setup;
    private Optional<SessionId> session = Optional.empty();
    private JsonText disconnectReason = JsonText.NONE;
    private boolean closed;

    /** @param random cryptographically strong outside of tests */
    ClientProtocol(SignalingSettings settings, ConnectionId id, RandomGenerator random, long nowNanos) {
        this.settings = settings;
        this.random = random;
        this.arrival = new Arrival(settings, id, nowNanos);
        this.setup = new MediaSetup(settings.limits());
    }

    /** A text from the client by its WebSocket. */
    public abstract List<Effect> onText(String text, long nowNanos);

    /** The client has sent what is no text, or too large. */
    public List<Effect> onProtocolError(long nowNanos) {
        return close(CloseReason.INVALID_JSON);
    }

    /** Every data channel that {@link Effect.Connect} named is open. */
    public List<Effect> onDataChannelsOpened(long nowNanos) {
        return List.of();
    }

    /** A text from the client by a data channel, which may come before all of them are open. */
    public List<Effect> onDataChannelText(Label label, String text, long nowNanos) {
        return List.of();
    }

    /**
     * Data channels are closed, at least one of them.
     *
     * @param byClient false: it does not read, or breaks the rules
     */
    public List<Effect> onDataChannelsClosed(boolean byClient, long nowNanos) {
        return List.of();
    }

    /**
     * The client does not read what others say as fast as they say it, and nothing may be left out there.
     *
     * @param label that the client has declared
     */
    public List<Effect> onMessagesUnread(String label, long nowNanos) {
        return List.of();
    }

    /** The answer to {@link Effect.Call}. */
    public List<Effect> onCalled(Effect.Call call, RpcResult result, long nowNanos) {
        return List.of();
    }

    /** The WebSocket is gone. */
    public List<Effect> onSignalingClosed(long nowNanos) {
        return close(CloseReason.WEBSOCKET_CLOSED);
    }

    /** The answer to {@link Effect.Find} or {@link Effect.Place}. */
    public List<Effect> onPlaced(Placement placement, long nowNanos) {
        return pass(arrival.placed(placement, nowNanos));
    }

    /** The answer to {@link Effect.Authorize}. */
    public List<Effect> onAuthorized(AuthVerdict verdict, long nowNanos) {
        return pass(arrival.authorized(verdict, nowNanos));
    }

    /** The answer to {@link Effect.Open}: the member is admitted and its media session open. */
    public List<Effect> onOpened(LocalTransport opened, SessionId sessionId, long nowNanos) {
        if (closed || !arrival.opened()) {
            return List.of();
        }
        session = Optional.of(sessionId);
        LocalTransport transport = ReachedTransport.of(opened, arrival.terms().overrides().reached());
        setup.offered(transport, nowNanos);
        return negotiate(transport, sessionId, nowNanos);
    }

    /** Known from {@link Effect.Open} on. */
    public WaitTerms waitTerms(String address, long startNanos) {
        return arrival.waitTerms(address, startNanos);
    }

    /** The client is in a waiting room, and {@link #onOpened} may take long. {@code json} is the event that tells it so. */
    public List<Effect> onHeld(String json, long nowNanos) {
        return List.of();
    }

    /** {@link Effect.Open} came too late: the node serves nobody now. */
    public List<Effect> onNotServing(long nowNanos) {
        return pass(arrival.notServing(nowNanos));
    }

    /** Something of the client has come to a media port. */
    public List<Effect> onMediaReached(long nowNanos) {
        setup.reached();
        return List.of();
    }

    /** ICE and DTLS are complete for the first time. */
    public List<Effect> onMediaConnected(TransportKind transport, long nowNanos) {
        return isAnswered() && setup.connected()
                ? List.of(new Effect.Connected(arrival.member(), session.orElseThrow(), transport))
                : List.of();
    }

    /** The complete list of tracks this client should receive, oldest first; may come at any time, also repeatedly. */
    public abstract List<Effect> onPeersChanged(List<RemoteTrack> tracks, long nowNanos);

    /**
     * Changes the desired plan; {@link #onDeadline} makes the offer. Does nothing before the first answer, or if the client takes no re-offers.
     */
    public void editPlan(UnaryOperator<OfferPlan> edit, long nowNanos) {}

    /** What this client can be spared of a track that nobody takes; not to be asked before it is admitted. */
    public Sparing sparing() {
        return Sparing.THROTTLE;
    }

    /** Who has the focus of the channel's spotlight; may come at any time. Most clients are told by {@link #onNotify} and choose themselves. */
    public List<Effect> onFocusChanged(Set<ConnectionId> speakers, long nowNanos) {
        return List.of();
    }

    /** @param active true: a sender of {@link Effect.Probe} sends; false: the sender that a WHEP player is shown has stalled */
    public List<Effect> onSenderActivity(ConnectionId sender, boolean active) {
        return List.of();
    }

    /** A message of {@link Notify} for this client. */
    public List<Effect> onNotify(String json, long nowNanos) {
        return List.of();
    }

    /** A message of {@link Notify} about the client's own connection, which only those hear who asked for it. */
    public List<Effect> onIceStateNotify(String json, long nowNanos) {
        return List.of();
    }

    /** A {@code push} for this client; lost if the client cannot be told yet. */
    public List<Effect> onPush(String json, long nowNanos) {
        return List.of();
    }

    /**
     * Somebody wants to know how it is for the client: {@link #onDeadline} is due now.
     *
     * @return false: this client is not asked for statistics
     */
    public boolean askForStats(long nowNanos) {
        return false;
    }

    /** The server ends the connection with a text of its own, which is cut to 123 bytes. */
    public List<Effect> onEnded(CloseReason cause, String reason, long nowNanos) {
        return pass(List.of(new Effect.Close(cause, cause.code(), CloseText.cut(reason))));
    }

    /** The server ends the connection by itself, for example because its media has ended or the node stops. */
    public List<Effect> onEnded(CloseReason reason, long nowNanos) {
        return close(reason);
    }

    /** To be called when {@link #nextDeadlineNanos} has come; harmless at other times. */
    public List<Effect> onDeadline(long nowNanos) {
        return pass(arrival.overdue(nowNanos).or(() -> setup.overdue(nowNanos)).or(() -> arrival.expired(nowNanos))
                .or(() -> setup.silence(nowNanos)).stream().toList());
    }

    /** When {@link #onDeadline} is due next; {@link Long#MAX_VALUE} = never. Changes with every input. */
    public long nextDeadlineNanos() {
        return closed ? Long.MAX_VALUE : Math.min(setup.nextDeadlineNanos(), arrival.nextDeadlineNanos());
    }

    /** Whether the client could follow to another node now. */
    public Mobility mobility() {
        return Mobility.OFFERS;
    }

    /** By which it is led there; empty if it never could. */
    public Optional<Movable> movable() {
        return Optional.empty();
    }

    /** Why the client says it goes, at most 123 bytes; {@link JsonText#NONE} if it said nothing. */
    public JsonText disconnectReason() {
        return disconnectReason;
    }

    /** The client is in, and this is how it reaches the node: the server offers, or answers. */
    abstract List<Effect> negotiate(LocalTransport transport, SessionId sessionId, long nowNanos);

    /** What the client is told of its end, unless that has just been said otherwise. */
    abstract Optional<Effect> farewell(Effect.Close close);

    /** Offer and answer are there: what begins the client's media, to be continued. */
    final List<Effect> answered(Effect.Connect connect, long nowNanos) {
        setup.answered(nowNanos);
        List<Effect> effects = new ArrayList<>(List.of(connect));
        RtpLoss loss = arrival.terms().overrides().service().loss();
        if (!loss.equals(RtpLoss.NONE)) {
            effects.add(new Effect.Lose(loss));
        }
        return effects;
    }

    /** Media begins without offer and answer, and needs no media port. */
    final void attached(long nowNanos) {
        setup.reached();
        setup.answered(nowNanos);
    }

    /** The client has come in on another node, and its media is up. */
    final void resume(Member member, Optional<Long> lifetimeNanos, long nowNanos) {
        arrival.resume(member, lifetimeNanos, nowNanos);
        setup.answered(nowNanos);
        setup.connected();
    }

    /** Whether media comes up or is up. */
    final boolean isAnswered() {
        return !closed && setup.isAnswered();
    }

    final boolean isClosed() {
        return closed;
    }

    /** The client says that it goes. */
    final List<Effect> disconnect(Fields message) {
        disconnectReason = CloseText.quoted(message.text("reason"));
        return close(CloseReason.TYPE_DISCONNECT);
    }

    final List<Effect> close(CloseReason reason) {
        return close(reason, "");
    }

    /** @param key the field to blame, of our own words, or a label; may be empty */
    final List<Effect> close(CloseReason reason, String key) {
        return pass(List.of(Effect.Close.of(reason, key)));
    }

    /** What is wanted done; it may be the end, of which the client is told. */
    final List<Effect> pass(List<Effect> effects) {
        if (closed) {
            return List.of();
        }
        if (effects.isEmpty() || !(effects.get(effects.size() - 1) instanceof Effect.Close close)) {
            return effects;
        }
        Optional<Effect> told = effects.size() > 1 ? Optional.empty() : farewell(close);
        closed = true;
        return told.map(last -> List.of(last, close)).orElse(effects);
    }
}
