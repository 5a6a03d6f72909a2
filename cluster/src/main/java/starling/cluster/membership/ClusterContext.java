package starling.cluster.membership;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import starling.cluster.node.NodeTransport;
import starling.media.port.Clocks;

/**
 * What the actors of one clustered actor system work with.
 *
 * @param random thread safe
 */
@NullMarked
public record ClusterContext(ClusterView view, NodeTransport transport, Clocks clocks, RandomGenerator random) {}
