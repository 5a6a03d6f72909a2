package starling.core.bwe;

/**
 * One probe: for a moment packets leave at a chosen rate, and the distances at which they arrive tell whether the line carries it. What is
 * sent anyway meanwhile is part of it. In kbit/s, which is bits per millisecond, and microseconds.
 */
final class Probe {
    static final int MIN_PACKETS = 5;
    private static final long BURST = 3_000;
    /** Who cannot send it in this time has nothing to send. */
    private static final long MAX_DELAY = 100_000;

    private static final double MIN_REPORTED = 0.8;
    private static final long MAX_SPAN = 1_000_000;
    private static final double MAX_SQUEEZED = 2;
    private static final double MIN_SPARE = 1.05;
    private static final long MAX_DRAIN = 3_000_000;

    private int id;
    private double kbps;
    private long wantedBytes;
    private long began;
    private long ends;
    private boolean sending;
    private long sentBytes;
    private int sentPackets;
    private long lastNumber;

    private int missing;
    private long bytes;
    private int packets;
    private long firstSent;
    private long lastSent;
    private int lastSentBytes;
    private long firstArrival;
    private long lastArrival;
    private int firstArrivalBytes;

    void begin(int newId, double rate, long duration, long now) {
        id = newId;
        kbps = rate;
        wantedBytes = (long) (rate * duration / 8_000);
        began = now;
        ends = now + duration + MAX_DELAY;
        sending = true;
        sentBytes = 0;
        sentPackets = 0;
        missing = 0;
        bytes = 0;
        packets = 0;
        firstSent = Long.MAX_VALUE;
        lastSent = Long.MIN_VALUE;
        firstArrival = Long.MAX_VALUE;
        lastArrival = Long.MIN_VALUE;
    }

    int id() {
        return id;
    }

    int nextId() {
        return id % SentPackets.MAX_PROBE + 1;
    }

    double kbps() {
        return kbps;
    }

    boolean isSending() {
        return sending;
    }

    /** Bytes that are to leave now, 0 = none. */
    int dueBytes(long now) {
        if (!sending || now < nextBurst()) {
            return 0;
        }
        double until = Math.min(kbps * (now - began + BURST) / 8_000, wantedBytes);
        return (int) Math.max(until - sentBytes, 1);
    }

    /** When there is something to send, or to give up. */
    long nextBurst() {
        return Math.min(began + Math.max((long) (sentBytes * 8_000 / kbps), 0), ends);
    }

    /** Gives up if nothing was sent for it. */
    void onTimer(long now) {
        sending = sending && now < ends;
    }

    void onSent(long number, int size) {
        lastNumber = number;
        sentBytes += size;
        sentPackets++;
        sending = sentBytes < wantedBytes || sentPackets < MIN_PACKETS;
    }

    void onReceived(int size, long sent, long arrival) {
        bytes += size;
        packets++;
        firstSent = Math.min(firstSent, sent);
        if (sent >= lastSent) {
            lastSent = sent;
            lastSentBytes = size;
        }
        if (arrival < firstArrival) {
            firstArrival = arrival;
            firstArrivalBytes = size;
        }
        lastArrival = Math.max(lastArrival, arrival);
    }

    void onMissing() {
        missing++;
    }

    /** Whether reports went past its end: they have told all there is. */
    boolean isReported(long number) {
        return !sending && number >= lastNumber;
    }

    /** Whether {@link #result} says nothing about the line: reports were lost themselves, or packets were held up and came at once. */
    boolean isUntold() {
        return packets + missing < MIN_REPORTED * sentPackets
                || packets > 1 && arrivalKbps() > MAX_SQUEEZED * sentKbps();
    }

    /** What the line carried, kbit/s; 0 = it cannot be told. */
    double result() {
        boolean enough = packets >= MIN_REPORTED * sentPackets && bytes >= MIN_REPORTED * sentBytes && packets > 1;
        boolean lasting = lastSent - firstSent > MAX_SPAN || lastArrival - firstArrival > MAX_SPAN;
        return !enough || lasting || isUntold() ? 0 : Math.min(sentKbps(), arrivalKbps());
    }

    /**
     * Until when what leaves waits because of it: the queue that it has made gets shorter only by what the line carries besides the rest.
     * 0 = it has made none, or the rest alone fills the line.
     *
     * @param sent what leaves anyway, kbit/s
     */
    long settled(double sent) {
        long queue = packets > 1 ? lastArrival - firstArrival - (lastSent - firstSent) : 0;
        double carried = arrivalKbps();
        if (queue <= 0 || carried < MIN_SPARE * sent) {
            return 0;
        }
        return lastSent + (long) Math.min(queue * carried / (carried - sent), MAX_DRAIN);
    }

    private double sentKbps() {
        return (bytes - lastSentBytes) * 8_000.0 / Math.max(lastSent - firstSent, 1);
    }

    private double arrivalKbps() {
        return (bytes - firstArrivalBytes) * 8_000.0 / Math.max(lastArrival - firstArrival, 1);
    }
}
