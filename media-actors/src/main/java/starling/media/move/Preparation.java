package starling.media.move;

import java.net.InetAddress;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.media.engine.ExpectedMedia;

/**
 * The body of {@link MoveRequest.Step#PREPARE}.
 *
 * @param client where it is, as limits by address count it
 */
public record Preparation(ChannelId channel, SessionId session, InetAddress client, ExpectedMedia media) {}
