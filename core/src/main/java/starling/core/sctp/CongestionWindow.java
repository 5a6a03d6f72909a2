package starling.core.sctp;

/** How much may be on its way at once (RFC 9260 section 7.2), in bytes of whole chunks. */
final class CongestionWindow {
    private static final int PACKET = PacketWriter.CHUNK_BYTES;
    private static final int INITIAL = 10 * PACKET;
    private static final int MIN_AFTER_LOSS = 4 * PACKET;

    private int window = INITIAL;
    private int threshold = Integer.MAX_VALUE;
    private int acknowledged;

    int bytes() {
        return window;
    }

    /**
     * The peer has everything up to a later point than before.
     *
     * @param inFlight what was on its way until then: a window that nobody fills does not grow
     */
    void onAcknowledged(int bytes, int inFlight) {
        if (inFlight + PACKET <= window) {
            return;
        }
        if (window <= threshold) {
            window += Math.min(bytes, PACKET);
            return;
        }
        acknowledged += bytes;
        if (acknowledged >= window) {
            acknowledged -= window;
            window += PACKET;
        }
    }

    /** Once for all that was lost in one flight. */
    void onLoss() {
        threshold = Math.max(window / 2, MIN_AFTER_LOSS);
        window = threshold;
        acknowledged = 0;
    }

    /** Nothing came back for so long that whatever was on its way is gone. */
    void onTimeout() {
        onLoss();
        window = PACKET;
    }

    SendingState.Window state() {
        return new SendingState.Window(window, threshold, acknowledged);
    }

    void resume(SendingState.Window state) {
        window = state.bytes();
        threshold = state.threshold();
        acknowledged = state.acknowledged();
    }
}
