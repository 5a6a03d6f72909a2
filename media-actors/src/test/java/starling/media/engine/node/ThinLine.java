package starling.media.engine.node;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Random;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpExtensions;
import starling.core.stream.TransportCcRecorder;

/** The last hop to a client: so many bits a second and a queue in front of them. The client reports when packets come, as browsers do. */
final class ThinLine {
    private static final int IP_AND_UDP_BYTES = 28;
    private static final int RTCP_ROOM = 100;

    private record Waiting(long dueNanos, byte[] datagram) {}

    private final SimulatedNode node;
    private final SimulatedClient client;
    private final long queueNanos;
    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
    private final TransportCcRecorder recorder = new TransportCcRecorder();
    private final Random random = new Random(1);
    private long bitsPerSecond;
    private long busyUntilNanos;
    private long delayNanos;
    private int bucketBytes;
    private int lossPercent;

    /** @param queueMillis what would wait longer gets lost */
    ThinLine(SimulatedNode node, SimulatedClient client, int kbitsPerSecond, int queueMillis) {
        this.node = node;
        this.client = client;
        this.queueNanos = queueMillis * 1_000_000L;
        rate(kbitsPerSecond);
        client.line = this;
    }

    ThinLine delay(int millis) {
        delayNanos = millis * 1_000_000L;
        return this;
    }

    /** Makes it a token bucket, which passes a burst of this size at once. */
    void bucket(int bytes) {
        bucketBytes = bytes;
    }

    void lose(int percent) {
        lossPercent = percent;
    }

    /** @param kbitsPerSecond 0: an outage */
    void rate(int kbitsPerSecond) {
        bitsPerSecond = 1_000L * kbitsPerSecond;
    }

    void onDatagram(byte[] datagram) {
        if (bitsPerSecond == 0 || random.nextInt(100) < lossPercent) {
            return;
        }
        busyUntilNanos = Math.max(busyUntilNanos, node.nowNanos() - bucketBytes * 8_000_000_000L / bitsPerSecond);
        if (busyUntilNanos - node.nowNanos() < queueNanos) {
            busyUntilNanos += (datagram.length + IP_AND_UDP_BYTES) * 8_000_000_000L / bitsPerSecond;
            queue.add(new Waiting(Math.max(busyUntilNanos, node.nowNanos()) + delayNanos, datagram));
        }
    }

    void onTime() {
        while (!queue.isEmpty() && queue.peek().dueNanos() <= node.nowNanos()) {
            client.deliver(queue.poll().datagram());
        }
        if (node.nowNanos() >= recorder.nextDeadlineNanos()) {
            byte[] report = new byte[TransportCcRecorder.MAX_SIZE + RTCP_ROOM];
            int length = recorder.writeFeedback(report, 0, 1, SimulatedClient.FIRST_SSRC, node.nowNanos());
            client.sendMedia(Arrays.copyOf(report, length));
        }
    }

    /** The client has decrypted an RTP packet. */
    void onRtp(byte[] packet) {
        long number = RtpExtensions.unsigned(packet, 0, HeaderExtension.TRANSPORT_CC.id());
        if (number >= 0) {
            recorder.onPacket((int) number, node.nowNanos());
        }
    }
}
