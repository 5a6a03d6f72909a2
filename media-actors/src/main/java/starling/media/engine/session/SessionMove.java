package starling.media.engine.session;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import starling.core.datachannel.DataChannelsState;
import starling.core.ice.IceCredentials;
import starling.core.ice.IceState;
import starling.core.ice.ServerIceAgent;
import starling.core.media.RemoteTransport;
import starling.core.media.TransportKind;
import starling.core.srtp.SrtpMasterKeys;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.MediaCheckpoint;
import starling.media.engine.MediaState;
import starling.media.engine.MediaStats;
import starling.media.engine.route.SourceTable;
import starling.media.engine.track.MediaOrders;
import starling.media.engine.track.SessionMedia;
import starling.media.engine.way.MediaPath;
import starling.media.engine.way.Outbound;

/**
 * The steps of {@link MediaMoves} for one session, on the node that it leaves and on the one that it comes to. Only a session that takes one has
 * this. Used by the loop's thread alone.
 */
public final class SessionMove {
    /** What of the session comes and goes. */
    interface Session {
        RemoteTransport remote();

        /** By which clients come to this loop over UDP. */
        int port();

        /** Null while it is not up. */
        @Nullable
        SessionMedia media();

        /** Null if the client has none. */
        @Nullable
        SessionDataChannels dataChannels();

        /** It is for this client, without a handshake; returns its data channels. */
        SessionDataChannels open(ExpectedMedia expected);

        /** Its media is up from now on, without tracks; returns it. */
        SessionMedia secure(SrtpMasterKeys keys);

        MediaStats stats();

        /** ICE may have something new. */
        void afterIce(long nowNanos);
    }

    private final Session session;
    private final Outbound out;
    private final ServerIceAgent ice;
    private final PathWatch watch;
    private final SessionDtls dtls;
    private final MediaOrders orders;
    private final SourceTable sources;
    private final SessionStandby standby;
    /** Null unless the client is expected from another node. */
    private @Nullable SessionArrival arrival;
    /** What other nodes have counted. */
    private MediaStats before = MediaStats.EMPTY;
    /** As in {@link ExpectedMedia}; null: it has begun here. */
    private @Nullable Integer turnPort;
    private boolean frozen;
    /** Whether media begins as soon as the former owner is fenced. */
    private boolean early;
    /** The path that the session had when it froze. */
    private @Nullable MediaPath former;

    SessionMove(Session session, Outbound out, ServerIceAgent ice, PathWatch watch, SessionDtls dtls,
            MediaOrders orders,
            SourceTable sources, SessionStandby standby) {
        this.standby = standby;
        this.session = session;
        this.out = out;
        this.ice = ice;
        this.watch = watch;
        this.dtls = dtls;
        this.orders = orders;
        this.sources = sources;
    }

    /** See {@link MediaMoves#announce}. */
    public Optional<ExpectedMedia> announce(long nowNanos) {
        boolean settled = ice.state() == IceState.CONNECTED && watch.isSettled(ice.ufrags().size() > 1, nowNanos);
        SessionMedia media = session.media();
        SessionDataChannels channels = session.dataChannels();
        if (!settled || media == null || channels == null || !channels.canMove()) {
            return Optional.empty();
        }
        channels.prepareToLeave(nowNanos);
        return Optional.of(expected(channels, media.pictures()));
    }

    private ExpectedMedia expected(SessionDataChannels channels, List<ExpectedMedia.Picture> pictures) {
        return new ExpectedMedia(session.remote(), channels.offers(), channels.messaging(), pictures,
                turnPort == null ? session.port() : turnPort, ice.peerNetwork());
    }

    SessionStandby standby() {
        return standby;
    }

    /** See {@link MediaMoves#checkpoint}. */
    public MediaCheckpoint checkpoint(int generation, long nowNanos) {
        SessionMedia media = session.media();
        SessionDataChannels channels = session.dataChannels();
        if (media == null || channels == null) {
            throw new NoSuchElementException("its media is not up");
        }
        standby.onCheckpoint(media, channels);
        return MediaCheckpoint.of(expected(channels, List.of()), state(media, channels.state(nowNanos), nowNanos),
                generation, generation == 0 ? Optional.empty() : media.reserve(standby, nowNanos));
    }

    /** See {@link MediaMoves#confirmCheckpoint}. */
    public void confirmCheckpoint() {
        if (session.media() != null) {
            out.srtp().confirmReservations();
        }
    }

    /** See {@link MediaMoves#releaseIndices}. */
    public void releaseIndices() {
        if (session.media() != null) {
            out.srtp().beginReservations();
            out.srtp().confirmReservations();
        }
    }

