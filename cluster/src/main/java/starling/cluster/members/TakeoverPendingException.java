package starling.cluster.members;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;

/** No node serves the connection or channel at the moment, but a standby may continue it. */
@NullMarked
public final class TakeoverPendingException extends ClusterException {
    private static final long serialVersionUID = 1L;

    public TakeoverPendingException(ConnectionId connection) {
        super(ClusterError.NODE_UNREACHABLE, "connection " + connection
                + " may be waiting for its standby to take over (expected: a node that serves it; call again)");
    }

    public TakeoverPendingException(ChannelId channel) {
        super(ClusterError.NODE_UNREACHABLE, "channel " + channel
                + " is waiting for its standby to take over (expected: a node that serves it; call again)");
    }

    /** For operations that also apply to a pending connection: runs {@code instead} if the call fails for this reason. */
    public static <T> CompletionStage<T> recover(CompletionStage<T> call, Supplier<CompletionStage<T>> instead) {
        return call.exceptionallyCompose(
                failure -> failure instanceof TakeoverPendingException
                        || failure.getCause() instanceof TakeoverPendingException
                                ? instead.get()
                                : CompletableFuture.failedStage(failure));
    }
}
