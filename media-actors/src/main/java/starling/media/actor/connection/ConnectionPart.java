package starling.media.actor.connection;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.signaling.Effect;
import starling.core.signaling.Label;
import starling.media.actor.command.ConnectionCommand;
import starling.media.move.Handover;
import starling.media.move.Late;

/** A feature with state in one connection. All methods run on the connection's actor. */
@NullMarked
public interface ConnectionPart {

    /** Gets each message that the connection's state accepts, before the actor's own handler. */
    List<Effect> onMessage(ConnectionCommand message);

    /** Called after each such message. Returns the effects to execute now. */
    List<Effect> filter(List<Effect> wanted);

    /** The connection has come from another node. */
    default List<Effect> onArrived(ArrivalPlace here, Handover handover, Late late) {
        return List.of();
    }

    /** False if the client already has this notification or push. */
    default boolean isNew(Label label, String json) {
        return true;
    }

    /** The actor stops, in any state. */
    void stop();
}
