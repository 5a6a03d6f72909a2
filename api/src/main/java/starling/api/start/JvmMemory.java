package starling.api.start;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * How much heap a node's JVM has, in MiB, and how much of it is the young generation.
 *
 * @param youngMib for a collector that pauses media while it collects the young generation; concurrent ones size it themselves
 */
public record JvmMemory(long heapMib, long youngMib) {
    private static final int MIB_BITS = 20;
    /** So that the JVM, which counts in large pages, need not round. */
    private static final int GRAIN_MIB = 8;
    private static final int LEAST_HEAP_MIB = 256;
    /** The node itself, its journal, what strangers may fill. */
    private static final int BASE_MIB = 512;
    /** 64 KiB for each: signaling, ICE, the tracks it receives. */
    private static final int CONNECTIONS_PER_MIB = 16;
    /** What as many clients send as one core can forward, and the packets kept of it for retransmission. */
    private static final int CORE_MIB = 100;
    /** The rest is for the JVM itself, the kernel's sockets, and others on the machine. */
    private static final int MEMORY_PART = 2;

    private static final int LEAST_YOUNG_MIB = 32;
    private static final int MOST_YOUNG_MIB = 256;
    /** More cores allocate more, and share the work of a collection. */
    private static final int CORE_YOUNG_MIB = 8;
    /** More than one part in so many leaves too little room for what outlives a collection. */
    public static final int HEAP_YOUNG_PART = 8;

    /** The machine, or what its container or service may use of it. */
    public record Machine(int cores, long memoryMib) {
        /** The one this process runs on. */
        public static Machine current() {
            OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
            return new Machine(Runtime.getRuntime().availableProcessors(),
                    system.getTotalMemorySize() >> MIB_BITS);
        }
    }

    /** What {@code scripts/starling} gives a node whose operator says nothing else. */
    public static JvmMemory of(Machine machine, int maxConnections) {
        long wanted = BASE_MIB + maxConnections / CONNECTIONS_PER_MIB + (long) machine.cores * CORE_MIB;
        long heap = whole(Math.max(LEAST_HEAP_MIB, Math.min(wanted, machine.memoryMib / MEMORY_PART)));
        long young = Math.max(LEAST_YOUNG_MIB, Math.min(MOST_YOUNG_MIB, (long) machine.cores * CORE_YOUNG_MIB));
        return new JvmMemory(heap, whole(Math.min(young, heap / HEAP_YOUNG_PART)));
    }

    private static long whole(long mib) {
        return mib & -GRAIN_MIB;
    }

    /** What this process has. */
    public static long currentHeapMib() {
        return Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxHeapSize").getValue()) >> MIB_BITS;
    }

    /** For the operator: the size of a heap, and what it was chosen by. */
    public static String text(long heapMib, Machine machine, int maxConnections) {
        JvmMemory chosen = of(machine, maxConnections);
        String by = "by cores = " + machine.cores + ", memory = " + machine.memoryMib + " MiB, max_connections = "
                + maxConnections;
        return "heap " + heapMib + " MiB, " + (heapMib == chosen.heapMib
                ? "chosen " + by
                : "given by the operator (it would be " + chosen.heapMib + " MiB " + by
                        + ")");
    }
}
