package starling.core.signaling;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import starling.core.id.ConnectionId;
import starling.core.id.RegionName;
import starling.core.json.Fields;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;
import starling.core.member.FilterReader;
import starling.core.member.ForwardingFilter;
import starling.core.member.MediaTerms;
import starling.core.member.Member;
import starling.core.rights.Rights;
import starling.core.rights.WaitTerms;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthQuestion;
import starling.core.terms.AuthVerdict;
import starling.core.terms.CloseText;
import starling.core.terms.ConnectReader;
import starling.core.terms.ConnectRequest;
import starling.core.terms.Resume;
import starling.core.terms.SignalingSettings;
import starling.core.terms.Terms;

/**
 * How a client comes in, from its {@code connect} to the member that its channel takes in: it is placed, somebody says whether it may
 * enter and on what terms, and where that may have changed its place, it is placed again. Part of {@link ClientProtocol}, which is over
 * if the effects end with {@link Effect.Close}.
 */
final class Arrival {
    /** A placement is asked for again if the client came into its channel later than that: homes move on after 10 s. */
    private static final long PLACEMENT_NANOS = 5_000_000_000L;

    /** An older {@code reconnect.js} ends an attempt after 15 s. */
    private static final Duration RECONNECTOR_WAIT = Duration.ofSeconds(12);

    private enum Step {
        /** Waiting for {@code connect}. */
        NEW,
        /** Waiting for {@link #placed}. */
        PLACING,
        /** Waiting for {@link #authorized}. */
        AUTHORIZING,
        /** Waiting for {@link #opened}. */
        OPENING,
        /** The channel has the member. */
        DONE
    }

    private final SignalingSettings settings;
    private final ConnectionId id;
    private Step step;
    private long stepBy;
    private ConnectRequest request;
    private Optional<Resume> resume = Optional.empty();
    private long askedNanos;
    /** Whether the channel was not in use when the client came: nothing was begun for a stranger. */
    private boolean unused;
    private String region = "";
    /** Whether it was asked to be placed here as if it had been redirected, although it was not. */
    private boolean staying;
    /** Whether the node has ceased to serve between the placement and the offer. */
    private boolean interrupted;
    private boolean agent;
    private boolean byOffer;
    /** Whether the client has used the older field for a single filter. */
    private boolean singleFilter;
    private Terms terms;
    private Member member;
    private long lifetimeEnd = Long.MAX_VALUE;

    Arrival(SignalingSettings settings, ConnectionId id, long nowNanos) {
        this.settings = settings;
        this.id = id;
        enter(Step.NEW, settings.limits().connect(), nowNanos);
    }

    /** Whether the client has not said {@code connect} yet. */
    boolean isAwaited() {
        return step == Step.NEW;
    }

    List<Effect> connect(Fields connect, long nowNanos) {
        resume = Resume.read(connect);
        return connect(connect, new ConnectReader(connect, settings).read(id), nowNanos);
    }

    /** The same for a client that speaks by its offer alone. */
    List<Effect> connectByOffer(Fields connect, long nowNanos) {
        byOffer = true;
        return connect(connect, new ConnectReader(connect, settings).read(id).map(ConnectRequest::inAnySession),
                nowNanos);
    }

    /** The same for an agent. */
    List<Effect> connectAgent(Fields connect, long nowNanos) {
        agent = true;
        resume = Resume.read(connect);
        return connect(connect, new ConnectReader(connect, settings).read(id).map(ConnectRequest::ofAgent), nowNanos);
    }

    private List<Effect> connect(Fields connect, Optional<ConnectRequest> valid, long nowNanos) {
        if (valid.isEmpty()) {
            return List.of(Effect.Close.of(CloseReason.INVALID_CONNECT, connect.blamed().orElseThrow()));
        }
        request = valid.get();
        singleFilter = !connect.has(FilterReader.MANY);
        enter(Step.PLACING, settings.limits().placed(), nowNanos);
        return List.of(new Effect.Find(request.channelId(), request.redirected()));
    }

