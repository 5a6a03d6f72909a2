package starling.api.metrics;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/** The garbage collector of this process. */
public final class GarbageCollector {
    private GarbageCollector() {}

    /** Shenandoah and ZGC report their concurrent work as {@code ... Cycles}, beside {@code ... Pauses}. */
    static boolean isConcurrent(GarbageCollectorMXBean part) {
        return part.getName().endsWith(" Cycles");
    }

    /** For the operator: which one it is, and whether media waits for it. */
    public static String text() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream().filter(GarbageCollector::isConcurrent)
                .findFirst()
                .map(part -> "concurrent collector (" + part.getName().split(" ", 2)[0] + ")")
                .orElse("the collector pauses media (see docs/limits.md)");
    }

    /**
     * A start leaves some 200 MiB of garbage. A concurrent collector sees no reason to collect that in a large heap, and an idle
     * node would keep the memory. Any other collector would pause the first calls for it.
     */
    public static void releaseStartGarbage() {
        if (ManagementFactory.getGarbageCollectorMXBeans().stream().anyMatch(GarbageCollector::isConcurrent)) {
            Thread thread = new Thread(System::gc, "start-garbage");
            thread.setDaemon(true);
            thread.start();
        }
    }
}
