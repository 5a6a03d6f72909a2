package starling.media.actor.connection.path;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import starling.core.signaling.OfferPlan;
import starling.media.engine.MediaEvents;

/** Offers an ICE restart to a client that has lost its path. */
@NullMarked
public interface PathRecovery extends MediaEvents {

    void editPlan(UnaryOperator<OfferPlan> edit);

    @Override
    default void pathLost() {
        editPlan(OfferPlan::withIceRestart);
    }
}
