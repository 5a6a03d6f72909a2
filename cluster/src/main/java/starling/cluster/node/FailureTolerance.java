package starling.cluster.node;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The warning about a cluster that loses its majority with any one node, shared by log, API and commands. */
@NullMarked
public final class FailureTolerance {
    private FailureTolerance() {}

    /** Empty if these registered nodes tolerate a failure, or if there are none. */
    public static Optional<String> warning(List<String> registered) {
        return switch (registered.size()) {
            case 1 -> Optional.of("no failure is tolerated now: " + registered.get(0)
                    + " is the only registered node. Register two more");
            case 2 -> Optional.of("no failure is tolerated now: if " + String.join(" or ", registered)
                    + " stops, the other refuses new connections. Register a third node");
            default -> Optional.empty();
        };
    }
}
