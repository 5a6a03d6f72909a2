package starling.browser;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * Judges what one receiver has decoded and played around an event, such as a crash.
 *
 * @param lossy whether its node drops some of the packets to it
 * @param before its detailed report before the event
 * @param resumed the one shortly after the event
 * @param after the one some quiet seconds later
 */
@NullMarked
record Reception(MatrixClient receiver, boolean lossy, JsonNode before, JsonNode resumed, JsonNode after) {
    /** Far below a jump of the sequence numbers. */
    static final int MAX_LOST_PACKETS = 1_000;
    private static final int SAMPLES_PER_MILLI = 48;
    private static final int MAX_BUFFER_MILLIS = 500;
    private static final int MAX_LIP_SYNC_MILLIS = 300;

    /** Prints a line of figures for the track, and returns what is wrong with it. */
    List<String> problems(MatrixClient sender, String kind, long maxPauseMillis) {
        String track = sender.id() + " " + kind;
        boolean video = kind.equals("video");
        // The SDK's timestamps are in microseconds.
        double seconds = quiet(track, "timestamp") / (receiver.process().engine().isBrowser() ? 1e3 : 1e6);
        double played = video
                ? quiet(track, "framesDecoded") / seconds / sender.video().fps()
                : 1 - quiet(track, "concealedSamples") / quiet(track, "totalSamplesReceived");
        double pauseMillis = video
                ? 1000 * (overall(track, "totalFreezesDuration") + overall(track, "totalPausesDuration"))
                : (overall(track, "concealedSamples") - quiet(track, "concealedSamples")) / SAMPLES_PER_MILLI;
        double bufferMillis = 1000 * quiet(track, "jitterBufferDelay") / quiet(track, "jitterBufferEmittedCount");
        double lipSyncMillis = video && sender.kinds().contains("audio")
                ? playoutMillis(track) - playoutMillis(sender.id() + " audio")
                : 0;
        String line = String.format(Locale.ROOT,
                "%s of %s at %s: %.0f %% played, paused %.0f ms, buffer %.0f ms, lip sync %.0f ms, "
                        + "%.0f lost, %.0f NACKs, %.0f repairs, %.0f PLIs, %.0f key frames, width %.0f",
                kind, sender.name(), receiver.name(), 100 * played, pauseMillis, bufferMillis, lipSyncMillis,
                overall(track, "packetsLost"), overall(track, "nackCount"),
                quiet(track, "retransmittedPacketsReceived"), overall(track, "pliCount"),
                overall(track, "keyFramesDecoded"), value(after, track, "frameWidth"));
        System.out.println(line);

        List<String> problems = new ArrayList<>();
        // The comparisons are negated, so that a missing figure fails.
        if (!(played > (video ? 0.7 : 0.9))) {
            problems.add("plays too little: " + line);
        }
        if (!lossy && !(pauseMillis <= maxPauseMillis)) {
            problems.add("pauses too long: " + line);
        }
        if (!(bufferMillis < MAX_BUFFER_MILLIS && Math.abs(lipSyncMillis) < MAX_LIP_SYNC_MILLIS)) {
            problems.add("is late: " + line);
        }
        if (Math.abs(overall(track, "packetsLost")) > MAX_LOST_PACKETS) {
            problems.add("counts the jump as loss: " + line);
        }
        return problems;
    }

    /** Whether RTX has repaired the video since the event. One with a few packets a second may have lost none. */
    boolean getsRtx(MatrixClient sender) {
        return quiet(sender.id() + " video", "retransmittedPacketsReceived") > 0;
    }

    /** Whether the track was decoded at any time since the first report. */
    boolean decodes(MatrixClient sender, String kind) {
        String track = sender.id() + " " + kind;
        return overall(track, "framesDecoded") > 0 || overall(track, "packetsReceived") > 0 && kind.equals("audio");
    }

    private double playoutMillis(String track) {
        return value(after, track, "estimatedPlayoutTimestamp");
    }

    private double quiet(String track, String counter) {
        return value(after, track, counter) - value(resumed, track, counter);
    }

    private double overall(String track, String counter) {
        return value(after, track, counter) - value(before, track, counter);
    }

    private static double value(JsonNode report, String track, String name) {
        return report.path("streams").path(track).path(name).asDouble();
    }
}
