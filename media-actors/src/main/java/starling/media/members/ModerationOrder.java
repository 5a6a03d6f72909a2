package starling.media.members;

import java.util.Optional;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.SessionId;
import starling.media.channel.Moderated;

/**
 * What a node is to put in force for its members of a channel at once. Crosses nodes.
 *
 * @param session that it was decided in
 * @param removal empty: nobody is sent away
 */
public record ModerationOrder(ChannelId channel, SessionId session, Moderated moderated, Optional<Removal> removal) {
    /** @param reason for the client */
    public record Removal(ClientId client, String reason) {}
}
