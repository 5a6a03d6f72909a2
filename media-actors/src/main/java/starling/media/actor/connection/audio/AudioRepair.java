package starling.media.actor.connection.audio;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import starling.core.signaling.OfferPlan;
import starling.media.engine.MediaEvents;

/** Switches audio redundancy (RED) on the client's uplink by a re-offer. */
@NullMarked
public interface AudioRepair extends MediaEvents {

    void editPlan(UnaryOperator<OfferPlan> edit);

    @Override
    default void lossyUplink(boolean lossy) {
        editPlan(plan -> plan.withLossyUplink(lossy));
    }

    @Override
    default void encryptedRed() {
        editPlan(OfferPlan::withEncryptedRed);
    }
}
