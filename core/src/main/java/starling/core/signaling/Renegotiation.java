package starling.core.signaling;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import starling.core.ice.IceCredentials;
import starling.core.media.LocalTransport;
import starling.core.media.TrackKey;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.sdp.Answer;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.Negotiation;
import starling.core.sdp.NegotiationState;
import starling.core.signaling.OfferPlan.Flag;
import starling.core.signaling.OfferState.Awaiting;
import starling.core.signaling.OfferState.Relocated;
import starling.core.signaling.OfferState.Scheduled;
import starling.core.terms.SignalingLimits;

/** Makes an offer when the desired plan differs from the agreed one, one offer at a time ({@code docs/architecture.md}, "Offers"). */
@NullMarked
public final class Renegotiation {
    /**
     * In large rooms offers are large, too, and each client spends tenths of a second on one. So the next one comes later the more sections the
     * last one had: when a hundred people come at once, those who are there hear of many at a time.
     */
    private static final int FREE_TRACKS = 10;
    private static final long REST_NANOS_PER_TRACK = 20_000_000L;
    private static final long MAX_REST_NANOS = 2_000_000_000L;
    private static final long NEVER = Long.MAX_VALUE;
    private static final OfferState STABLE = new OfferState.Stable();

    /** An answer that has been read, and the ICE restart that it completes. */
    record Accepted(Answer answer, Optional<Effect> restart) {}

    private final Negotiation negotiation;
    private final AnswerMatcher answers;
    private final Member member;
    private final SignalingLimits limits;
    private OfferPlan desired = OfferPlan.EMPTY;
    private OfferPlan agreed = OfferPlan.EMPTY;
    private OfferState state = STABLE;
    private long restUntilNanos = Long.MIN_VALUE;
    /** Until an answer shows that the client listens to this node and to no standby. */
    private boolean probing;

    Renegotiation(Negotiation negotiation, Member member, SignalingLimits limits) {
        this.negotiation = negotiation;
        this.answers = new AnswerMatcher(negotiation, limits);
        this.member = member;
        this.limits = limits;
    }

    /** The client has come from another node, whose last offer may have had other tracks than these. */
    void resume(List<RemoteTrack> tracks, long nowNanos) {
        agreed = agreed.with(Flag.PROVISIONAL);
        state = settle(nowNanos);
        want(tracks, nowNanos);
    }

    String firstOffer(long nowNanos) {
        return send(new Awaiting(desired, Optional.empty(), answerBy(true, nowNanos), NEVER), nowNanos);
    }

    NegotiationState state() {
        return negotiation.state();
    }

    /** What is there to receive from now on; the client is offered what it takes part in. */
    void want(List<RemoteTrack> tracks, long nowNanos) {
        Map<TrackKey, CodecFormat> next = new LinkedHashMap<>();
        tracks.stream().filter(this::isWanted).forEach(track -> next.put(track.source(), track.format()));
        edit(plan -> plan.withTracks(next), nowNanos);
    }

    private boolean isWanted(RemoteTrack track) {
        boolean own = track.source().connection().equals(member.connectionId());
        return !own && member.receives(track.source().kind());
    }

    void edit(UnaryOperator<OfferPlan> edit, long nowNanos) {
        OfferPlan before = desired;
        OfferPlan next = supported(edit.apply(before));
        desired = next.equals(before) ? before : next; // keeps one copy of the tracks
        if (desired.has(Flag.ENCRYPTED_RED)) {
            negotiation.onEncryptedRed(); // a handover must have it even before the next offer
        }
        probing |= desired.has(Flag.PROBE);
        boolean resumes = !desired.paused().equals(before.paused()) && isResuming();
        if (resumes) {
            restUntilNanos = Long.MIN_VALUE;
        }
        boolean urgent = resumes || desired.has(Flag.PROBE) || desired.has(Flag.NEW_SSRCS)
                || !desired.tracks().equals(before.tracks());
        state = switch (state.name()) {
            case STABLE -> settle(nowNanos);
            case SCHEDULED -> resumes ? settle(nowNanos) : state;
            case AWAITING -> open().withDeadlines(answerBy(urgent, nowNanos), NEVER);
            case RELOCATED -> state;
        };
    }

    /** Drops what the client cannot follow. RED takes a re-offer, which a library that only sends may not know. */
    private OfferPlan supported(OfferPlan plan) {
        boolean switchesRed = member.role().receives() || member.quirks().isWebPage();
        OfferPlan rest = switchesRed ? plan : plan.without(Flag.LOSSY_UPLINK, Flag.ENCRYPTED_RED);
        return canRestartIce() ? rest : rest.without(Flag.ICE_RESTART);
    }

    /** The state when no offer is open. */
    private OfferState settle(long nowNanos) {
        long notBefore = Math.max(restUntilNanos, answers.duplicateUntilNanos());
        long offerAt = Math.max(nowNanos + limits.coalescing().toNanos(), notBefore);
        return desired.equals(agreed) ? STABLE : new Scheduled(offerAt);
    }

