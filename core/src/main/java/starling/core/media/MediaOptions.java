package starling.core.media;

import java.util.Optional;

/**
 * The optional RTP features that a client is offered. Crosses nodes when the client moves.
 *
 * @param audioNack lost audio packets are retransmitted, in both directions
 * @param redToReceiver the node may add redundancy (RFC 2198) to the audio that it sends
 * @param playoutDelay for the video that the client receives; empty: the client decides
 */
public record MediaOptions(boolean audioNack, boolean redToReceiver, SenderRed redFromSender, boolean absCaptureTime,
        Optional<PlayoutDelay> playoutDelay) {
    public static final MediaOptions NONE = new MediaOptions(false, false, SenderRed.NEVER, false, Optional.empty());
    /** The defaults of {@code sora.conf}. */
    public static final MediaOptions STANDARD = new MediaOptions(true, true, SenderRed.ON_LOSS, true, Optional.empty());

    /** When a client is asked to add redundancy to its audio. */
    public enum SenderRed {
        ON_LOSS, ALWAYS, NEVER
    }

    public MediaOptions with(Optional<PlayoutDelay> delay) {
        return new MediaOptions(audioNack, redToReceiver, redFromSender, absCaptureTime, delay);
    }

    public MediaOptions withoutRedFromSender() {
        return new MediaOptions(audioNack, redToReceiver, SenderRed.NEVER, absCaptureTime, playoutDelay);
    }

    public MediaOptions withoutRed() {
        return new MediaOptions(audioNack, false, SenderRed.NEVER, absCaptureTime, playoutDelay);
    }
}
