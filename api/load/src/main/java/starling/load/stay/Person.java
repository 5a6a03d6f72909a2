package starling.load.stay;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import starling.load.client.ClientListener;
import starling.load.client.ClientLoop;
import starling.load.client.LoadClient;
import starling.load.media.ClientMedia;

/**
 * Somebody who stays in a call whatever becomes of nodes: connects again when the connection has ended, by whichever URL answers
 * first, as applications do with the SDKs.
 */
public final class Person {
    /** As long as the SDKs wait for a connection. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** After an attempt that failed. */
    private static final Duration PAUSE = Duration.ofMillis(500);
    /** Who has heard somebody so shortly ago is there. */
    private static final long THERE_NANOS = 1_000_000_000L;

    /** Hears what happens to somebody, through all his connections; on the loop's thread. */
    public interface Witness {
        /** @see ClientListener#secured */
        default void secured(LoadClient connection) {}

        default void reOffered() {}

        /** @see ClientListener#restarted */
        default void restarted(long nowNanos) {}

        /** @see ClientListener#followed */
        default void followed(boolean elsewhere, long nowNanos) {}

        /** @see ClientListener#takenOver */
        default void takenOver() {}

        /** The standby that has nominated its path continues the media without a jump, so this was a move. */
        default void promoted(long nowNanos) {}

        /** @param nanos from the last media packet before a takeover to the first after it, including this tool's own pauses */
        default void resumedAfter(long nanos) {}

        /** @see ClientListener#notified */
        default void notified(String event) {}

        /**
         * A media packet has come.
         *
         * @param nanos since the one before
         * @param again whether by another connection
         */
        default void heardAfter(long nanos, boolean again) {}

        /** @param attempt whether it had not been established */
        void ended(String connectionId, boolean attempt, String why);
    }

    private final List<URI> urls;
    private final Supplier<LoadClient> connections;
    private final ClientLoop loop;
    private final Witness witness;
    private @Nullable LoadClient current;
    private CompletableFuture<?> joining = CompletableFuture.completedFuture(null);
    private boolean leaving;
    /** The last media packet, and which connection it came by; of the loop's thread. */
    private long heardNanos;
    private @Nullable LoadClient heardBy;
    /** How long this tool itself had been away by then: who was not listening has not missed anybody. */
    private long stalledNanos;

    /** @param connections all on this loop */
    public Person(List<URI> urls, Supplier<LoadClient> connections, ClientLoop loop, Witness witness) {
        this.urls = urls;
        this.connections = connections;
        this.loop = loop;
        this.witness = witness;
    }

    public synchronized void connect() {
        if (leaving) {
            return;
        }
        LoadClient connection = connections.get();
        current = connection;
        connection.listen(new Listener(connection));
        CompletableFuture<LoadClient> joined = connection.join(urls);
        joining = joined;
        connection.ended().thenAccept(why -> onEnded(connection, joined.isCompletedExceptionally(), why));
        joined.orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS).exceptionally(late -> {
            connection.fail("not connected within " + PATIENCE.toSeconds() + " s");
            return null;
        });
    }

    synchronized boolean isJoining() {
        return !joining.isDone();
    }

    synchronized boolean isConnected() {
        return current != null && joining.isDone() && current.failure() == null;
    }

    private void onEnded(LoadClient connection, boolean attempt, String why) {
        synchronized (this) {
            if (leaving) {
                return;
            }
        }
        connection.leave();
        loop.post(() -> witness.ended(connection.connectionId(), attempt, why));
        if (attempt) {
            CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS).execute(this::connect);
        } else {
            connect();
        }
    }

    private void onHeard(LoadClient connection, long nowNanos) {
        long stalled = loop.stats().stalledNanos;
        if (heardBy != null) {
            witness.heardAfter(Math.max(0, nowNanos - heardNanos - (stalled - stalledNanos)), connection != heardBy);
        }
        if (connection != heardBy) {
            connection.media().mendPictures();
        }
        heardNanos = nowNanos;
        stalledNanos = stalled;
        heardBy = connection;
    }

    /** On the loop's thread. */
    boolean isThere(long nowNanos) {
        return heardBy != null && nowNanos - heardNanos < THERE_NANOS;
    }

    /** The connection by which he has heard last, unless it has ended; on the loop's thread. */
    public Optional<LoadClient> connection() {
        return Optional.ofNullable(heardBy).filter(connection -> connection.failure() == null);
    }

    /** On the loop's thread. */
    Optional<ClientMedia> media() {
        return connection().map(LoadClient::media);
    }

    /** Whether each kind of media that this client sends also arrives from so many others; on the loop's thread. */
    public boolean seesAndHears(int others, long nowNanos) {
        return media().filter(media -> media.sending().stream()
                .allMatch(track -> media.playing(track.kind(), nowNanos) >= others)).isPresent();
    }

    public synchronized void leave() {
        leaving = true;
        if (current != null) {
            current.leave();
        }
    }

    private final class Listener implements ClientListener {
        private final LoadClient connection;
        private boolean resuming;

        Listener(LoadClient connection) {
            this.connection = connection;
        }

        @Override
        public void secured() {
            witness.secured(connection);
        }

        @Override
        public void received(JsonNode message) {
            if (message.path("type").asText().equals("re-offer")) {
                witness.reOffered();
            }
        }

        @Override
        public void heard(long nowNanos) {
            if (resuming) {
                resuming = false;
                if (connection.media().isContinuous()) {
                    witness.promoted(nowNanos);
                } else {
                    connection.media().expectNewSsrcs();
                    witness.resumedAfter(nowNanos - heardNanos);
                }
            }
            onHeard(connection, nowNanos);
        }

        @Override
        public void restarted(long nowNanos) {
            witness.restarted(nowNanos);
        }

        @Override
        public void takenOver() {
            resuming = connection == heardBy;
            witness.takenOver();
        }

        @Override
        public void followed(boolean elsewhere, long nowNanos) {
            witness.followed(elsewhere, nowNanos);
        }

        @Override
        public void notified(String event) {
            witness.notified(event);
        }
    }
}
