package starling.cluster.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How many connections a node has and may have.
 *
 * @param connections open now, those whose media is not up yet included
 * @param displaceable those of them that lose their places to newcomers if there are no others
 * @param maxConnections the node's limit; 0 takes nobody
 * @param cpu null from a node of an older release
 */
public record NodePlaces(int connections, int displaceable, int maxConnections,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CpuLoad cpu) {
    public NodePlaces(int connections, int displaceable, int maxConnections) {
        this(connections, displaceable, maxConnections, null);
    }

    /** Whether the limit is reached for certain. */
    public boolean full() {
        return connections - displaceable >= maxConnections;
    }
}
