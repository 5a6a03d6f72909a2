package starling.media.engine;

import java.util.List;
import java.util.Map;
import starling.core.allocation.PictureReason;

/**
 * Totals of a node's loops since start.
 *
 * @param counters name to value, from the engine's one list of counters
 * @param pictureSeconds of video that receivers got or should have got, by why it was no larger
 * @param histograms all that there are
 * @param relay what was exchanged with each other node, by their names
 */
public record NodeMediaStats(Map<String, Long> counters, Map<PictureReason, Long> pictureSeconds,
        Map<LoopHistogram, LoopHistogram.Observed> histograms,
        List<RelayPeerStats> relay, MediaLoad load) {
    public NodeMediaStats {
        counters = Map.copyOf(counters);
        pictureSeconds = Map.copyOf(pictureSeconds);
        histograms = Map.copyOf(histograms);
        relay = List.copyOf(relay);
    }

    /** Of a node that has observed nothing and exchanges media with no other. */
    public NodeMediaStats(Map<String, Long> counters) {
        this(counters, Map.of(), Map.of(), List.of(), MediaLoad.IDLE);
    }
}
