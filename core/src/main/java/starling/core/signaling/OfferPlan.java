package starling.core.signaling;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.core.media.ReceiveTrack;

/** What the server wants to have agreed with a client. Parts of a connection change it through {@link ClientProtocol#editPlan}. */
@NullMarked
public record OfferPlan(List<ReceiveTrack> paused, boolean lossyUplink, boolean encryptedRed, boolean iceRestart) {
    /** The client is to send none of these tracks, and all others. */
    public OfferPlan withPaused(List<ReceiveTrack> own) {
        return new OfferPlan(own, lossyUplink, encryptedRed, iceRestart);
    }

    /** The client's audio needs redundancy, or no longer does. */
    public OfferPlan withLossyUplink(boolean lossy) {
        return new OfferPlan(paused, lossy, encryptedRed, iceRestart);
    }

    /** The client seems to encrypt its RED payloads. */
    public OfferPlan withEncryptedRed() {
        return new OfferPlan(paused, lossyUplink, true, iceRestart);
    }

    /** The client's path has died, and it has found no other. */
    public OfferPlan withIceRestart() {
        return new OfferPlan(paused, lossyUplink, encryptedRed, true);
    }
}
