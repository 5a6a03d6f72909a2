package starling.api.metrics;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** Counts the garbage collector's pauses by their length, which the JVM tells in whole milliseconds. Thread safe. */
final class CollectorPauses {
    private static final double[] BORDER_SECONDS = {0.001, 0.005, 0.02, 0.1, 0.5};
    /** The listeners stay as long as the process, so there is one for all nodes in it. */
    static final CollectorPauses OF_PROCESS = listening();

    private final AtomicLongArray counts = new AtomicLongArray(BORDER_SECONDS.length + 1);
    private final LongAdder millis = new LongAdder();

    private static CollectorPauses listening() {
        CollectorPauses pauses = new CollectorPauses();
        for (GarbageCollectorMXBean part : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (!GarbageCollector.isConcurrent(part) && part instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((notification, unused) -> pauses.add(GarbageCollectionNotificationInfo
                        .from((CompositeData) notification.getUserData()).getGcInfo().getDuration()), null, null);
            }
        }
        return pauses;
    }

    void add(long pauseMillis) {
        int range = 0;
        while (range < BORDER_SECONDS.length && pauseMillis / 1000.0 > BORDER_SECONDS[range]) {
            range++;
        }
        counts.incrementAndGet(range);
        millis.add(pauseMillis);
    }

    void write(PrometheusText text) {
        List<Long> ranges = IntStream.range(0, counts.length()).mapToObj(counts::get).toList();
        text.histogram("starling_jvm_gc_pause_seconds",
                "Garbage collection pauses since the first scrape. They delay media.",
                BORDER_SECONDS, ranges, millis.sum() / 1000.0);
    }
}