    /** Who begins a channel stays here, as it was told: it is not to be asked who it is on another node again. */
    private List<Effect> place(boolean gathered, long nowNanos) {
        enter(Step.PLACING, settings.limits().placed(), nowNanos);
        staying = !request.redirected() && unused && !gathered;
        return List.of(new Effect.Place(request.channelId(), request.redirected() || staying, gathered, regions()));
    }

    /** The answer to {@link Effect.Find} or {@link Effect.Place}. */
    List<Effect> placed(Placement placement, long nowNanos) {
        if (step != Step.PLACING) {
            return List.of();
        }
        if (placement instanceof Placement.Refused refused) {
            if (staying && refused.reason() == CloseReason.CHANNEL_UNAVAILABLE) {
                staying = false; // somebody else has begun the channel on another node meanwhile
                return List.of(new Effect.Place(request.channelId(), false, false, regions()));
            }
            return List.of(Effect.Close.of(refused.reason(),
                    refused.reason() == CloseReason.REGION_UNAVAILABLE ? String.join(",", regions()) : ""));
        }
        if (placement instanceof Placement.RedirectTo elsewhere) {
            return List.of(new Effect.Send(Label.WEBSOCKET, ServerMessages.redirect(elsewhere.location())),
                    Effect.Close.of(CloseReason.REDIRECTED));
        }
        if (terms != null) {
            return open(nowNanos);
        }
        Placement.Here here = (Placement.Here) placement;
        unused = here.session().isEmpty();
        region = here.region();
        return authorize(here.counts(), nowNanos);
    }

    private List<Effect> authorize(ChannelCounts counts, long nowNanos) {
        askedNanos = nowNanos;
        enter(Step.AUTHORIZING, settings.limits().authorized(), nowNanos);
        AuthQuestion question = AuthQuestion.of(request, id, counts, resume);
        if (agent) {
            question.fields().put("starling_agent", true);
        }
        if (byOffer) {
            question.fields().put(request.role().sends() ? "whip" : "whep", true);
        }
        for (ForwardingFilter filter : request.filters().filters()) {
            if (singleFilter) {
                question.fields().set(FilterReader.ONE, filter.json());
            } else {
                question.fields().withArrayProperty(FilterReader.MANY).add(filter.json());
            }
        }
        return List.of(new Effect.Authorize(question));
    }

    /** The answer to {@link Effect.Authorize}. */
    List<Effect> authorized(AuthVerdict verdict, long nowNanos) {
        if (step != Step.AUTHORIZING) {
            return List.of();
        }
        if (verdict instanceof AuthVerdict.Refused refused) {
            CloseReason cause = CloseReason.AUTH_WEBHOOK_REFUSED;
            return List.of(new Effect.Close(cause, cause.code(),
                    CloseText.cut(refused.reason(), AuthAnswer.MAX_REASON_BYTES)));
        }
        if (!(verdict instanceof AuthVerdict.Allowed allowed)) {
            return List.of(Effect.Close.of(CloseReason.AUTH_WEBHOOK_ERROR));
        }
        terms = Terms.of(request, allowed.overrides());
        if (agent) { // many backends give every client the same answer, with video
            terms = new Terms(terms.request().ofAgent(), terms.overrides());
        }
        request = terms.request();
        MediaTerms media = request.media();
        if (!media.audio() && !media.video() && !request.capabilities().dataChannelSignaling()) {
            return List.of(Effect.Close.of(CloseReason.AUTH_WEBHOOK_ERROR, "audio"));
        }
        if (terms.overrides().rights().filter(Rights::hidden).isPresent() && request.role().sends()) {
            return List.of(Effect.Close.of(CloseReason.INVALID_CONNECT, "role: expected recvonly of who is hidden"));
        }
        member = request.member(id, terms.overrides(), settings.names());
        if (resume.isPresent() && allowed.identity().invited()) {
            member = member.withTickets();
        }
        terms.overrides().service().lifetimeSeconds()
                .ifPresent(seconds -> lifetimeEnd = nowNanos + Duration.ofSeconds(seconds).toNanos());
        return isGathered() || unused || nowNanos - askedNanos >= PLACEMENT_NANOS
                || !RegionName.isAllowed(region, regions())
                        ? place(isGathered(), nowNanos)
                        : open(nowNanos);
    }

