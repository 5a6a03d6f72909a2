package starling.core.spotlight;

import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;

/** Detects whether one sender speaks, by the same rules as spotlight. Belongs to one loop, and allocates nothing per packet. */
@NullMarked
public final class SpeechDetector {

    /** Bridges the pauses between words. */
    private static final long HOLD_NANOS = 600_000_000L;

    private final Speaker speaker;
    private long speaksUntilNanos;

    public SpeechDetector(ConnectionId connection, long nowNanos) {
        speaker = new Speaker(connection, nowNanos);
        speaksUntilNanos = nowNanos;
    }

    /** The parameters are those of {@link SpeechGate#onPacket}. */
    public void onPacket(int level, boolean voice, int payloadLength, long nowNanos) {
        speaker.onPacket(level, voice, payloadLength, nowNanos);
        if (speaker.isTalking(nowNanos)) {
            speaksUntilNanos = nowNanos + HOLD_NANOS;
        }
    }

    public boolean isSpeaking(long nowNanos) {
        return nowNanos - speaksUntilNanos < 0;
    }
}