    /** Whether a receiver waits for a track that the client may have paused. */
    private boolean isResuming() {
        return !desired.paused().containsAll(agreed.paused())
                || (state instanceof Awaiting offer && !desired.paused().containsAll(offer.plan().paused()));
    }

    /** Does not depend on whether the WebSocket is still open, because an offer can cross the client's closing it. */
    boolean canRestartIce() {
        return !negotiation.quirks().needsWebSocketForIceRestart()
                || !member.capabilities().ignoreDisconnectWebSocket();
    }

    /** The server's new credentials, if the outstanding offer restarts ICE. */
    Optional<IceCredentials> offeredIce() {
        return state instanceof Awaiting offer ? offer.restart() : Optional.empty();
    }

    /** Whether nothing is under way that a move would get in the way of; other offers it waits for. */
    boolean isCalm() {
        return !desired.has(Flag.ICE_RESTART) && offeredIce().isEmpty() && desired.target().isEmpty()
                && !(state instanceof Relocated);
    }

    /** Makes no offer until {@link #stay}, so that the standby can continue without one. False if one is due, or the next node would have to end a pause. */
    public boolean holdForPromotion() {
        boolean holds = state instanceof OfferState.Stable && agreed.paused().isEmpty();
        state = holds ? new Relocated(Optional.empty()) : state;
        return holds;
    }

    /** The server's ICE credentials, which a standby shares; empty if the client cannot get another standby, or not yet. */
    public Optional<IceCredentials> standbyCredentials() {
        return probing ? Optional.empty() : negotiation.standbyCredentials();
    }

    /** Offers the standby's candidates. Returns its generation, which no earlier standby of the connection had. */
    public int offerStandby(LocalTransport standby, long nowNanos) {
        edit(plan -> plan.with(Flag.NEW_STANDBY), nowNanos);
        return negotiation.offerStandby(standby);
    }

    /** False once the client has answered an ICE restart, which the standby does not follow. */
    public boolean offersStandby() {
        return negotiation.offersStandby() || offeredIce().isPresent(); // an owner that is cut off offers a restart, too
    }

    public void withdrawStandby() {
        negotiation.withdrawStandby();
    }

    /** On the standby: repeats the former owner's last offer, with new SSRCs in place of all but the {@code reserved} ones. */
    public void takeOver(Set<Integer> reserved, long nowNanos) {
        negotiation.takeOver(reserved);
        probing = true;
        desired = desired.with(Flag.TAKEOVER);
        state = new Scheduled(nowNanos);
    }

    /** The answer that {@link #takes} has put aside, if no other one has come. */
    Optional<String> doubted() {
        return answers.doubted();
    }

    /** Aborts the migration. Returns what lets a client that has answered find this node again. */
    Optional<Effect> stay(long nowNanos) {
        Optional<Effect> back = state instanceof Relocated left
                ? left.fallback().map(Effect.class::cast)
                : Optional.empty();
        desired = desired.withTarget(Optional.empty());
        state = switch (state.name()) {
            case RELOCATED -> settle(nowNanos);
            case STABLE, SCHEDULED, AWAITING -> state;
        };
        return back;
    }

    /** SDKs lose an answer that is ready while their data channels exist but are not open yet. */
    void onDataChannelsOpened(long nowNanos) {
        state = switch (state.name()) {
            case AWAITING -> open().withDeadlines(NEVER, nowNanos + limits.repeated().toNanos());
            case STABLE, SCHEDULED, RELOCATED -> state;
        };
    }

    /** Whether this answer is to be read now. */
    boolean takes(String sdp, long nowNanos) {
        return switch (state.name()) {
            case AWAITING ->
                answers.overridesOpenOffer(sdp) || answers.matches(sdp, open(), desired.target().isPresent(), nowNanos);
            case STABLE, SCHEDULED, RELOCATED -> answers.answersMigration(sdp);
        };
    }

    /** An answer that looked like a duplicate and is to be read now, because no other has come. */
    Optional<String> pollDeferred(long nowNanos) {
        return answers.pollDeferred(nowNanos).filter(sdp -> takes(sdp, nowNanos));
    }

    /** Empty if the SDP is no valid answer, which ends the connection. */
    Optional<Accepted> answer(String sdp, long nowNanos) {
        Optional<IceCredentials> own = answers.accept(sdp, nowNanos)
                .or(this::offeredIce);
        own.filter(offered -> negotiation.keepsIce(sdp)).ifPresent(answers::onCredentialsKept);
        return negotiation.answer(sdp).map(answer -> {
            IceCredentials client = new IceCredentials(answer.transport().iceUfrag(), answer.transport().icePassword());
            Optional<Effect.Restart> restart = own.map(server -> new Effect.Restart(server, client));
            state = switch (state.name()) {
                case AWAITING -> {
                    agreed = open().plan().withTarget(Optional.empty());
                    probing &= desired.has(Flag.PROBE) || desired.has(Flag.TAKEOVER);
                    boolean follows = open().plan().target().isPresent() && desired.target().isPresent();
                    yield follows ? new Relocated(Optional.of(restart.orElseThrow())) : settle(nowNanos);
                }
                case STABLE, SCHEDULED, RELOCATED -> state; // a late answer to a migration offer
            };
            return new Accepted(answer,
                    restart.map(here -> state instanceof Relocated ? new Effect.Follows(client) : here));
        });
    }

