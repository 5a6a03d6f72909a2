package starling.core.signaling;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import starling.core.ice.IceCredentials;
import starling.core.media.LocalTransport;
import starling.core.media.ReceiveTrack;
import starling.core.media.RemoteTransport;
import starling.core.media.TrackKey;
import starling.core.member.Member;
import starling.core.member.RemoteTrack;
import starling.core.sdp.Answer;
import starling.core.sdp.CodecFormat;
import starling.core.sdp.Negotiation;
import starling.core.sdp.NegotiationState;
import starling.core.terms.SignalingLimits;

/**
 * When to offer: at most one offer is unanswered, and changes of the remote tracks are gathered for a moment before the next one
 * ({@code docs/signaling.md}, "Life of a connection").
 */
final class OldRenegotiation {
    /**
     * In large rooms offers are large, too, and each client spends tenths of a second on one. So the next one comes later the more sections the
     * last one had: when a hundred people come at once, those who are there hear of many at a time.
     */
    private static final int FREE_TRACKS = 10;
    private static final long REST_NANOS_PER_TRACK = 20_000_000L;
    private static final long MAX_REST_NANOS = 2_000_000_000L;

    private final Negotiation negotiation;
    private final Member member;
    private final SignalingLimits limits;
    private Map<TrackKey, CodecFormat> wanted = Map.of();
    /** Of the client's own tracks: as it is wanted, as the last offer has it, and as the last one that was answered had. */
    private List<ReceiveTrack> paused = List.of();
    private List<ReceiveTrack> offeredPause = List.of();
    private List<ReceiveTrack> answeredPause = List.of();
    private boolean changed;
    private boolean lossyUplink;
    private boolean newStandby;
    private boolean probing;
    /** Answers to the former owner's offers may still arrive. */
    private boolean takenOver;
    private boolean takeoverOfferDue;
    /** Of the server, which the client is to be told. */
    private Optional<IceCredentials> next = Optional.empty();
    /** Those of the outstanding offer, if they are others than before. */
    private Optional<IceCredentials> offered = Optional.empty();
    /** Those of an offer towards another node, until the client has answered with new ones of its own: however late, they count then. */
    private Optional<IceCredentials> owed = Optional.empty();
    private boolean outstanding;
    private long offerAt = Long.MAX_VALUE;
    private long restUntil = Long.MIN_VALUE;
    private long answerBy = Long.MAX_VALUE;
    private long repeatAt = Long.MAX_VALUE;
    private boolean repeated;
    /** Until then an answer may be one to an offer that is answered already. */
    private long secondAnswerBy = Long.MIN_VALUE;
    /** Null unless the client is about to move to another node. */
    private @Nullable OldRelocation relocation;

    OldRenegotiation(Negotiation negotiation, Member member, SignalingLimits limits) {
        this.negotiation = negotiation;
        this.member = member;
        this.limits = limits;
    }

    /** The client has come from another node, whose last offer may have had other tracks than these. */
    void resume(List<RemoteTrack> tracks, long nowNanos) {
        changed = true;
        want(tracks, nowNanos);
    }

    String firstOffer(long nowNanos) {
        return offer(negotiation.offer(), nowNanos);
    }

    NegotiationState state() {
        return negotiation.state();
    }

    /** What is there to receive from now on; the client is offered what it takes part in. */
    void want(List<RemoteTrack> tracks, long nowNanos) {
        Map<TrackKey, CodecFormat> next = new LinkedHashMap<>();
        tracks.stream().filter(this::isWanted).forEach(track -> next.put(track.source(), track.format()));
        boolean differs = !next.equals(wanted);
        changed |= differs;
        wanted = next;
        if (differs) { // now it misses something
            needAnswer(nowNanos);
        }
        schedule(nowNanos);
    }

    private boolean isWanted(RemoteTrack track) {
        boolean own = track.source().connection().equals(member.connectionId());
        return !own && member.receives(track.source().kind());
    }

    /** The client is to send none of these from now on, and all others. */
    void pause(List<ReceiveTrack> tracks, long nowNanos) {
        paused = tracks;
        if (isResuming()) {
            needAnswer(nowNanos);
            restUntil = Long.MIN_VALUE;
            offerAt = Long.MAX_VALUE;
        }
        changed = true;
        schedule(nowNanos);
    }

    /** The client's audio needs redundancy, or no longer does. */
    void onLossyUplink(boolean lossy, long nowNanos) {
        lossyUplink = lossy;
        changed = true;
        schedule(nowNanos);
    }

