package starling.media.engine.session;

import java.net.InetAddress;

/** One client's handshake on its way through the {@link DtlsPool}. */
interface Handshake {
    /** Threads are shared out by it. */
    InetAddress client();

    /** When it was ready to begin, by {@link System#nanoTime}. */
    long submittedNanos();

    /** Runs it, on a thread of the pool. */
    void run();

    /** Any thread: how long it has waited for its client so far, altogether. */
    long waitedNanos(long nowNanos);

    /** Any thread: others need its thread; it ends at once. */
    void giveWay();

    /** Any thread: it will not get one. */
    void refuse();
}
