package starling.api.http;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.metrics.EntranceCounts;
import starling.api.websocket.Visitor;
import starling.core.limit.SharedBudget;
import starling.media.port.JoinQueue;

/**
 * What a node keeps in memory for clients' unfinished or waiting words, on all its ports together; and for each socket whose client
 * is not authorized yet, so that those are limited, too. Who holds most loses first. Any thread may call.
 */
final class Entrance {
    /**
     * What a connection counts for until its client is authorized: the stages that read HTTP or frames, 18 to 27 KiB, and what
     * genuine clients say in that time. The same for all, or silent ones would outlast those.
     */
    static final int SOCKET_BYTES = 48 * 1024;
    static final long MAX_FILES = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Integer.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(Entrance.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long MIN_BYTES = 64L << 20;
    /** 10,900 sockets: the process may open 65,535 files. */
    private static final long MAX_BYTES = 512L << 20;

    private final ClientAddresses addresses;
    private final SharedBudget budget;
    private final JoinQueue joins;
    private final LongAdder late = new LongAdder();
    private final LongAdder handshakesRefused = new LongAdder();
    private final AtomicLong nextLogNanos = new AtomicLong(System.nanoTime());

    Entrance(ClientAddresses addresses, SharedBudget budget, JoinQueue joins) {
        this.joins = joins;
        this.addresses = addresses;
        this.budget = budget;
    }

    /** Of what the process may take, half for one address before its clients are authorized. */
    static Entrance create(ClientAddresses addresses, JoinQueue joins) {
        long bytes = bytes(Runtime.getRuntime().maxMemory(), MAX_FILES);
        return new Entrance(addresses, new SharedBudget(bytes, bytes / 2), joins);
    }

    /** A quarter of the heap, and sockets for no more than half of the files that may be open: without one nobody can come in. */
    static long bytes(long heap, long descriptors) {
        return Math.min(Math.min(MAX_BYTES, Math.max(MIN_BYTES, heap / 4)),
                Math.max(1, Math.min(descriptors, Integer.MAX_VALUE) / 2) * SOCKET_BYTES);
    }

    /** A connection's share of the budget; the callback is told if it is taken away, and ends the connection. */
    SharedBudget.Share open(InetAddress client, Runnable evicted) {
        return budget.open(addresses.countedAs(client), () -> {
            evicted.run();
            report();
        });
    }

    /** Puts the sender of a request to join into the join queue. */
    Visitor enqueue(InetAddress peer, List<String> forwardedFor) {
        InetAddress client = addresses.client(peer, forwardedFor);
        return new Visitor(client, addresses.told(peer, forwardedFor), Entrance.SOCKET_BYTES,
                evicted -> open(client, evicted), joins.add(client));
    }

    /** The address under which a peer takes turns before its request can be read. */
    InetAddress client(InetAddress peer) {
        return addresses.client(peer, List.of());
    }

    boolean isProxy(InetAddress peer) {
        return addresses.isProxy(peer);
    }

    /** A connection was closed because too many wait for their TLS handshake. */
    void onHandshakeRefused() {
        handshakesRefused.increment();
        report();
    }

    /** A request head did not come in time, or was too long. */
    void late() {
        late.increment();
    }

    JoinQueue joins() {
        return joins;
    }

    EntranceCounts counts() {
        return new EntranceCounts(budget.held(), dropped(), late.sum());
    }

    private long dropped() {
        return budget.evicted() + handshakesRefused.sum();
    }

    /** Once a minute at most: whoever causes this can cause it often. */
    private void report() {
        long now = System.nanoTime();
        long next = nextLogNanos.get();
        if (now - next >= 0 && nextLogNanos.compareAndSet(next, now + LOG_INTERVAL_NANOS)) {
            LOG.warn(
                    "CLIENTS-DROPPED | dropped={} held_bytes={} clients that say much and finish nothing fill the memory kept"
                            + " for them; those that hold most were cut off (see starling_clients_dropped_total)."
                            + " {} of them were closed because too many waited for a TLS handshake",
                    dropped(), budget.held(), handshakesRefused.sum());
        }
    }
}