    void onEncryptedRed(long nowNanos) {
        negotiation.onEncryptedRed();
        changed = true;
        schedule(nowNanos);
    }

    /** An offer that could have stayed unanswered now holds up the next one. */
    private void needAnswer(long nowNanos) {
        if (outstanding) {
            answerBy = Math.min(answerBy, nowNanos + limits.answered().toNanos());
        }
    }

    /** Somebody waits for a track that the client may have paused: the offer comes at once, and none may stay unanswered before it. */
    private boolean isResuming() {
        return !paused.containsAll(offeredPause) || !paused.containsAll(answeredPause);
    }

    /** Does not depend on whether the WebSocket is still open, because an offer can cross the client's closing it. */
    boolean canRestartIce() {
        return !negotiation.quirks().needsWebSocketForIceRestart()
                || !member.capabilities().ignoreDisconnectWebSocket();
    }

    /** The server's new credentials, if the outstanding offer restarts ICE. */
    Optional<IceCredentials> offeredIce() {
        return offered;
    }

    /** The client is to begin ICE anew, with these credentials of the server. */
    void restartIce(IceCredentials own, long nowNanos) {
        next = Optional.of(own);
        changed = true;
        schedule(nowNanos);
    }

    /** Whether nothing is under way that a move would get in the way of; other offers it waits for. */
    boolean isCalm() {
        return next.isEmpty() && offered.isEmpty() && relocation == null;
    }

    /** The next offer leads the client to another node, and is the last one unless it is to {@link #stay}. */
    void leadTo(LocalTransport there, long nowNanos) {
        relocation = new OldRelocation(there);
        changed = true;
        schedule(nowNanos);
    }

    public Optional<IceCredentials> standbyCredentials() {
        return negotiation.standbyCredentials();
    }

    public int offerStandby(LocalTransport standby, long nowNanos) {
        newStandby = true;
        changed = true;
        schedule(nowNanos);
        return negotiation.offerStandby(standby);
    }

    public void resumeIn(int generation) {
        negotiation.resumeIn(generation);
    }

    public boolean offersStandby() {
        return negotiation.offersStandby() || offered.isPresent(); // an owner that is cut off offers a restart, too
    }

    public void withdrawStandby() {
        negotiation.withdrawStandby();
    }

    public void probe(long nowNanos) {
        probing = true;
        changed = true;
        needAnswer(nowNanos);
        schedule(nowNanos);
    }

    public void takeOver(long nowNanos) {
        negotiation.takeOver();
        takenOver = true;
        takeoverOfferDue = true;
        offerAt = nowNanos;
    }

    /** The answer that {@link #takes} has put aside, if no other one has come. */
    Optional<String> doubted() {
        return relocation == null ? Optional.empty() : relocation.doubted();
    }

    /** @return what lets a client that has answered find this node again; of one that answers later {@link #restart} tells it */
    Optional<Effect> stay(long nowNanos) {
        Optional<Effect> back = relocation == null ? Optional.empty() : relocation.callBack();
        relocation = null;
        changed |= !paused.isEmpty() || negotiation.wantsRed(lossyUplink); // the offer towards the other node has ended both
        schedule(nowNanos);
        return back;
    }

    /** Whether an answer is to be read now; not if none is awaited, or it does not seem to be meant for the offer towards another node. */
    boolean takes(String sdp) {
        if (isOwed(sdp)) {
            return true;
        }
        if (owed.isEmpty() || offered.isEmpty()) {
            return outstanding && (!takenOver || negotiation.hasSections(sdp));
        }
        boolean fits = negotiation.hasSections(sdp); // those that it lacks would count as refused for good
        if (fits && relocation != null) {
            relocation.doubt(sdp);
        }
        return fits && relocation == null;
    }

    private boolean isOwed(String sdp) {
        return owed.isPresent() && !negotiation.keepsIce(sdp);
    }

    /** With what ICE begins anew by the answer that has just been read; empty if it does not. */
    Optional<Effect> restart(RemoteTransport client) {
        IceCredentials named = new IceCredentials(client.iceUfrag(), client.icePassword());
        Optional<Effect> restart = relocation != null && relocation.isOffered()
                ? Optional.of(relocation.answered(named))
                : offered.map(own -> new Effect.Restart(own, named));
        offered = Optional.empty();
        return restart;
    }

