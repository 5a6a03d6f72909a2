package starling.media.engine.node;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.ice.IceCredentials;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.LocalTransport;
import starling.core.media.TransportKind;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.MediaCheckpoint;
import starling.media.engine.MediaCloseReason;
import starling.media.engine.MediaEvents;
import starling.media.engine.MediaMoves;
import starling.media.engine.MediaState;
import starling.media.engine.loop.TimerWheel;
import starling.media.engine.relay.RelayNode;
import starling.media.engine.relay.Whereabouts;
import starling.media.engine.session.MediaSession;

/** Takes the steps of a move to the loop of its session, and has all loops fetch a connection's tracks where it is. Thread safe. */
final class LoopMoves implements MediaMoves {
    private static final Logger LOG = LoggerFactory.getLogger(LoopMoves.class);
    /** By then a channel has said where its member went, if it has members here. */
    private static final long TOLD_NANOS = 30_000_000_000L;

    /** Opens a session on that loop as {@link MediaNode#open} does, with candidates for TCP, too. */
    interface Opener {
        LocalTransport open(MediaLoop loop, ConnectionId connection, ChannelId channel, MediaEvents events,
                SessionHomes.Command first);
    }

    private interface Question<T> {
        void ask(MediaSession session, CompletableFuture<T> reply, long nowNanos);
    }

    private final List<MediaLoop> loops;
    private final SessionHomes homes;
    private final RelayNode relay;
    private final Whereabouts whereabouts;
    private final Opener opener;

    LoopMoves(List<MediaLoop> loops, SessionHomes homes, RelayNode relay, Opener opener) {
        this.loops = loops;
        this.homes = homes;
        this.relay = relay;
        this.whereabouts = relay.whereabouts();
        this.opener = opener;
    }

    @Override
    public CompletionStage<Optional<ExpectedMedia>> announce(ConnectionId connection) {
        return ask(connection, (session, reply, nowNanos) -> reply.complete(session.move().announce(nowNanos)));
    }

    @Override
    public CompletionStage<?> vacated(ConnectionId connection) {
        return ask(connection, (session, reply, nowNanos) -> reply.complete(false)).exceptionally(gone -> true);
    }

    @Override
    public LocalTransport expect(ConnectionId connection, ChannelId channel, ExpectedMedia expected,
            MediaEvents events) {
        return opener.open(enter(connection, channel, expected.turnPort()), connection, channel, events,
                (loop, session) -> session.move().expect(expected, loop.tools().nowNanos()));
    }

    @Override
    public LocalTransport standBy(ConnectionId connection, ChannelId channel, int turnPort, int network,
            IceCredentials server,
            IceCredentials client, MediaEvents events) {
        return opener.open(enter(connection, channel, turnPort), connection, channel, events,
                (loop, session) -> session.standBy(server, client, network)).named(server);
    }

    private MediaLoop enter(ConnectionId connection, ChannelId channel, int turnPort) {
        if (homes.loopOf(connection) != null) {
            throw new IllegalStateException("it has a media session here already");
        }
        // Chromium takes all that comes from its TURN server's port for TURN: on that loop it would stay with TCP.
        return homes.enter(connection, channel, relay.isOrigin(connection) ? turnPort : 0);
    }

    @Override
    public CompletionStage<MediaCheckpoint> checkpoint(ConnectionId connection, int generation) {
        return ask(connection,
                (session, reply, nowNanos) -> reply.complete(session.move().checkpoint(generation, nowNanos)));
    }

    @Override
    public void confirmCheckpoint(ConnectionId connection) {
        homes.command(connection, (loop, session) -> session.move().confirmCheckpoint());
    }

    @Override
    public void releaseIndices(ConnectionId connection) {
        homes.command(connection, (loop, session) -> session.move().releaseIndices());
    }

    @Override
    public void promote(ConnectionId connection, ExpectedMedia expected) {
        insist(connection, (loop, session) -> session.move().promote(expected, loop.tools().nowNanos()));
    }

    @Override
    public CompletionStage<TransportKind> reach(ConnectionId connection, IceCredentials client) {
        return ask(connection, (session, reply, nowNanos) -> session.move().reach(client, reply, nowNanos));
    }

    @Override
    public CompletionStage<MediaState> freeze(ConnectionId connection) {
        return ask(connection, (session, reply, nowNanos) -> {
            MediaState state = session.move().freeze(nowNanos);
            review(connection, whereabouts.hold(connection));
            reply.complete(state);
        });
    }

