package starling.media.members;

import java.util.concurrent.CompletableFuture;

/**
 * A request to a feature's part in a channel on this node. It does not cross nodes.
 *
 * @param <P> the part
 * @param <R> the answer
 */
public interface LocalRequest<P, R> {

    Class<P> part();

    /** Runs on the channel's thread. The reply may be completed later; it times out by itself. */
    void answer(P part, CompletableFuture<R> reply);

    /** The answer if the channel is not on this node. */
    R absent();
}