    /**
     * The client is spoken with by data channel from now on. SDKs lose an answer that is ready while their channels are there and not yet
     * open.
     */
    void moved(long nowNanos) {
        if (outstanding) {
            repeatAt = nowNanos + limits.repeated().toNanos();
        }
    }

    /** The answer to the outstanding offer; empty if it cannot be one. */
    Optional<Answer> answer(String sdp, long nowNanos) {
        if (isOwed(sdp)) {
            offered = owed;
            owed = Optional.empty();
        }
        Optional<Answer> answer = negotiation.answer(sdp);
        if (answer.isPresent()) {
            outstanding = false;
            answeredPause = offeredPause;
            answerBy = Long.MAX_VALUE;
            repeatAt = Long.MAX_VALUE;
            if (repeated) {
                repeated = false;
                secondAnswerBy = nowNanos + limits.secondAnswer().toNanos();
            }
            schedule(nowNanos);
        }
        return answer;
    }

    /** The offer that is due, if it would tell the client anything. */
    Optional<String> poll(long nowNanos) {
        if (nowNanos >= repeatAt) {
            repeatAt = Long.MAX_VALUE;
            repeated = true;
            return Optional.of(offer(negotiation.offer(), nowNanos));
        }
        if (nowNanos < offerAt) {
            return Optional.empty();
        }
        offerAt = Long.MAX_VALUE;
        if (takeoverOfferDue) {
            takeoverOfferDue = false;
            repeatAt = nowNanos + limits.repeated().toNanos(); // resynchronizing SCTP can lose the answer
            secondAnswerBy = nowNanos + limits.secondAnswer().toNanos();
            return Optional.of(offer(negotiation.offer(), nowNanos));
        }
        changed = false;
        boolean due = negotiation.update(wanted) || probing;
        offeredPause = relocation == null ? paused : List.of(); // the next node knows of no pause
        due |= negotiation.pause(offeredPause);
        if (relocation != null) {
            return Optional.of(offerTowards(relocation.offer(), nowNanos));
        }
        due |= negotiation.protectAudio(lossyUplink);
        boolean restarts = next.isPresent();
        if (restarts) {
            negotiation.restartIce(next.get());
            offered = next;
            owed = Optional.empty();
            next = Optional.empty();
        }
        Optional<String> sdp = due || restarts || newStandby
                ? Optional.of(offer(negotiation.offer(), nowNanos))
                : Optional.empty();
        if (probing) {
            needAnswer(nowNanos);
        } else if (!due) {
            answerBy = Long.MAX_VALUE; // no call ends for the sake of a standby or a restart; ICE ends one whose path is dead
        }
        newStandby = false;
        probing = false;
        return sdp;
    }

    /** Who does not answer it stays where he is, for as long as there is nothing else to offer. */
    private String offerTowards(LocalTransport there, long nowNanos) {
        offered = Optional.of(there.ice());
        owed = offered;
        changed = next.isPresent();
        if (!Boolean.getBoolean("offers.unpatched")) { // the one intended difference: these leaked into a later, unrelated offer
            probing = false;
            newStandby = false;
        }
        String sdp = offer(negotiation.offerTowards(there), nowNanos);
        answerBy = isResuming() ? answerBy : Long.MAX_VALUE;
        return sdp;
    }

    /** An offer will go out within the next moments. */
    boolean isDue() {
        return offerAt != Long.MAX_VALUE;
    }

    boolean isLate(long nowNanos) {
        return nowNanos >= answerBy;
    }

    long nextDeadlineNanos() {
        return Math.min(Math.min(offerAt, repeatAt), answerBy);
    }

    private void schedule(long nowNanos) {
        boolean leaves = relocation != null && relocation.isOffered();
        if (changed && !outstanding && !leaves && offerAt == Long.MAX_VALUE) {
            offerAt = Math.max(Math.max(nowNanos + limits.coalescing().toNanos(), restUntil), secondAnswerBy);
        }
    }

    private String offer(String sdp, long nowNanos) {
        outstanding = true;
        // Who only sends may not know re-offers, and misses nothing if its path comes back by itself.
        boolean optional = offered.isPresent() && !member.role().receives() && !isResuming();
        answerBy = optional ? Long.MAX_VALUE : nowNanos + limits.answered().toNanos();
        restUntil = nowNanos
                + Math.min(MAX_REST_NANOS, REST_NANOS_PER_TRACK * Math.max(0, wanted.size() - FREE_TRACKS));
        return sdp;
    }
}
