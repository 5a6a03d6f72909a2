package starling.media.engine.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.media.engine.MediaStats;
import starling.media.engine.session.MediaSession;

/** Which loop each session lives on, and the way there for every thread. */
final class SessionHomes {
    /** What is asked of a session by its loop's thread. */
    interface Command {
        void run(MediaLoop loop, MediaSession session);
    }

    private record Home(MediaLoop loop, ChannelId channel) {}

    private final MediaLoop[] loops;
    private final ChannelLoops channelLoops;
    private final Map<ConnectionId, Home> homes = new ConcurrentHashMap<>();

    /** @param busy whether a loop has little CPU left */
    SessionHomes(MediaLoop[] loops, IntPredicate busy) {
        this.loops = loops;
        this.channelLoops = new ChannelLoops(loops.length, busy);
    }

    /** Finds a loop for a newcomer: one that the channel has already, if it has room. */
    MediaLoop enter(ConnectionId connection, ChannelId channel) {
        return enter(connection, channel, 0);
    }

    /** The same, but not the one with this UDP port unless there is no other. */
    MediaLoop enter(ConnectionId connection, ChannelId channel, int avoidedPort) {
        int avoided = IntStream.range(0, loops.length).filter(i -> loops[i].sessions().flows().port() == avoidedPort)
                .findFirst().orElse(-1);
        MediaLoop loop = loops[channelLoops.enter(channel, avoided)];
        homes.put(connection, new Home(loop, channel));
        return loop;
    }

    void leave(ConnectionId connection) {
        Home home = homes.remove(connection);
        channelLoops.leave(home.channel, home.loop.index());
    }

    /** Null: the session is gone. */
    MediaLoop loopOf(ConnectionId connection) {
        Home home = homes.get(connection);
        return home == null ? null : home.loop;
    }

    /**
     * A connection that is gone swallows commands: its closed event is on the way.
     *
     * @return false: its loop does not keep up
     */
    boolean command(ConnectionId connection, Command command) {
        MediaLoop loop = loopOf(connection);
        return loop == null || loop.commands().offer(() -> {
            MediaSession session = loop.sessions().session(connection);
            if (session != null) {
                command.run(loop, session);
            }
        });
    }

    CompletionStage<MediaStats> stats(ConnectionId connection) {
        CompletableFuture<MediaStats> reply = new CompletableFuture<>();
        MediaLoop loop = loopOf(connection);
        boolean asked = loop != null && loop.commands().offer(() -> {
            MediaSession session = loop.sessions().session(connection);
            if (session == null) {
                reply.completeExceptionally(new NoSuchElementException("connection: " + connection));
            } else {
                answer(reply, session);
            }
        });
        if (!asked) {
            reply.completeExceptionally(new NoSuchElementException("connection: " + connection));
        }
        return reply;
    }

    /** In any case: somebody waits. */
    private static void answer(CompletableFuture<MediaStats> reply, MediaSession session) {
        try {
            reply.complete(session.stats().with(session.videos()));
        } catch (RuntimeException | Error e) {
            reply.completeExceptionally(e);
            throw e;
        }
    }

    /**
     * Of those that are still there.
     *
     * @param copy called on their loops; null: there is nothing
     */
    <T> CompletionStage<Map<ConnectionId, T>> copy(Collection<ConnectionId> connections,
            Function<MediaSession, @Nullable T> copy) {
        Map<MediaLoop, List<ConnectionId>> byLoop = new HashMap<>();
        for (ConnectionId connection : connections) {
            MediaLoop loop = loopOf(connection);
            if (loop != null) {
                byLoop.computeIfAbsent(loop, each -> new ArrayList<>()).add(connection);
            }
        }
        return ManyCopies.of(byLoop, copy);
    }
}
