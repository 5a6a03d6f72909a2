package starling.core.spotlight;

import org.jspecify.annotations.NullMarked;
import starling.core.id.ConnectionId;

/** Detects from audio levels whether one participant is speaking, by the same rules as spotlight. Not thread safe. */
@NullMarked
public final class VoiceActivity {
    /** With {@link Speaker#PAUSE_NANOS}, half a second: longer than the pause at a comma. */
    private static final long HANGOVER_NANOS = 300_000_000L;

    private final Speaker speaker;
    private long untilNanos;

    public VoiceActivity(ConnectionId connection, long nowNanos) {
        speaker = new Speaker(connection, nowNanos);
        untilNanos = nowNanos;
    }

    /** See {@link SpeechGate#onPacket}. */
    public void onPacket(int level, boolean voice, int payloadLength, long nowNanos) {
        speaker.onPacket(level, voice, payloadLength, nowNanos);
        if (speaker.isTalking(nowNanos) && (isSpeaking(nowNanos) || speaker.begins())) {
            untilNanos = nowNanos + HANGOVER_NANOS;
        }
    }

    public boolean isSpeaking(long nowNanos) {
        return nowNanos < untilNanos;
    }
}
