package starling.core.signaling;

import java.util.Optional;
import starling.core.id.SessionId;
import starling.core.member.ChannelCounts;
import starling.core.member.CloseReason;

/** Where a client is served: the answer to {@link Effect.Place}. */
public sealed interface Placement {
    /**
     * On this node.
     *
     * @param session the channel's session; empty if nobody else knows of one
     * @param counts the channel's connections, as far as they had been heard of
     * @param region of this node; empty if it has none
     */
    record Here(Optional<SessionId> session, ChannelCounts counts, String region) implements Placement {
        public Here(Optional<SessionId> session, ChannelCounts counts) {
            this(session, counts, "");
        }

        public Here() {
            this(Optional.empty(), ChannelCounts.NONE);
        }
    }

    /** On another node; {@code location} is that node's signaling URL as its clients reach it. */
    record RedirectTo(String location) implements Placement {}

    /** Nowhere at this moment. */
    record Refused(CloseReason reason) implements Placement {}
}
