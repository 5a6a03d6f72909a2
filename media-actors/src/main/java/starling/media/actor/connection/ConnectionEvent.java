package starling.media.actor.connection;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Effect;
import starling.media.actor.command.ConnectionCommand;

/** A message that carries its own handler, which runs on the connection's actor. */
@NullMarked
interface ConnectionEvent extends ConnectionCommand.UntilClosing {
    List<Effect> handle(ClientProtocol protocol, long nowNanos);
}
