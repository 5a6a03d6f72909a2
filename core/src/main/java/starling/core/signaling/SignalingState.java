package starling.core.signaling;

import java.util.List;
import java.util.Optional;
import starling.core.member.RemoteTrack;
import starling.core.sdp.NegotiationState;
import starling.core.terms.ServiceOverrides;

/**
 * The conversation with a client that speaks by data channel alone, for another node that goes on with it.
 *
 * @param rpcMethods that the client may call
 * @param peers all that it should receive
 * @param lifetimeNanos what is left of it; empty: it has no limit
 */
public record SignalingState(NegotiationState negotiation, ServiceOverrides service, List<String> rpcMethods,
        List<RemoteTrack> peers, Optional<Long> lifetimeNanos) {}
