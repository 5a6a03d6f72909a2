package starling.core.audio;

import starling.core.buffer.PacketBuffer;
import starling.core.media.HeaderExtension;
import starling.core.pacing.Pacer;
import starling.core.rtp.RtpExtensions;

/**
 * Decides which redundancy the audio to one receiver gets. A packet repeats at most one earlier packet, from as far back as the bursts are long.
 * Not thread safe.
 */
public final class RedundancyControl {
    /** Less loss is left to retransmission. */
    public static final int MIN_LOSS_PERCENT = 2;
    /** For all tracks together. */
    static final long MAX_KBPS = 400;
    /** Opus at the default rate, with RED's headers. */
    private static final long SPEAKER_KBPS = 70;
    private static final int ESTIMATE_PERCENT = 25;
    private static final long BURST_NANOS = 200_000_000L;
    /** In -dBov (RFC 6464): quieter audio is background noise. */
    private static final int QUIET_LEVEL = 50;
    private static final int MAX_PAUSE_SECONDS = 32;
    private static final double FADE = 0.9;

    private final Pacer budget = new Pacer(100, BURST_NANOS);
    private boolean needsFec;
    /** Doubles each time that congestion interrupts the redundancy, which may have caused it. */
    private int pauseSeconds = 1;
    private int calmSeconds;
    /** Of the last seconds, fading. */
    private double requested;
    private double requestedBursts;
    private int distance;
    private long packets;
    private long bytes;

    /**
     * A receiver's downlink in the last second.
     *
     * @param audioKbps without redundancy
     * @param estimateKbps of the bandwidth
     * @param spareKbps what neither video nor plain audio needs
     * @param retransmits whether the audio has NACK
     */
    public record Link(long audioKbps, long estimateKbps, long spareKbps, boolean retransmits) {
        public static Link withoutVideo(long audioKbps) {
            return new Link(audioKbps, MAX_KBPS, MAX_KBPS, true);
        }
    }

    /** The receiver has requested a lost packet for the first time. */
    void onRequested(boolean beginsBurst) {
        requested++;
        requestedBursts += beginsBurst ? 1 : 0;
    }

    public void onSecond(LossMeter loss, Link link) {
        calmSeconds = loss.isCongested() ? 0 : calmSeconds + 1;
        if (loss.isCongested() && distance > 0) {
            pauseSeconds = Math.min(MAX_PAUSE_SECONDS, 2 * pauseSeconds);
        } else if (calmSeconds > 2 * MAX_PAUSE_SECONDS) {
            pauseSeconds = 1;
        }
        long kbps = loss.percent() < MIN_LOSS_PERCENT || calmSeconds < pauseSeconds ? 0 : budgetKbps(loss, link);
        budget.rate(1_000 * kbps);
        needsFec = loss.isHeavy() || kbps <= link.audioKbps();
        // With heavy loss, in-band FEC already repeats the previous packet.
        long burst = Math.max(loss.isHeavy() ? 2 : 1, Math.round(requested / Math.max(1, requestedBursts)));
        distance = kbps == 0 ? 0 : (int) Math.min(RedBlocks.MAX_DISTANCE, burst);
        requested *= FADE;
        requestedBursts *= FADE;
    }

    /** Redundancy takes bandwidth from the video only where retransmission is not enough. */
    private long budgetKbps(LossMeter loss, Link link) {
        long kbps = link.spareKbps() >= SPEAKER_KBPS ? link.spareKbps() : 0;
        if (loss.isHeavy() || !loss.hasShortRtt() || !link.retransmits()) {
            kbps = Math.max(kbps, link.estimateKbps() * ESTIMATE_PERCENT / 100);
        }
        return Math.min(MAX_KBPS, loss.isHeavy() ? Math.max(kbps, SPEAKER_KBPS) : kbps);
    }

    /** Whether RED leaves so much loss that the senders should add in-band FEC, which needs no bandwidth. */
    public boolean needsFec() {
        return needsFec;
    }

    /** How many packets back the repeated one is; 0 = no redundancy. */
    public int distance() {
        return distance;
    }

    /** The same for one packet. Quiet audio leaves half of the budget's burst to speech. */
    int distanceFor(PacketBuffer packet, long nowNanos) {
        if (distance == 0) {
            return 0;
        }
        long level = RtpExtensions.unsigned(packet.bytes, packet.offset, HeaderExtension.AUDIO_LEVEL.id());
        boolean quiet = level >= 0 && (level & 0x7F) > QUIET_LEVEL;
        return budget.admits(quiet ? nowNanos - BURST_NANOS / 2 : nowNanos) ? distance : 0;
    }

    void onSent(int redundantBytes, long nowNanos) {
        budget.onSent(redundantBytes, nowNanos);
        packets++;
        bytes += redundantBytes;
    }

    /** Sent with redundancy. */
    public long packets() {
        return packets;
    }

    /** Added to them. */
    public long bytes() {
        return bytes;
    }
}