    private List<String> regions() {
        return request.capabilities().regions();
    }

    private boolean isGathered() {
        return !request.redirected() && terms.overrides().service().affinity().orElse(false);
    }

    private List<Effect> open(long nowNanos) {
        enter(Step.OPENING, settings.limits().authorized(), nowNanos);
        return List.of(new Effect.Open(member));
    }

    WaitTerms waitTerms(String address, long startNanos) {
        Duration limit = resume.map(said -> said.waits() ? WaitTerms.MAX_WAIT : RECONNECTOR_WAIT)
                .or(member.quirks()::offerWait).orElse(WaitTerms.MAX_WAIT);
        return new WaitTerms(terms.overrides().waitingRoom(), agent || byOffer ? Duration.ZERO : limit, startNanos,
                terms.overrides().clientId().isEmpty(), address);
    }

    /** The channel has put the client into its waiting room, and will end the wait. Returns false if the client is not joining. */
    boolean hold(long nowNanos) {
        if (step == Step.OPENING) {
            enter(Step.OPENING, WaitTerms.MAX_WAIT.plus(settings.limits().authorized()), nowNanos);
        }
        return step == Step.OPENING;
    }

    /** The C++ SDK ignores pings before the offer. */
    boolean answersEarlyPings() {
        return resume.filter(Resume::waits).isPresent();
    }

    /** Once it is waited for that the node serves again, by another placement. */
    List<Effect> notServing(long nowNanos) {
        if (step != Step.OPENING || interrupted) {
            return List.of(Effect.Close.of(CloseReason.CLUSTER_NO_MAJORITY));
        }
        interrupted = true;
        return place(isGathered(), nowNanos);
    }

    /** The answer to {@link Effect.Open}: true if it was asked for. */
    boolean opened() {
        if (step != Step.OPENING) {
            return false;
        }
        step = Step.DONE;
        stepBy = Long.MAX_VALUE;
        return true;
    }

    /**
     * The client has entered on another node: there are no {@link #terms} here.
     *
     * @param lifetimeNanos as {@link #lifetimeNanos} has told it there
     */
    void resume(Member entered, Optional<Long> lifetimeNanos, long nowNanos) {
        member = entered;
        step = Step.DONE;
        stepBy = Long.MAX_VALUE;
        lifetimeEnd = lifetimeNanos.map(left -> nowNanos + left).orElse(Long.MAX_VALUE);
    }

    /** What is left of it; empty: it has no limit. */
    Optional<Long> lifetimeNanos(long nowNanos) {
        return lifetimeEnd == Long.MAX_VALUE ? Optional.empty() : Optional.of(lifetimeEnd - nowNanos);
    }

    /** On which the client has entered. */
    Terms terms() {
        return terms;
    }

    /** That the channel has taken in. */
    Member member() {
        return member;
    }

    /** The end by the terms, if the connection has lasted so long. */
    Optional<Effect> expired(long nowNanos) {
        return nowNanos < lifetimeEnd
                ? Optional.empty()
                : Optional.of(Effect.Close.of(CloseReason.LIFETIME_EXPIRED));
    }

    /** The end, if a step has taken too long. */
    Optional<Effect> overdue(long nowNanos) {
        return nowNanos < stepBy ? Optional.empty() : Optional.of(Effect.Close.of(switch (step) {
            case PLACING, OPENING -> CloseReason.CHANNEL_UNAVAILABLE;
            case AUTHORIZING -> CloseReason.AUTH_WEBHOOK_ERROR;
            case NEW, DONE -> CloseReason.SIGNALING_TIMEOUT;
        }));
    }

    long nextDeadlineNanos() {
        return Math.min(stepBy, lifetimeEnd);
    }

    private void enter(Step next, Duration limit, long nowNanos) {
        step = next;
        stepBy = nowNanos + limit.toNanos();
    }
}