    /** See {@link MediaMoves#takeOver}. */
    public void takeOver(MediaCheckpoint checkpoint, IceCredentials client, long ageNanos, long nowNanos) {
        MediaState state = checkpoint.state();
        turnPort = checkpoint.expected().turnPort();
        resumeTransport(state, nowNanos);
        ice.setRemote(client, nowNanos);
        orders.resumeWithNextTracks(() -> resumeSrtp(state), state,
                now -> state.tracks().after(ageNanos + now - nowNanos));
        session.open(checkpoint.expected()).takeOver(state.dataChannels(), nowNanos);
        session.afterIce(nowNanos);
    }

    /** See {@link MediaMoves#resumeEarly}. */
    public void resumeEarly(long nowNanos) {
        early = true;
        afterDtls(nowNanos);
    }

    void afterDtls(long nowNanos) {
        SessionDataChannels channels = session.dataChannels();
        if (early && channels != null && channels.isOwnerFenced()) {
            early = false;
            orders.resumeEarly(nowNanos);
            standby.onResumedEarly();
        }
    }

    private void resumeTransport(MediaState state, long nowNanos) {
        standby.onTakeOver(nowNanos);
        ice.outrank(state.dtls().generation(), nowNanos);
        watch.arrive(out.path() != null, nowNanos);
        before = MediaStats.of(state.counted());
        dtls.resume(state.dtls());
    }

    private SessionMedia resumeSrtp(MediaState state) {
        SessionMedia resumed = session.secure(state.dtls().srtpKeys());
        resumed.resume(state.srtp());
        return resumed;
    }

    /** For a session that has just been opened: see {@link MediaMoves#expect}. */
    public void expect(ExpectedMedia expected, long nowNanos) {
        ice.withholdAnswers();
        await(expected, nowNanos);
    }

    /** See {@link MediaMoves#promote}. */
    public void promote(ExpectedMedia expected, long nowNanos) {
        ice.withholdNomination();
        await(expected, nowNanos);
    }

    private void await(ExpectedMedia expected, long nowNanos) {
        turnPort = expected.turnPort();
        SessionDataChannels channels = session.open(expected);
        channels.expect(nowNanos);
        arrival = new SessionArrival(sources, expected.pictures(), channels, nowNanos);
    }

    /** See {@link MediaMoves#reach}. */
    public void reach(IceCredentials client, CompletableFuture<TransportKind> reply, long nowNanos) {
        arrival().await(reply, nowNanos);
        ice.setRemote(client, nowNanos);
        session.afterIce(nowNanos);
    }

    private SessionArrival arrival() {
        if (arrival == null) {
            throw new NoSuchElementException("it is not expected");
        }
        return arrival;
    }

    /** See {@link MediaMoves#freeze}. */
    public MediaState freeze(long nowNanos) {
        SessionMedia media = session.media();
        SessionDataChannels channels = session.dataChannels();
        if (media == null || channels == null || !channels.canMove()) {
            throw new NoSuchElementException("its data channels are being closed");
        }
        frozen = true;
        former = out.path();
        out.path(null);
        return state(media, channels.freeze(nowNanos), nowNanos);
    }

    private MediaState state(SessionMedia media, DataChannelsState channels, long nowNanos) {
        return new MediaState(dtls.state(), media.srtp(), channels, orders.state(),
                media.state(nowNanos),
                session.stats().counted());
    }

    /** See {@link MediaMoves#thaw}. */
    public void thaw(long nowNanos) {
        SessionMedia media = session.media();
        SessionDataChannels channels = session.dataChannels();
        if (frozen && media != null) {
            frozen = false;
            out.path(former == ice.selected() ? former : null);
            former = null;
            session.afterIce(nowNanos); // takes a path that has come to work meanwhile
            media.repeatLatest(nowNanos);
        }
        if (channels != null) {
            channels.thaw(nowNanos);
        }
    }

    /** See {@link MediaMoves#resume}. */
    public void resume(MediaState state, long nowNanos) {
        SessionArrival over = arrival();
        ice.answerChecks(); // first: with them the client takes this path
        resumeTransport(state, nowNanos);
        orders.resume(resumeSrtp(state), state, nowNanos);
        over.dataChannels().resume(state.dataChannels(), nowNanos);
        arrival = null;
        over.close();
        session.afterIce(nowNanos);
    }

    /** Whether its state is with another node, which may use it: nothing that is protected may leave. */
    boolean isFrozen() {
        return frozen;
    }

    /** Whether the client is not this node's alone, so that it is told nothing. */
    boolean isUnderWay() {
        return frozen || arrival != null;
    }

    /** With what other nodes have counted. */
    MediaStats total(MediaStats here) {
        return here.after(before);
    }

    void onTimer(long nowNanos) {
        if (arrival != null) {
            arrival.onTimer(out.path(), nowNanos);
        }
        SessionMedia media = session.media();
        SessionDataChannels channels = session.dataChannels();
        if (media != null && channels != null) {
            standby.onTimer(media, channels);
        }
    }

    long nextDeadlineNanos() {
        return arrival == null ? Long.MAX_VALUE : arrival.nextDeadlineNanos();
    }

    void close() {
        if (arrival != null) {
            arrival.close();
        }
    }
}
