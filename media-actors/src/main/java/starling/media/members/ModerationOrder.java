package starling.media.members;

import com.fasterxml.jackson.annotation.JsonInclude;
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
 * @param client whose permissions change; empty for a lock, and from nodes of 091de297
 */
public record ModerationOrder(ChannelId channel, SessionId session, Moderated moderated, Optional<Removal> removal,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ClientId> client) {
    public ModerationOrder {
        client = client == null ? Optional.empty() : client;
    }

    public ModerationOrder(ChannelId channel, SessionId session, Moderated moderated, Optional<Removal> removal) {
        this(channel, session, moderated, removal, Optional.empty());
    }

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
