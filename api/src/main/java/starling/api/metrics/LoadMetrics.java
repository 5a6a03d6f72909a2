package starling.api.metrics;

import java.util.function.ToDoubleFunction;
import starling.core.load.LoadLevel;
import starling.media.engine.MediaLoad;

/** The load of the media loops in {@code /metrics}. */
final class LoadMetrics {
    private static final double SECOND_NANOS = 1e9;

    private LoadMetrics() {}

    static void write(PrometheusText text, MediaLoad load) {
        text.metric("starling_load_level", "1 for the load level of the media loops: normal, busy or overloaded.");
        for (LoadLevel level : LoadLevel.values()) {
            text.sample("starling_load_level", "level", level.text(), load.level() == level ? 1 : 0);
        }
        byLoop(text, load, "busy_seconds_total", "Time in which a media loop worked, or waited for the CPU.",
                loop -> loop.second().totalBusyNanos() / SECOND_NANOS);
        byLoop(text, load, "late_seconds",
                "Longest wait of a packet or a timer for a media loop in the last 15 to 30 s.",
                loop -> loop.peakLateNanos() / SECOND_NANOS);
        byLoop(text, load, "reduced_videos", "Video subscriptions that an overloaded loop has reduced to fewer layers.",
                loop -> loop.shed().reduced());
        byLoop(text, load, "paused_videos", "Video subscriptions that an overloaded loop has paused.",
                loop -> loop.shed().paused());
    }

    private static void byLoop(PrometheusText text, MediaLoad load, String suffix, String meaning,
            ToDoubleFunction<MediaLoad.Loop> value) {
        String name = "starling_media_loop_" + suffix;
        text.metric(name, meaning);
        for (int i = 0; i < load.loops().size(); i++) {
            text.sample(name, "loop", Integer.toString(i), value.applyAsDouble(load.loops().get(i)));
        }
    }
}
