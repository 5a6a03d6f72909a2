package starling.media.engine.session;

import java.security.SecureRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.cert.DtlsCertificate;
import starling.core.dtls.DtlsAssociation;
import starling.core.dtls.DtlsWarmUp;

/**
 * Threads for DTLS handshakes. BouncyCastle's handshake blocks a thread through its round trips, so there are many
 * threads; but only a few may compute at a time, so that a burst of joins leaves the media loops their cores: a
 * handshake gives its permit back while it waits for the network. Who gets a thread is up to the {@link HandshakeQueue}. The oldest
 * handshake computes first.
 */
public final class DtlsPool implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DtlsPool.class);
    /** Of the handshake that a thread of the pool runs. */
    private static final ThreadLocal<Seniority> SENIORITY = new ThreadLocal<>();
    private static final int THREADS = 128;
    private static final int THREADS_PER_PERMIT = 16;
    private static final int WAITING = 4096;
    private static final long STACK_BYTES = 512 << 10;
    /** A client that answers at all has answered by then, whatever its network. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A handshake's place in the order of computation. */
    private static final class Seniority {
        /** More datagrams than a handshake needs, repeated flights included. */
        private static final int TURNS = 32;

        private final long submittedNanos;
        private int turns;

        Seniority(long submittedNanos) {
            this.submittedNanos = submittedNanos;
        }

        /** A handshake that is flooded with datagrams goes behind all others each time. */
        long nextTurnNanos() {
            return ++turns <= TURNS ? submittedNanos : System.nanoTime();
        }
    }

    private final ThreadPoolExecutor executor;
    private final ComputePermits computing;
    /** From the submission to the first computation, of the handshake that began last. */
    private volatile long startDelayNanos;
    /** Guarded by itself. */
    private final HandshakeQueue queue;

    public DtlsPool(int permits) {
        this(permits, Math.max(THREADS, THREADS_PER_PERMIT * permits), PATIENCE_NANOS);
    }

    /**
     * @param permits handshakes that may compute at a time
     * @param threads handshakes that may be under way
     * @param patienceNanos see {@link HandshakeQueue}
     */
    public DtlsPool(int permits, int threads, long patienceNanos) {
        AtomicInteger number = new AtomicInteger();
        executor = new ThreadPoolExecutor(threads, threads, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                task -> {
                    Thread thread = new Thread(null, task, "dtls-" + number.incrementAndGet(), STACK_BYTES);
                    thread.setDaemon(true);
                    return thread;
                });
        executor.allowCoreThreadTimeOut(true);
        computing = new ComputePermits(permits, System::nanoTime);
        queue = new HandshakeQueue(threads, WAITING, patienceNanos);
    }

    /** One handshake with ourselves, in the background: loads what the first client would otherwise wait for. */
    public void warmUp(DtlsCertificate certificate, SecureRandom random) {
        DtlsWarmUp warmUp = new DtlsWarmUp(certificate, random);
        executor.execute(() -> quietly(warmUp::server));
        executor.execute(() -> quietly(warmUp::client));
    }

    private static void quietly(Callable<DtlsAssociation> side) {
        try {
            side.call();
        } catch (Exception e) {
            LOG.info("DTLS warm-up ended early cause={}", e.toString());
        }
    }

    /** Runs a handshake as soon as there is a thread for it. */
    void submit(Handshake handshake) {
        Handshake refused;
        synchronized (queue) {
            refused = queue.add(handshake);
        }
        if (refused != null) {
            refused.refuse();
        }
        proceed();
    }

    /** Nobody waits for its end any more. */
    void withdraw(Handshake handshake) {
        synchronized (queue) {
            queue.withdraw(handshake);
        }
    }

    /** Handshakes that have a thread. */
    public int running() {
        synchronized (queue) {
            return queue.running();
        }
    }

    /**
     * How long handshakes wait for the CPU at present. A wait for a thread counts only while the CPU is the cause: clients that are slow
     * or silent hold threads, too.
     */
    public long delayNanos() {
        return Math.min(startDelayNanos, computing.contendedForNanos());
    }

    private void proceed() {
        Handshake idle;
        synchronized (queue) {
            for (Handshake next = queue.next(); next != null && !executor.isShutdown(); next = queue.next()) {
                Handshake chosen = next;
                executor.execute(() -> run(chosen));
            }
            idle = queue.idle(System.nanoTime());
        }
        if (idle != null) {
            idle.giveWay();
        }
    }

    private void run(Handshake handshake) {
        SENIORITY.set(new Seniority(handshake.submittedNanos()));
        endWait();
        startDelayNanos = System.nanoTime() - handshake.submittedNanos();
        try {
            handshake.run();
        } finally {
            computing.release();
            synchronized (queue) {
                queue.ended(handshake);
            }
            proceed();
        }
    }

    /** Called by a handshake before it waits for a datagram, anew with each flight that it has to repeat. */
    void beginWait() {
        computing.release();
        proceed();
    }

    /** Called by a handshake when it goes on computing. */
    void endWait() {
        computing.request(SENIORITY.get().nextTurnNanos()).acquireUninterruptibly();
    }

    /** Called by a handshake between datagrams: one to which more and more are sent takes turns with the others. */
    void giveTurn() {
        long sinceNanos = SENIORITY.get().nextTurnNanos();
        if (computing.hasOlderThan(sinceNanos)) {
            Semaphore granted = computing.request(sinceNanos);
            computing.release();
            granted.acquireUninterruptibly();
        }
    }

    @Override
    public void close() {
        synchronized (queue) {
            executor.shutdownNow();
        }
    }
}