    /** The offer that is due, if it would tell the client anything. */
    Optional<String> poll(RandomGenerator random, long nowNanos) {
        Optional<Awaiting> offer = switch (state.name()) {
            case SCHEDULED -> nowNanos < nextDeadlineNanos() ? Optional.empty() : prepare(random, nowNanos);
            case AWAITING -> nowNanos < open().repeatAt() ? Optional.empty() : Optional.of(repeat(nowNanos));
            case STABLE, RELOCATED -> Optional.empty();
        };
        return offer.map(next -> send(next, nowNanos));
    }

    /** Applies the desired plan to the SDP. A plan that changes nothing there is agreed without an offer. */
    private Optional<Awaiting> prepare(RandomGenerator random, long nowNanos) {
        if (desired.has(Flag.TAKEOVER)) {
            return Optional.of(prepareTakeover(nowNanos));
        }
        boolean changesMedia = desired.has(Flag.NEW_SSRCS) && negotiation.renumber();
        desired = desired.without(Flag.NEW_SSRCS);
        OfferPlan plan = desired;
        changesMedia |= negotiation.update(plan.tracks());
        if (plan.target().isPresent()) {
            return Optional.of(prepareMigration(plan.target().get().ice(), nowNanos));
        }
        changesMedia |= negotiation.pause(plan.paused());
        changesMedia |= negotiation.protectAudio(plan.has(Flag.LOSSY_UPLINK));
        desired = plan.without(Flag.ICE_RESTART, Flag.NEW_STANDBY, Flag.PROBE);
        if (!changesMedia && desired.equals(plan)) {
            agreed = desired;
            state = STABLE;
            return Optional.empty();
        }
        Optional<IceCredentials> restart = Optional.empty();
        if (plan.has(Flag.ICE_RESTART)) {
            restart = Optional.of(IceCredentials.random(random));
            negotiation.restartIce(restart.get());
            answers.onRestartOffered(restart.get(), false);
        }
        // No call ends for the sake of a standby or a restart; ICE ends one whose path is dead.
        boolean required = plan.has(Flag.PROBE) || (changesMedia && mustAnswer(restart));
        return Optional.of(new Awaiting(desired, restart, answerBy(required, nowNanos), NEVER));
    }

    private Awaiting prepareTakeover(long nowNanos) {
        desired = desired.without(Flag.TAKEOVER);
        answers.onTakeover(nowNanos);
        long repeatAt = nowNanos + limits.repeated().toNanos(); // resynchronizing SCTP can lose the answer
        return new Awaiting(agreed, Optional.empty(), answerBy(true, nowNanos), repeatAt);
    }

    private Awaiting prepareMigration(IceCredentials own, long nowNanos) {
        boolean probes = desired.has(Flag.PROBE);
        desired = desired.without(Flag.NEW_STANDBY, Flag.PROBE);
        negotiation.pause(List.of()); // the next node knows of no pause
        answers.onRestartOffered(own, true);
        OfferPlan plan = desired.withPaused(List.of()).without(Flag.ICE_RESTART);
        boolean endsRed = negotiation.wantsRed(plan.has(Flag.LOSSY_UPLINK));
        return new Awaiting(endsRed ? plan.with(Flag.PROVISIONAL) : plan, Optional.of(own),
                answerBy(probes || isResuming(), nowNanos), NEVER);
    }

    private Awaiting repeat(long nowNanos) {
        answers.onRepeated();
        return new Awaiting(open().plan(), offeredIce(), answerBy(mustAnswer(offeredIce()), nowNanos), NEVER);
    }

    private String send(Awaiting offer, long nowNanos) {
        state = offer;
        restUntilNanos = nowNanos
                + Math.min(MAX_REST_NANOS, REST_NANOS_PER_TRACK * Math.max(0, desired.tracks().size() - FREE_TRACKS));
        return offer.plan().target().map(negotiation::offerTowards).orElseGet(negotiation::offer);
    }

    /** A client that only sends may not know re-offers, and misses nothing if its path recovers without the restart. */
    private boolean mustAnswer(Optional<IceCredentials> restart) {
        return restart.isEmpty() || member.role().receives() || isResuming();
    }

    private long answerBy(boolean required, long nowNanos) {
        return required ? nowNanos + limits.answered().toNanos() : NEVER;
    }

    private Awaiting open() {
        return (Awaiting) state;
    }

    /** An offer will go out within the next moments. */
    boolean isDue() {
        return state instanceof Scheduled;
    }

    boolean isLate(long nowNanos) {
        return state instanceof Awaiting offer && nowNanos >= offer.answerBy();
    }

    long nextDeadlineNanos() {
        return switch (state.name()) {
            case SCHEDULED -> ((Scheduled) state).offerAt();
            case AWAITING -> Math.min(Math.min(open().answerBy(), open().repeatAt()), answers.deferredUntilNanos());
            case STABLE, RELOCATED -> NEVER;
        };
    }
}
