package starling.cluster.formation;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.media.port.Threads;

/**
 * Appends the operator's next step to the error of a cluster operation. The called node does this, because the node that refused does
 * not know the call, and may run an older version.
 */
@NullMarked
final class Remedies {
    static final String LOST_MAJORITY = "\"When the majority is lost\" in docs/cluster.md";
    static final String NO_MAJORITY = "Start or reconnect the missing nodes. If they are lost, see " + LOST_MAJORITY;

    private Remedies() {}

    /** @param remedy returns an empty text if the error's own message has the remedy */
    static <T> CompletionStage<T> append(CompletionStage<T> call, Function<ClusterError, String> remedy) {
        return call.exceptionallyCompose(failure -> {
            if (Threads.unwrap(failure) instanceof ClusterException refusal) {
                String text = remedy.apply(refusal.error());
                String message = String.valueOf(refusal.getMessage()).replaceFirst("\\.$", "");
                return CompletableFuture.failedFuture(
                        text.isEmpty() ? refusal : new ClusterException(refusal.error(), message + ". " + text));
            }
            return CompletableFuture.failedFuture(failure);
        });
    }

    static String ofInit(ClusterError error) {
        return error == ClusterError.ALREADY_INITIALIZED
                ? "To add a node to that cluster, call RegisterClusterNode on the new node: starling cluster register MEMBER"
                : ofAny(error);
    }

    /** @param contactRegistered whether the contact is in the called node's own cluster */
    static String ofRegister(ClusterError error, String self, String contact, boolean contactRegistered) {
        String onNewNode = "Call RegisterClusterNode on the new node, and name a member";
        String command = ": starling cluster register " + self;
        return switch (error) {
            case INVALID_NODE_NAME -> onNewNode;
            case ALREADY_INITIALIZED -> contactRegistered
                    ? contact
                            + " is registered too, so there is nothing to do. Only if it has lost its data_dir, purge it, then call RegisterClusterNode on it"
                            + command
                    : onNewNode + ". On " + contact + ", run" + command
                            + ". If " + self + " is the new node, stop it and move its data_dir/ledger away first";
            case NOT_INITIALIZED -> "Name a member as the contact, or form a cluster first with InitCluster";
            case ALREADY_REGISTERED -> "Purge it, then repeat this call. On " + contact
                    + ", run: starling cluster purge " + self;
            default -> ofAny(error);
        };
    }

    static String ofPurge(ClusterError error) {
        return error == ClusterError.NOT_INITIALIZED ? "Call PurgeClusterNode on a member" : ofAny(error);
    }

    private static String ofAny(ClusterError error) {
        return switch (error) {
            case NO_MAJORITY -> NO_MAJORITY;
            case NODE_UNREACHABLE -> "Repeat the call when the nodes reach each other in both directions";
            case OPERATION_IN_PROGRESS -> "Repeat the call when the other operation has ended, within a minute";
            case NODE_NOT_READY -> "Look for the cause in that node's cluster.jsonl, then repeat the call";
            default -> "";
        };
    }
}
