package starling.core.stream;

import starling.core.media.SentEncodings;

/**
 * Which simulcast encodings of one track are sent at present. All show the same pictures, so one that stays behind while another brings
 * several was stopped by its sender; when all are silent, nothing is known: a still screen may send one picture in five seconds. One that
 * keeps coming and going counts as sent only after a while, each time longer: every change moves all its receivers. Belongs to one event loop.
 */
public final class EncodingFlow {
    static final long SILENCE_NANOS = 500_000_000L;
    static final int PICTURES = 5;
    /** An encoding may have fewer pictures than the others: so many of its own intervals are silence, too. */
    static final int INTERVALS = 3;
    static final long MAX_INTERVAL_NANOS = 2_000_000_000L;
    static final long FIRST_PAUSE_NANOS = 1_000_000_000L;
    static final long MAX_PAUSE_NANOS = 30_000_000_000L;

    private static final class Encoding {
        long latestNanos;
        long pictureNanos;
        long intervalNanos;
        /** Pictures that others have brought since its last packet. */
        int missed;
        long begunNanos;
        long pauseNanos;
        long pausesUntilNanos;
    }

    private final Encoding[] encodings;
    private SentEncodings sent;

    public EncodingFlow(int count) {
        encodings = new Encoding[count];
        for (int i = 0; i < count; i++) {
            encodings[i] = new Encoding();
        }
        sent = new SentEncodings(count, 0);
    }

    /** Another node has found these to be sent. */
    public void resume(SentEncodings found, long nowNanos) {
        sent = found;
        for (Encoding encoding : encodings) {
            encoding.latestNanos = nowNanos;
        }
    }

    public SentEncodings sent() {
        return sent;
    }

    /**
     * A packet with media of one encoding.
     *
     * @param endsPicture its marker says so
     * @return whether {@link #sent} is another one now
     */
    public boolean onPacket(int encoding, boolean endsPicture, long nowNanos) {
        Encoding from = encodings[encoding];
        from.latestNanos = nowNanos;
        from.missed = 0;
        int now = sent.sent();
        if (!sent.isSent(encoding) && nowNanos >= from.pausesUntilNanos) {
            from.begunNanos = nowNanos;
            now |= 1 << encoding;
        }
        if (endsPicture) {
            long interval = from.pictureNanos == 0 ? 0 : Math.min(MAX_INTERVAL_NANOS, nowNanos - from.pictureNanos);
            from.intervalNanos = Math.max(interval, from.intervalNanos - from.intervalNanos / 8);
            from.pictureNanos = nowNanos;
            now &= ~stopped(encoding, nowNanos);
        }
        if (now == sent.sent()) {
            return false;
        }
        sent = new SentEncodings(encodings.length, now);
        return true;
    }

    /** The others that have stopped, by a picture of this one. */
    private int stopped(int except, long nowNanos) {
        int stopped = 0;
        for (int i = 0; i < encodings.length; i++) {
            Encoding other = encodings[i];
            long silence = Math.max(SILENCE_NANOS, INTERVALS * other.intervalNanos);
            if (i != except && ++other.missed >= PICTURES && nowNanos - other.latestNanos >= silence
                    && sent.isSent(i)) {
                stopped |= 1 << i;
                stop(other, nowNanos);
            }
        }
        return stopped;
    }

    private static void stop(Encoding encoding, long nowNanos) {
        boolean steady = nowNanos - encoding.begunNanos >= MAX_PAUSE_NANOS;
        encoding.pausesUntilNanos = steady ? 0 : nowNanos + encoding.pauseNanos;
        encoding.pauseNanos = steady
                ? 0
                : Math.min(MAX_PAUSE_NANOS, Math.max(FIRST_PAUSE_NANOS, 2 * encoding.pauseNanos));
    }
}
