package starling.core.signaling;

import java.util.List;
import starling.core.media.LocalTransport;

/**
 * A conversation that can go on on another node ({@code docs/signaling.md}, "Moving to another node"). Between {@link #leadTo} and {@link #stay}
 * nothing else is offered.
 */
public interface Movable {
    /**
     * The client is to look for the node that is found there; {@link Effect.Follows} comes when it does.
     *
     * @return false: not now, as ICE is to begin anew here
     */
    boolean leadTo(LocalTransport there, long nowNanos);

    /** It does not move after all, however far it has got. */
    List<Effect> stay(long nowNanos);

    Renegotiation offers();

    /** After {@link Effect.Follows}, or for a standby. */
    SignalingState state(long nowNanos);
}
