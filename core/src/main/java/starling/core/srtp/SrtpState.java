package starling.core.srtp;

import java.util.HashMap;
import java.util.Map;

/**
 * How far the indices of a connection's two directions have come, for another node that goes on with its keys. Whoever has handed it over must
 * send nothing any more once that one does: an index that is used twice breaks the cipher.
 *
 * @param sentRtp the highest index by SSRC, as the two of what was received; -1: none yet
 * @param nextRtcp the first index that was not sent
 * @param skippedRtp by SSRC, how far takeovers have moved its index beyond what the receiver is known to have
 */
public record SrtpState(Map<Integer, Long> sentRtp, int nextRtcp, Map<Integer, Long> receivedRtp,
        Map<Integer, Long> receivedRtcp, Map<Integer, Long> skippedRtp) {
    /** More SRTCP packets than a node sends in the three minutes between its last checkpoint and noticing a takeover. */
    private static final int RTCP_RESERVE = 1 << 22;

    public SrtpState {
        skippedRtp = skippedRtp == null ? Map.of() : skippedRtp;
    }

    public SrtpState(Map<Integer, Long> sentRtp, int nextRtcp, Map<Integer, Long> receivedRtp,
            Map<Integer, Long> receivedRtcp) {
        this(sentRtp, nextRtcp, receivedRtp, receivedRtcp, Map.of());
    }

    public static SrtpState of(SrtpSender sender, SrtpReceiver receiver) {
        return new SrtpState(sender.highest(), sender.nextRtcp(), receiver.highestRtp(), receiver.highestRtcp(),
                sender.skipped());
    }

    /** Has two new ones with the same keys go on from here. */
    public void resume(SrtpSender sender, SrtpReceiver receiver) {
        sender.resume(sentRtp, skippedRtp, nextRtcp);
        receiver.resume(receivedRtp, receivedRtcp);
    }

    /**
     * The state that a standby begins with. It must send under no SSRC of the owner but the reserved ones.
     *
     * @throws ArithmeticException if the index has no room left
     */
    public SrtpState forStandby(Map<Integer, SrtpSendContext.Start> reserved) {
        Map<Integer, Long> highest = new HashMap<>();
        Map<Integer, Long> skipped = new HashMap<>();
        reserved.forEach((ssrc, start) -> {
            highest.put(ssrc, start.index() - 1);
            skipped.put(ssrc, (long) start.skipped());
        });
        return new SrtpState(highest, Math.addExact(nextRtcp, RTCP_RESERVE), receivedRtp, receivedRtcp, skipped);
    }
}
