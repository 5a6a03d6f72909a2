package starling.cluster.node;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;

/**
 * A node's part in its cluster.
 *
 * @param incarnation the number of the membership: changes each time the clustered half starts
 * @param epoch how often the node has become a member, 1 for the first time
 * @param memberSince when it last did, the epoch before the first time
 * @param temporary whether it is not registered
 * @param region empty if the node has none, or its release knows none
 */
public record NodeMembership(long incarnation, long epoch, Instant memberSince, boolean temporary,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String region) {
    public NodeMembership {
        requireNonNull(memberSince, "memberSince");
        region = region == null ? "" : region;
    }

    public NodeMembership(long incarnation, long epoch, Instant memberSince, boolean temporary) {
        this(incarnation, epoch, memberSince, temporary, "");
    }
}
