package starling.media.engine.session;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import starling.core.media.TransportKind;
import starling.media.engine.ExpectedMedia;
import starling.media.engine.route.FetchedAhead;
import starling.media.engine.route.SourceTable;
import starling.media.engine.way.MediaPath;

/** A session's wait for a client that comes from another node, until everything is there for it. Used by the loop's thread alone. */
final class SessionArrival {
    private static final long LOOK_NANOS = 5_000_000L;
    /** Of a picture that stands still nothing comes. */
    private static final long PICTURES_NANOS = 300_000_000L;
    /** For those that begin in their past: well within the three seconds that the other node waits. */
    private static final long CATCH_UP_NANOS = 2_000_000_000L;

    private final FetchedAhead pictures;
    private final SessionDataChannels dataChannels;
    private final long sinceNanos;
    /** Null unless somebody waits. */
    private @Nullable CompletableFuture<TransportKind> reached;
    private long lookNanos = Long.MAX_VALUE;

    SessionArrival(SourceTable sources, List<ExpectedMedia.Picture> pictures, SessionDataChannels dataChannels,
            long nowNanos) {
        this.pictures = new FetchedAhead(sources, pictures);
        this.dataChannels = dataChannels;
        this.sinceNanos = nowNanos;
    }

    /** @param reply completed when the client could be served */
    void await(CompletableFuture<TransportKind> reply, long nowNanos) {
        reached = reply;
        lookNanos = nowNanos;
    }

    /** @param path null while none works */
    void onTimer(@Nullable MediaPath path, long nowNanos) {
        if (reached == null) {
            return;
        }
        lookNanos = nowNanos + LOOK_NANOS;
        if (path != null && hasPictures(nowNanos - sinceNanos) && dataChannels.isListening(nowNanos)) {
            reached.complete(path.kind());
            reached = null;
            lookNanos = Long.MAX_VALUE;
        }
    }

    private boolean hasPictures(long waitedNanos) {
        return pictures.catchesUp() ? waitedNanos >= CATCH_UP_NANOS : pictures.flows() || waitedNanos >= PICTURES_NANOS;
    }

    SessionDataChannels dataChannels() {
        return dataChannels;
    }

    long nextDeadlineNanos() {
        return lookNanos;
    }

    /** The client is here, or does not come. */
    void close() {
        pictures.close();
        if (reached != null) {
            reached.completeExceptionally(new NoSuchElementException("the session has ended"));
        }
    }
}
