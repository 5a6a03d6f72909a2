package starling.api.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.lang.management.OperatingSystemMXBean;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What the process and its JVM use. Names that begin with {@code process_} are those every Prometheus client has. */
final class ProcessMetrics {
    private ProcessMetrics() {}

    static void write(PrometheusText text) {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        if (system instanceof UnixOperatingSystemMXBean unix) {
            text.single("process_cpu_seconds_total", "CPU time of the process.",
                    unix.getProcessCpuTime() / (double) TimeUnit.SECONDS.toNanos(1));
            text.single("process_open_fds", "Open file descriptors.", unix.getOpenFileDescriptorCount());
            text.single("process_max_fds", "File descriptors the process may open.", unix.getMaxFileDescriptorCount());
        }
        text.single("process_start_time_seconds", "Start of the process, in seconds since 1970.",
                ManagementFactory.getRuntimeMXBean().getStartTime() / 1000.0);
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        text.single("starling_jvm_heap_used_bytes", "Heap in use.", heap.getUsed());
        text.single("starling_jvm_heap_max_bytes", "Maximum heap size.", heap.getMax());
        text.single("starling_jvm_threads", "Live JVM threads.", ManagementFactory.getThreadMXBean().getThreadCount());
        collections(text);
    }

    /** Alerts take the first two for time that media waits, so concurrent work is counted apart. */
    private static void collections(PrometheusText text) {
        List<GarbageCollectorMXBean> all = ManagementFactory.getGarbageCollectorMXBeans();
        List<GarbageCollectorMXBean> pausing = all.stream().filter(part -> !GarbageCollector.isConcurrent(part))
                .toList();
        text.metric("starling_jvm_gc_seconds_total", "Time spent in the garbage collector's pauses.");
        for (GarbageCollectorMXBean collector : pausing) {
            text.sample("starling_jvm_gc_seconds_total", "collector", collector.getName(),
                    collector.getCollectionTime() / 1000.0);
        }
        text.metric("starling_jvm_gc_collections_total", "Pauses of the garbage collector.");
        for (GarbageCollectorMXBean collector : pausing) {
            text.sample("starling_jvm_gc_collections_total", "collector", collector.getName(),
                    collector.getCollectionCount());
        }
        text.single("starling_jvm_gc_concurrent_seconds_total",
                "Time spent in concurrent garbage collection, which does not pause media.",
                all.stream().filter(GarbageCollector::isConcurrent).mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum() / 1000.0);
        CollectorPauses.OF_PROCESS.write(text);
    }
}
