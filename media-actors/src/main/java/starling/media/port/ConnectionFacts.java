package starling.media.port;

import java.time.Instant;
import java.util.Optional;
import starling.core.id.SessionId;
import starling.core.media.TransportKind;
import starling.core.member.ChannelCounts;
import starling.core.member.Member;

/**
 * A connection and its channel at one moment.
 *
 * @param transport how the client reaches this node; empty if its media never came up
 * @param counts of the channel over all nodes: with a connection that was just created, without one that is gone
 * @param created when its media came up, else {@code at}
 * @param at the moment
 * @param minutes whole minutes since {@code created}
 * @param meter of its media
 * @param moves how often it has moved from node to node
 */
public record ConnectionFacts(Member member, SessionId session, Optional<TransportKind> transport,
        ChannelCounts counts, Instant created, Instant at, long minutes, MediaMeter meter, int moves) {
    /** Of one that is on the node where it began. */
    public ConnectionFacts(Member member, SessionId session, Optional<TransportKind> transport, ChannelCounts counts,
            Instant created, Instant at, long minutes, MediaMeter meter) {
        this(member, session, transport, counts, created, at, minutes, meter, 0);
    }
}
