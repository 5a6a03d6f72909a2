package starling.api.compose;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What is in a media file. Times are seconds on its own time line.
 *
 * @param firstSeconds when its first audio or video frame comes
 * @param video when it has video
 * @param audio when it has audio
 * @param damaged whether FFmpeg has complained about the container, and media is missing
 */
@NullMarked
record MediaFacts(double firstSeconds, double endSeconds, List<Span> video, List<Span> audio, boolean damaged) {
    /** After this long without a frame, a camera counts as turned off. */
    static final double VIDEO_GAP_SECONDS = 5;
    /** FFmpeg fills shorter silence by itself, but holds the whole of it in memory. */
    static final double AUDIO_GAP_SECONDS = 30;

    /** From the start of its first packet to the start of its last one. */
    record Span(double from, double to) {}

    /** Extends the last span to a packet, or begins a new one after a gap. */
    static void addPacket(List<Span> spans, double seconds, double gapSeconds) {
        int last = spans.size() - 1;
        if (last < 0 || seconds - spans.get(last).to() > gapSeconds) {
            spans.add(new Span(seconds, seconds));
        } else if (seconds > spans.get(last).to()) {
            spans.set(last, new Span(spans.get(last).from(), seconds));
        }
    }
}
