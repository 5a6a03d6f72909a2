package starling.load.media;

import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.core.stream.TransportCcRecorder;
import starling.load.stats.DownlinkStats;

/**
 * A receiver's thin line, and what the server is told of it: every 100 ms, as browsers do, which packets arrived when. Belongs to one media
 * loop.
 */
public final class Downlink {
    private static final long REPORT_NANOS = 100_000_000L;

    /**
     * How thin it is, and what was negotiated for it.
     *
     * @param kbps 0 = unlimited
     * @param transportCcId of the header extension with the numbers that are reported; -1 = there are none
     * @param repairPayloadType of RTX; -1 = there is none
     */
    public record Line(int kbps, int transportCcId, int repairPayloadType) {}

    private final ThinLine line;
    private final DownlinkStats stats = new DownlinkStats();
    private final TransportCcRecorder arrivals;
    private Line plan;
    private long mediaSsrc;
    private long nextReportNanos;

    public Downlink(Line plan) {
        this.plan = plan;
        this.line = new ThinLine(plan.kbps());
        // Without a limit, a long gap is a standby's jump and no loss.
        this.arrivals = new TransportCcRecorder(plan.kbps() == 0);
    }

    /** After a re-offer; the rate stays. */
    public void renegotiate(Line next) {
        plan = next;
    }

    /** A datagram from the server. */
    public void enter(byte[] b, int len, boolean counts, long nowNanos) {
        if (!line.enter(b, len, nowNanos) && counts) {
            stats.dropped++;
        }
    }

    /** See {@link ThinLine#leave}. */
    public long leave(ThinLine.Exit exit, long nowNanos) {
        return line.leave(exit, nowNanos);
    }

    /** An authentic RTP packet arrived; false: it only repeats another one. */
    boolean isNew(byte[] b, int off, int len, boolean counts, long arrivalNanos) {
        long number = RtpExtensions.unsigned(b, off, plan.transportCcId());
        if (number >= 0) {
            arrivals.onPacket((int) number, arrivalNanos);
            mediaSsrc = RtpHeader.ssrc(b, off);
        }
        boolean repeat = RtpHeader.payloadType(b, off) == plan.repairPayloadType();
        if (repeat && counts) {
            stats.repeatedBytes += len;
        }
        return !repeat;
    }

    /**
     * A packet of the window came that is no duplicate.
     *
     * @param stamp position of its {@link PayloadStamp}
     */
    void count(byte[] b, int off, int stamp, long arrivalNanos) {
        stats.delay.add(arrivalNanos - PayloadStamp.sendNanos(b, stamp));
        if (!PayloadStamp.isVideo(b, stamp)) {
            stats.soundPackets++;
            return;
        }
        stats.videoBytes += stamp + PayloadStamp.LENGTH - off;
        stats.frames[PayloadStamp.encoding(b, stamp)] += RtpHeader.marker(b, off) ? 1 : 0;
    }

    /** Writes what is due to be told; returns its length, perhaps 0. */
    int report(byte[] b, long ssrc, long nowNanos) {
        int length = nowNanos < nextReportNanos ? 0 : arrivals.writeFeedback(b, 0, ssrc, mediaSsrc, nowNanos);
        if (length > 0) {
            nextReportNanos = nowNanos + REPORT_NANOS;
        }
        return length;
    }

    DownlinkStats stats() {
        return stats;
    }
}
