package starling.media.members;

import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.SessionId;
import starling.core.member.Member;
import starling.media.channel.Moderated;

/**
 * What a node is to put in force for its members of a channel at once. Crosses nodes.
 *
 * @param session that it was decided in
 * @param removal empty: nobody is sent away
 */
public record ModerationOrder(ChannelId channel, SessionId session, Moderated moderated, Optional<Removal> removal) {
    /**
     * @param reason for the client
     * @param sparesHidden whether it is by a moderator, who is not to find out by this who is hidden
     */
    public record Removal(ClientId client, String reason, boolean sparesHidden) {
        public boolean selects(Member member) {
            return member.clientId().equals(client) && !(sparesHidden && member.rights().hidden());
        }
    }
}
