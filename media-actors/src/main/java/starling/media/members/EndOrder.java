package starling.media.members;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.id.SessionId;
import starling.core.member.Member;

/**
 * An API call that ends connections. Crosses nodes.
 *
 * @param session present if the call ends that whole session
 * @param reason JSON text, or empty
 * @param sparesHidden as in {@link ModerationOrder.Removal}
 */
@NullMarked
public record EndOrder(MemberSelection selection, Optional<SessionId> session, String reason, boolean sparesHidden) {
    /** A longer reason is not kept, so that many orders fit into one message. */
    private static final int MAX_REASON_CHARS = 400;

    /** The clocks of nodes need not agree, so an order travels with its age. */
    public record Aged(EndOrder order, long ageMillis) {}

    public EndOrder {
        reason = reason.length() > MAX_REASON_CHARS ? "" : reason;
    }

    public boolean selects(Member member, SessionId in) {
        return selection.selects(member) && session.orElse(in).equals(in)
                && !(sparesHidden && member.rights().hidden());
    }
}
