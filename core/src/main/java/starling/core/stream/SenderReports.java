package starling.core.stream;

import java.nio.charset.StandardCharsets;
import starling.core.rtcp.NtpTime;
import starling.core.rtcp.RtcpWriter;

/** Writes the sender reports of an outgoing stream (RFC 3550 6.4.1) and measures the round trip by their echo (LSR, DLSR). */
final class SenderReports {
    private static final long INITIAL_ROUND_TRIP_NANOS = 50_000_000L;
    private static final int REMEMBERED = 4;
    /** Of a stream that pauses every fifth is enough: in a meeting with spotlight most do. */
    private static final int IDLE_EVERY = 5;

    private final long[] middles = new long[REMEMBERED];
    private final long[] sentAt = new long[REMEMBERED];
    private final RoundTrip roundTrip = new RoundTrip(INITIAL_ROUND_TRIP_NANOS);
    private final byte[] cname;
    private int sent;
    /** Packets at the last time, and how often they have been the same. */
    private long packets = -1;
    private int idle;

    SenderReports(String cname) {
        this.cname = cname.getBytes(StandardCharsets.US_ASCII);
    }

    /** Whether it is time for another one; asked whenever a stream that flows has one. */
    boolean isDue(SendCounters counters) {
        idle = counters.packets == packets ? idle + 1 : 0;
        packets = counters.packets;
        return idle < 2 || idle % IDLE_EVERY == 0;
    }

    /** Writes one, and an SDES packet with the CNAME. {@code rtp} is the moment {@code ntp} on the stream's clock */
    int write(byte[] b, int off, long ssrc, long ntp, long rtp, SendCounters counters, long nowNanos) {
        int slot = sent++ % REMEMBERED;
        middles[slot] = NtpTime.middle(ntp);
        sentAt[slot] = nowNanos;
        int size = RtcpWriter.senderReport(b, off, ssrc, ntp, rtp, counters.packets, counters.octets, 0);
        return size + RtcpWriter.cname(b, off + size, ssrc, cname);
    }

    void onReceiverReport(long lastSenderReport, long delayUnits, long nowNanos) {
        if (lastSenderReport == 0) {
            return;
        }
        for (int i = 0; i < Math.min(sent, REMEMBERED); i++) {
            if (middles[i] == lastSenderReport) {
                roundTrip.sample(nowNanos - sentAt[i] - NtpTime.toNanos(delayUnits));
                return;
            }
        }
    }

    boolean measured() {
        return roundTrip.measured();
    }

    long roundTripNanos() {
        return roundTrip.nanos();
    }
}
