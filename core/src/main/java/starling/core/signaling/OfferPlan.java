package starling.core.signaling;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import starling.core.media.LocalTransport;
import starling.core.media.ReceiveTrack;
import starling.core.media.TrackKey;
import starling.core.sdp.CodecFormat;

/**
 * The content of an offer, as a value. Parts of a connection change the desired plan through {@link ClientProtocol#editPlan}.
 *
 * @param tracks that the client receives, oldest first
 * @param paused the client's own tracks that it must not send
 * @param target the node to which the client migrates
 */
@NullMarked
public record OfferPlan(Map<TrackKey, CodecFormat> tracks, List<ReceiveTrack> paused, Set<Flag> flags,
        Optional<LocalTransport> target) {
    static final OfferPlan EMPTY = new OfferPlan(Map.of(), List.of(), Set.of(), Optional.empty());

    public enum Flag {
        LOSSY_UPLINK, ENCRYPTED_RED,
        // Requests, which the offer that serves them clears.
        ICE_RESTART, NEW_STANDBY, NEW_SSRCS, PROBE, TAKEOVER,
        /** Never desired. The SDP may deviate from such a plan: another node wrote it, or a migration offer turned RED off. */
        PROVISIONAL
    }

    public OfferPlan withPaused(List<ReceiveTrack> own) {
        return new OfferPlan(tracks, own, flags, target);
    }

    /** The client's audio needs redundancy, or no longer does. */
    public OfferPlan withLossyUplink(boolean lossy) {
        return lossy ? with(Flag.LOSSY_UPLINK) : without(Flag.LOSSY_UPLINK);
    }

    /** The client seems to encrypt its RED payloads. */
    public OfferPlan withEncryptedRed() {
        return with(Flag.ENCRYPTED_RED);
    }

    public OfferPlan withIceRestart() {
        return with(Flag.ICE_RESTART);
    }

    /** Forces an offer that must be answered. A client that a standby has taken over does not get it, so its connection ends here. */
    public OfferPlan withProbe() {
        return with(Flag.PROBE);
    }

    /** The SRTP indices of some SSRC are running out. */
    public OfferPlan withNewSsrcs() {
        return with(Flag.NEW_SSRCS);
    }

    OfferPlan withTracks(Map<TrackKey, CodecFormat> remote) {
        return new OfferPlan(remote, paused, flags, target);
    }

    OfferPlan withTarget(Optional<LocalTransport> node) {
        return new OfferPlan(tracks, paused, flags, node);
    }

    OfferPlan with(Flag flag) {
        Set<Flag> next = new HashSet<>(flags);
        return next.add(flag) ? new OfferPlan(tracks, paused, Set.copyOf(next), target) : this;
    }

    OfferPlan without(Flag... cleared) {
        Set<Flag> next = new HashSet<>(flags);
        return next.removeAll(List.of(cleared)) ? new OfferPlan(tracks, paused, Set.copyOf(next), target) : this;
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }
}
