package starling.media.actor.connection;

import akka.actor.typed.javadsl.ActorContext;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.signaling.ClientProtocol;
import starling.core.signaling.Movable;
import starling.media.actor.command.ConnectionCommand;
import starling.media.engine.MediaState;
import starling.media.move.Handover;
import starling.media.port.MovedConnection;
import starling.media.port.NodeContext;

/** A connection as its {@link ConnectionPart}s see it. */
@NullMarked
public record Connection(ActorContext<ConnectionCommand> context, NodeContext node, ClientProtocol protocol,
        ConnectionEffects effects, ConnectionMedia media) {
    public Movable movable() {
        return protocol.movable().orElseThrow();
    }

    public long now() {
        return node.clocks().nanos();
    }

    /** The state for a migration or a standby's checkpoint. */
    public Handover handover(MovedConnection moved, MediaState mediaState, List<String> heard) {
        return new Handover(moved.member(), moved.belonging(), moved.to(), movable().state(now()), mediaState,
                effects.wishes(), heard, media.ice().export(now()));
    }
}
