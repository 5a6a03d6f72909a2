package starling.media.port;

import java.util.List;
import java.util.concurrent.CompletionStage;
import starling.core.forwarding.ForwardingTarget;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.settings.AddressRange;

/** Sends what connections of this node send to other programs, as plain RTP. Any thread; never blocks. */
public interface RtpForwardingPort {

    /** What has come of a start. */
    sealed interface Outcome {}

    /**
     * It has begun.
     *
     * @param sdp for the receiver; completes within two seconds
     */
    record Begun(CompletionStage<String> sdp) implements Outcome {}

    /** @param cause of {@link Refusal#NO_WAY}, as the system tells it; of {@link Refusal#FORWARDED} the present target; else empty */
    record Refused(Refusal refusal, String cause) implements Outcome {}

    /** Why nothing is forwarded. */
    enum Refusal {
        /** There is no such connection in this channel here. */
        NO_CONNECTION,
        /** It sends neither audio nor video. */
        NOTHING_SENT,
        /** Its media is end-to-end encrypted. */
        ENCRYPTED,
        /** Its RTP is forwarded already. */
        FORWARDED,
        /** This node cannot send to that address. */
        NO_WAY
    }

    /** Where RTP may be sent to; empty: everywhere. */
    List<AddressRange> addresses();

    /** Forwards until {@link #stop} or the connection's end. */
    Outcome start(ChannelId channel, ConnectionId connection, ForwardingTarget target);

    /** False: there was nothing to stop. */
    boolean stop(ChannelId channel, ConnectionId connection);
}