    @Override
    public void thaw(ConnectionId connection) {
        insist(connection, (loop, session) -> session.move().thaw(loop.tools().nowNanos()));
    }

    @Override
    public void resume(ConnectionId connection, MediaState state) {
        continueHere(connection, (loop, session) -> session.move().resume(state, loop.tools().nowNanos()));
    }

    @Override
    public void takeOver(ConnectionId connection, MediaCheckpoint checkpoint, IceCredentials client, long ageNanos) {
        continueHere(connection,
                (loop, session) -> session.move().takeOver(checkpoint, client, ageNanos, loop.tools().nowNanos()));
    }

    @Override
    public void resumeEarly(ConnectionId connection) {
        homes.command(connection, (loop, session) -> session.move().resumeEarly(loop.tools().nowNanos()));
    }

    @Override
    public void suspend(ConnectionId connection) {
        insist(connection, (loop, session) -> session.orders().suspend(loop.tools().nowNanos()));
    }

    @Override
    public void dismiss(ConnectionId connection) {
        insist(connection, (loop, session) -> loop.sessions().close(session, MediaCloseReason.CLOSED));
    }

    private void continueHere(ConnectionId connection, SessionHomes.Command how) {
        insist(connection, (loop, session) -> {
            try {
                how.run(loop, session);
            } catch (RuntimeException e) {
                LOG.warn("MOVED-IN-VAIN | connection_id={} cannot go on with what the other node has handed over",
                        connection, e);
                loop.sessions().close(session, MediaCloseReason.DTLS_FAILED);
                return;
            }
            review(connection, whereabouts.hold(connection));
        });
    }

    @Override
    public void leave(ConnectionId connection, int nodeKey) {
        insist(connection, (loop, session) -> {
            // A session that a standby has taken over was never frozen. Its channel may have told the new node too early to fetch from it.
            whereabouts.hold(connection);
            whereabouts.goes(connection, nodeKey);
            loop.tools().timers().schedule(
                    new TimerWheel.Timer(now -> review(connection, whereabouts.stale(connection))),
                    loop.tools().nowNanos() + TOLD_NANOS);
            loop.sessions().close(session, MediaCloseReason.CLOSED);
        });
    }

    /** A session has left its loop, for whatever reason. */
    void ended(ConnectionId connection) {
        review(connection, whereabouts.ended(connection));
    }

    /** See {@link MediaNode#locate}. */
    void locate(ConnectionId connection, OptionalInt nodeKey) {
        review(connection, whereabouts.tell(connection, nodeKey));
    }

    /**
     * The loop that fetches for the others goes first: two that had it from each other for a moment would pass its packets round.
     *
     * @param elsewhere whether the connection is on another node than before, so that its tracks are fetched anew
     */
    private void review(ConnectionId connection, boolean elsewhere) {
        if (!elsewhere) {
            return;
        }
        MediaLoop first = loops.get(relay.homeOf(connection));
        Stream.concat(Stream.of(first), loops.stream().filter(loop -> loop != first))
                .forEach(loop -> loop.commands().tell(() -> loop.sources().relocate(connection)));
    }

    /** Behind the commands before it, so that a session freezes after it was given all that it is to send. */
    private <T> CompletionStage<T> ask(ConnectionId connection, Question<T> question) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        MediaLoop loop = homes.loopOf(connection);
        if (loop == null || !loop.commands().offer(() -> answer(loop, connection, question, reply))) {
            reply.completeExceptionally(new NoSuchElementException("its media is gone, or its loop does not keep up"));
        }
        return reply;
    }

    private static <T> void answer(MediaLoop loop, ConnectionId connection, Question<T> question,
            CompletableFuture<T> reply) {
        MediaSession session = loop.sessions().session(connection);
        try {
            if (session == null) {
                throw new NoSuchElementException("its media is gone");
            }
            question.ask(session, reply, loop.tools().nowNanos());
        } catch (RuntimeException e) {
            reply.completeExceptionally(e);
        }
    }

    /** For what may not be refused: once for each move. In its turn as long as the loop keeps up. */
    private void insist(ConnectionId connection, SessionHomes.Command command) {
        MediaLoop loop = homes.loopOf(connection);
        if (loop != null && !homes.command(connection, command)) {
            loop.commands().tell(() -> Optional.ofNullable(loop.sessions().session(connection))
                    .ifPresent(session -> command.run(loop, session)));
        }
    }
}
