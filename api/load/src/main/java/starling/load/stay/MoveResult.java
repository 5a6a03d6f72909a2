package starling.load.stay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import starling.load.stats.DelayHistogram;
import starling.load.stats.PauseStats;

/** What people whose connections can move have noticed of that. Belongs to one thread. */
final class MoveResult {
    private final PauseStats pauses = new PauseStats();
    private final Map<String, Integer> events = new TreeMap<>();
    private final DelayHistogram takeovers = new DelayHistogram();
    private int followed;
    private int inPlace;

    PauseStats pauses() {
        return pauses;
    }

    /** @param elsewhere false: it is where it was */
    void followed(boolean elsewhere) {
        followed += elsewhere ? 1 : 0;
        inPlace += elsewhere ? 0 : 1;
    }

    void resumedAfter(long nanos) {
        takeovers.add(nanos);
    }

    void notified(String event) {
        events.merge(event, 1, Integer::sum);
    }

    double longestPauseMillis() {
        return Math.max(pauses.sound().maxMillis(), pauses.picture().maxMillis());
    }

    String text() {
        StringBuilder text = new StringBuilder(
                followed + " moves followed, " + inPlace + " restarts of ICE in place; sound paused for "
                        + text(pauses.sound()) + "; pictures for " + text(pauses.picture()));
        if (takeovers.count() > 0) {
            text.append('\n').append(takeovers.count()).append(" connections continued on a standby; media paused for ")
                    .append(text(takeovers)).append(", p99 ").append(Math.round(takeovers.millis(0.99))).append(" ms");
        }
        events.forEach((event, count) -> text.append("\n  told    ").append(count).append(" x ").append(event));
        return text.toString();
    }

    private static String text(DelayHistogram pauses) {
        return String.format(Locale.ROOT, "p50 %.0f ms, longest %.0f ms", pauses.millis(0.5), pauses.maxMillis());
    }

    void write(ObjectNode json) {
        json.put("moves_followed", followed).put("restarts_in_place", inPlace)
                .put("sound_pause_p50_ms", pauses.sound().millis(0.5))
                .put("sound_pause_max_ms", pauses.sound().maxMillis())
                .put("picture_pause_p50_ms", pauses.picture().millis(0.5))
                .put("picture_pause_max_ms", pauses.picture().maxMillis());
        json.put("takeovers", takeovers.count()).put("takeover_pause_p50_ms", takeovers.millis(0.5))
                .put("takeover_pause_max_ms", takeovers.maxMillis());
        events.forEach(json.putObject("notified")::put);
    }
}
