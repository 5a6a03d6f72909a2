package starling.media.engine;

import java.util.List;
import starling.core.load.LoadLevel;
import starling.core.load.LoopMeter;
import starling.core.load.VideoShedding;

/**
 * The load of a node's media loops in the last second.
 *
 * @param percent the mean of their busy shares
 * @param lateNanos the longest delay of any of them
 */
public record MediaLoad(LoadLevel level, int percent, long lateNanos, List<Loop> loops) {
    public static final MediaLoad IDLE = new MediaLoad(LoadLevel.NORMAL, 0, 0, List.of());

    /** @param peakLateNanos the longest delay of the last 15 to 30 seconds, so that a scrape misses none */
    public record Loop(LoopMeter.Second second, long peakLateNanos, VideoShedding.Shed shed) {}
}
