package starling.cluster.node;

import static java.util.Objects.requireNonNull;

import starling.core.load.LoadLevel;

/**
 * The load of a node's media loops, as other nodes know it.
 *
 * @param percent their mean busy share
 */
public record CpuLoad(LoadLevel level, int percent) {
    public CpuLoad {
        requireNonNull(level, "level");
    }
}
