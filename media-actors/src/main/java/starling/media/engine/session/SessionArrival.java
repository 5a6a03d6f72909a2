package starling.media.engine.session;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import starling.core.media.SourceKey;
import starling.core.media.TransportKind;
import starling.media.engine.route.FetchedAhead;
import starling.media.engine.route.SourceTable;
import starling.media.engine.way.MediaPath;

/** A session's wait for a client that comes from another node, until everything is there for it. Used by the loop's thread alone. */
final class SessionArrival {
    private static final long LOOK_NANOS = 5_000_000L;
    /** Of a picture that stands still nothing comes. */
    private static final long PICTURES_NANOS = 300_000_000L;

    private final FetchedAhead pictures;
    private final SessionDataChannels dataChannels;
    private final long picturesByNanos;
    /** Null unless somebody waits. */
    private @Nullable CompletableFuture<TransportKind> reached;
    private long lookNanos = Long.MAX_VALUE;

    SessionArrival(SourceTable sources, List<SourceKey> pictures, SessionDataChannels dataChannels, long nowNanos) {
        this.pictures = new FetchedAhead(sources, pictures);
        this.dataChannels = dataChannels;
        this.picturesByNanos = nowNanos + PICTURES_NANOS;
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
        if (path != null && (pictures.flows() || nowNanos >= picturesByNanos) && dataChannels.isListening(nowNanos)) {
            reached.complete(path.kind());
            reached = null;
            lookNanos = Long.MAX_VALUE;
        }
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
