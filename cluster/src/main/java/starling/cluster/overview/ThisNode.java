package starling.cluster.overview;

import static java.util.Objects.requireNonNull;

import starling.cluster.drain.NodeDrain;
import starling.cluster.membership.LocalNode;
import starling.media.actor.LocalMembers;
import starling.media.engine.MediaNode;

/**
 * What a node is without its cluster.
 *
 * @param facts what it is called and how it is set up
 * @param registry who is on it
 * @param drain takes it out of service
 */
public record ThisNode(LocalNode facts, LocalMembers registry, MediaNode media, NodeDrain drain) {
    public ThisNode {
        requireNonNull(facts, "facts");
        requireNonNull(registry, "registry");
        requireNonNull(media, "media");
        requireNonNull(drain, "drain");
    }
}
