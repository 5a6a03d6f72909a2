package starling.api.invite;

import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the keys of {@code invitation_jwks_url}. Thread-safe, and never blocks. Nimbus's own cache makes its caller wait for the download,
 * which would stall the one thread that checks all tokens.
 */
final class JwksCache {
    /** Between downloads, so that tokens with invented key ids cannot flood the identity service. */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(5);
    /** How long keys stay valid while downloads fail. */
    static final long OUTAGE_NANOS = TimeUnit.HOURS.toNanos(24);
    private static final int DEADLINE_SECONDS = 5;
    private static final Logger LOG = LoggerFactory.getLogger(JwksCache.class);

    private final String url;
    private final Supplier<CompletableFuture<InvitationKeys>> source;
    private final LongSupplier clock;
    private InvitationKeys keys = InvitationKeys.NONE;
    private CompletableFuture<InvitationKeys> download = CompletableFuture.completedFuture(InvitationKeys.NONE);
    /** The latest download with its deadline. Completes normally, after the fields are updated. */
    private CompletableFuture<?> attempt = download;
    private long attemptEndNanos;
    private long successNanos;
    private boolean failed;
    private String logged = "";

    /** Downloads nothing until it is asked. */
    JwksCache(URI url, Supplier<CompletableFuture<InvitationKeys>> source, LongSupplier clock) {
        this.url = withoutQuery(url.toString());
        this.source = source;
        this.clock = clock;
        successNanos = clock.getAsLong();
        attemptEndNanos = successNanos - REFRESH_NANOS;
    }

    /** Starts a download if one is due. After an idle time no key is returned until it has ended, since some may have been revoked. */
    synchronized InvitationKeys keys() {
        long nowNanos = clock.getAsLong();
        if (failed || nowNanos - attemptEndNanos >= REFRESH_NANOS) {
            attempt = refresh();
        }
        boolean stale = nowNanos - attemptEndNanos >= 2 * REFRESH_NANOS || nowNanos - successNanos >= OUTAGE_NANOS;
        return stale ? InvitationKeys.NONE : keys;
    }

    /** Starts a download unless one is running or has just ended. Returns the latest attempt, which never fails. */
    synchronized CompletableFuture<?> refresh() {
        if (attempt.isDone() && clock.getAsLong() - attemptEndNanos >= PAUSE_NANOS) {
            if (download.isDone()) { // one that missed its deadline still holds a thread
                download = source.get();
            }
            attempt = download.copy().orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS).handle(this::ended);
        }
        return attempt;
    }

    /** Whether the service may have keys that could not be fetched. */
    synchronized boolean isOutdated() {
        return failed || !attempt.isDone();
    }

    private synchronized boolean ended(@Nullable InvitationKeys fetched, @Nullable Throwable failure) {
        attemptEndNanos = clock.getAsLong();
        failed = fetched == null;
        if (fetched != null) {
            keys = fetched;
            successNanos = attemptEndNanos;
        }
        String state = !failed
                ? keys.all().toString()
                : failure instanceof CompletionException
                        ? withoutQuery(String.valueOf(failure.getCause()))
                        : "no answer within " + DEADLINE_SECONDS + " s";
        if (!state.equals(logged)) {
            logged = state;
            log(state);
        }
        return failed;
    }

    /** A query may hold an API key. */
    private static String withoutQuery(String text) {
        return text.replaceAll("\\?\\S*", "");
    }

    private void log(String state) {
        if (failed) {
            LOG.warn(
                    "INVITATION-JWKS-FAILED | invitation_jwks_url = {}: {}; check the URL and the service. Keys fetched earlier"
                            + " stay valid for 24 h",
                    url, state);
        } else if (keys.all().isEmpty()) {
            LOG.warn(
                    "INVITATION-JWKS-EMPTY | invitation_jwks_url = {}: no usable key (expected: public signing keys, RSA with"
                            + " 2048 bits or more, or EC); a shared secret belongs in invitation_keys_file",
                    url);
        } else {
            LOG.info("INVITATION-JWKS-RENEWED | url={} keys={}", url, state);
        }
    }
}
