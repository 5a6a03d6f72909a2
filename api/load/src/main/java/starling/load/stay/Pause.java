package starling.load.stay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** The longest time by which one client's next audio or video packet was overdue, whichever SSRC it had. Belongs to one thread. */
final class Pause {
    private long intervalNanos;
    private long dueNanos;
    private long longestNanos;

    /** Writes the percentiles of those that have had a packet, in milliseconds. A pause that still lasts counts until now. */
    static void write(ObjectNode json, String name, List<Pause> pauses, long nowNanos) {
        long[] sorted = pauses.stream().filter(Pause::isStarted)
                .mapToLong(pause -> Math.max(pause.longestNanos, nowNanos - pause.dueNanos)).sorted().toArray();
        int last = sorted.length - 1;
        if (last >= 0) {
            json.putObject(name).put("p50", sorted[last / 2] / 1e6)
                    .put("p99", sorted[(int) Math.ceil(0.99 * sorted.length) - 1] / 1e6).put("max", sorted[last] / 1e6);
        }
    }

    /** @param nextNanos the sender's time between two packets */
    void onPacket(long nextNanos, long nowNanos) {
        longestNanos = isStarted() ? Math.max(longestNanos, nowNanos - dueNanos) : 0;
        intervalNanos = nextNanos;
        dueNanos = nowNanos + nextNanos;
    }

    boolean isStarted() {
        return intervalNanos != 0;
    }

    long intervalNanos() {
        return intervalNanos;
    }

    void reset() {
        longestNanos = 0;
    }
}
