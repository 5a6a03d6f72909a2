package starling.core.audio;

import starling.core.buffer.PacketBuffer;
import starling.core.media.HeaderExtension;
import starling.core.pacing.Pacer;
import starling.core.rtp.RtpExtensions;

/** Decides how much redundancy the audio to one receiver gets: by its loss, within a budget, and less while its downlink is congested. */
public final class RedundancyControl {
    /** Each so much loss adds a block. */
    public static final int PERCENT_PER_BLOCK = 2;
    /** For all tracks together: two speakers at 64 kbit/s with three blocks each. */
    static final long BUDGET_BPS = 400_000;
    private static final long BURST_NANOS = 200_000_000L;
    /** In -dBov (RFC 6464): quieter audio is background noise. */
    private static final int QUIET_LEVEL = 50;
    private static final int CALM_SECONDS_PER_BLOCK = 5;

    private final Pacer budget = new Pacer(100, BURST_NANOS);
    /** What congestion allows. */
    private int allowed = RedBlocks.MAX_DEPTH;
    private int calmSeconds;
    private int depth;
    private long packets;
    private long bytes;

    public RedundancyControl() {
        budget.rate(BUDGET_BPS);
    }

    public void onSecond(LossMeter loss) {
        calmSeconds = loss.isCongested() ? 0 : calmSeconds + 1;
        if (loss.isCongested()) {
            allowed = Math.max(0, allowed - 1);
        } else if (calmSeconds % CALM_SECONDS_PER_BLOCK == 0) {
            allowed = Math.min(RedBlocks.MAX_DEPTH, allowed + 1);
        }
        depth = Math.min(allowed, loss.percent() / PERCENT_PER_BLOCK);
    }

    /** How many earlier packets each packet repeats. */
    public int depth() {
        return depth;
    }

    /** The same for one packet. Quiet audio leaves half of the budget's burst to speech. */
    int depthFor(PacketBuffer packet, long nowNanos) {
        if (depth == 0) {
            return 0;
        }
        long level = RtpExtensions.unsigned(packet.bytes, packet.offset, HeaderExtension.AUDIO_LEVEL.id());
        boolean quiet = level >= 0 && (level & 0x7F) > QUIET_LEVEL;
        return budget.admits(quiet ? nowNanos - BURST_NANOS / 2 : nowNanos) ? depth : 0;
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
