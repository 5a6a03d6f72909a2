package starling.media.engine.route;

import starling.core.media.MediaKind;

/**
 * Combines the feedback of a source's receivers into one number for its sender, on each loop and node on the way back. For video it is the
 * bandwidth of the weakest receiver in kbit/s. For audio it is the worst loss in percent that only the sender's in-band FEC can repair. 0 asks
 * for nothing.
 *
 * @param weakestKbps the lowest rate that one of several receivers can ask for; 0: only a single receiver can ask
 * @param fecMaxReceivers FEC takes bits from everybody's audio, so a source with more receivers asks for none
 */
public record ReceiverFeedback(int weakestKbps, int fecMaxReceivers) {
    /** Audio: too many receivers. Above every loss, so that it also wins against those of other loops and nodes. */
    public static final int NO_FEC = 255;

    int combine(MediaKind kind, Receiver[] receivers, Sink[] sinks) {
        int count = receivers.length;
        for (Sink sink : sinks) {
            count += sink.hasLine() ? 1 : 0;
        }
        if (kind == MediaKind.AUDIO) {
            return count <= fecMaxReceivers ? worstLoss(receivers, sinks) : fecMaxReceivers == 0 ? 0 : NO_FEC;
        }
        int least = count == 1 || weakestKbps > 0 ? leastKbps(receivers, sinks) : 0;
        return count == 1 || least == 0 ? least : Math.max(least, weakestKbps);
    }

    private static int worstLoss(Receiver[] receivers, Sink[] sinks) {
        int worst = 0;
        for (Receiver receiver : receivers) {
            worst = Math.max(worst, receiver.feedback());
        }
        for (Sink sink : sinks) {
            worst = Math.max(worst, sink.feedback);
        }
        return worst;
    }

    private static int leastKbps(Receiver[] receivers, Sink[] sinks) {
        int least = Integer.MAX_VALUE;
        for (Receiver receiver : receivers) {
            least = receiver.feedback() > 0 ? Math.min(least, receiver.feedback()) : least;
        }
        for (Sink sink : sinks) {
            least = sink.feedback > 0 ? Math.min(least, sink.feedback) : least;
        }
        return least == Integer.MAX_VALUE ? 0 : least;
    }
}
