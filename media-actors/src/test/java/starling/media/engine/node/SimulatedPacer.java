package starling.media.engine.node;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import starling.core.media.HeaderExtension;
import starling.core.rtcp.RtcpReader;
import starling.core.rtcp.TransportCcReader;
import starling.core.rtp.RtpExtensionWriter;
import starling.core.rtp.RtpHeader;
import starling.core.rtp.TransportNumber;

/**
 * The video pacer and packet history of libwebrtc, as measured with Sora's native SDK after an outage: packets can be retransmitted for 3 s,
 * retransmissions leave before new frames, and both together get little more than the encoder's bit rate. A loss that TWCC reports is
 * retransmitted without a NACK, unless a later packet of its SSRC has arrived.
 */
final class SimulatedPacer {
    private static final int HISTORY_MILLIS = 3_000;
    private static final int RATE_PERCENT = 150;
    private static final int RTX_SSRC_OFFSET = 10;

    private record Sent(byte[] packet, int millis) {}

    int retransmissions;
    private final SimulatedClient client;
    private final int bytesPerMilli;
    private final ArrayDeque<byte[]> frames = new ArrayDeque<>();
    private final Set<Sent> requested = new LinkedHashSet<>();
    /** By SSRC and sequence number. */
    private final Map<Long, Sent> history = new HashMap<>();
    /** By transport-wide number; video only. */
    private final Map<Integer, Sent> unreported = new HashMap<>();
    private int number;
    private int debtBytes;

    SimulatedPacer(SimulatedClient client, int encoderKbps) {
        this.client = client;
        this.bytesPerMilli = encoderKbps * RATE_PERCENT / 800;
    }

    void add(byte[] packet) {
        frames.add(packet);
    }

    void onNack(long ssrc, int sequence, int millis) {
        Sent sent = history.get(ssrc << 16 | sequence);
        if (sent != null && millis - sent.millis() <= HISTORY_MILLIS) {
            requested.add(sent);
        }
    }

    void onFeedback(RtcpReader rtcp, int millis) {
        List<Sent> lost = new ArrayList<>();
        TransportCcReader report = new TransportCcReader();
        report.reset(rtcp);
        while (report.next()) {
            Sent sent = unreported.remove(report.sequence());
            if (sent != null && report.received()) {
                lost.removeIf(other -> RtpHeader.ssrc(other.packet(), 0) == RtpHeader.ssrc(sent.packet(), 0));
            } else if (sent != null && millis - sent.millis() <= HISTORY_MILLIS) {
                lost.add(sent);
            }
        }
        requested.addAll(lost);
    }

    /** Audio does not wait. */
    void sendNow(byte[] packet) {
        byte[] numbered = new byte[TransportNumber.SIZE + packet.length];
        System.arraycopy(packet, 0, numbered, TransportNumber.SIZE, packet.length);
        TransportNumber.insert(numbered, TransportNumber.SIZE, number++);
        client.sendMedia(numbered);
    }

    void onTime(int millis) {
        debtBytes = Math.max(0, debtBytes - bytesPerMilli);
        if (debtBytes > 0) {
            return;
        }
        if (!requested.isEmpty()) {
            Iterator<Sent> oldest = requested.iterator();
            send(asRtx(oldest.next().packet()));
            oldest.remove();
        } else if (!frames.isEmpty()) {
            byte[] packet = frames.poll();
            Sent sent = new Sent(packet, millis);
            history.put(RtpHeader.ssrc(packet, 0) << 16 | RtpHeader.sequenceNumber(packet, 0), sent);
            unreported.put(number, sent);
            send(packet);
        }
    }

    private void send(byte[] packet) {
        debtBytes = packet.length;
        sendNow(packet);
    }

    private byte[] asRtx(byte[] packet) {
        long ssrc = RtpHeader.ssrc(packet, 0);
        int payload = RtpHeader.payloadOffset(packet, 0);
        byte[] rtx = new byte[packet.length + 2];
        RtpHeader.writeFixed(rtx, 0, Tracks.RTX_PT, RtpHeader.marker(packet, 0), retransmissions++,
                RtpHeader.timestamp(packet, 0), ssrc + RTX_SSRC_OFFSET);
        byte[] rid = {'r', (byte) ('0' + ssrc - SimulatedEncoder.FIRST_SSRC)};
        int at = new RtpExtensionWriter().begin(rtx, 0).add(HeaderExtension.REPAIRED_RTP_STREAM_ID.id(), rid, 0, 2)
                .finish();
        ByteBuffer.wrap(rtx).position(at).putShort((short) RtpHeader.sequenceNumber(packet, 0)).put(packet, payload,
                packet.length - payload);
        return rtx;
    }
}
