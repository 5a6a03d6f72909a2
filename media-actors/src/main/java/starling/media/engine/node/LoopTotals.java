package starling.media.engine.node;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import starling.core.allocation.PictureReason;
import starling.media.engine.LoopCounter;
import starling.media.engine.LoopHistogram;
import starling.media.engine.MediaLoad;
import starling.media.engine.NodeMediaStats;
import starling.media.engine.RelayPeerStats;

/** What all loops of a node have counted together, as far as they have published it. */
final class LoopTotals {
    private LoopTotals() {}

    static NodeMediaStats of(MediaLoop[] loops, TurnTcpPorts tcp, List<RelayPeerStats> relay, MediaLoad load) {
        Map<String, Long> counters = new TreeMap<>();
        for (LoopCounter counter : LoopCounter.values()) {
            long sum = tcp.count(counter);
            for (MediaLoop loop : loops) {
                sum += counter == LoopCounter.COMMAND_QUEUE_FULL
                        ? loop.commands().refused()
                        : loop.tools().counters().published(counter);
            }
            counters.put(counter.text(), sum);
        }
        Map<PictureReason, Long> pictureSeconds = new EnumMap<>(PictureReason.class);
        for (PictureReason reason : PictureReason.values()) {
            pictureSeconds.put(reason,
                    Arrays.stream(loops).mapToLong(loop -> loop.tools().counters().published(reason)).sum());
        }
        Map<LoopHistogram, LoopHistogram.Observed> histograms = new EnumMap<>(LoopHistogram.class);
        for (LoopHistogram histogram : LoopHistogram.values()) {
            long[] sum = histogram.cells();
            for (MediaLoop loop : loops) {
                long[] cells = loop.tools().counters().published(histogram);
                for (int i = 0; i < sum.length; i++) {
                    sum[i] += cells[i];
                }
            }
            histograms.put(histogram, histogram.observed(sum));
        }
        return new NodeMediaStats(counters, pictureSeconds, histograms, relay, load);
    }
}
