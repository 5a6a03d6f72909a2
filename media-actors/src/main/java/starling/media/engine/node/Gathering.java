package starling.media.engine.node;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets a busy loop wait for a moment before each turn. In many small rooms each packet comes alone and goes to few, so that to wake up and to ask
 * the kernel costs more than the packet; several in one turn share that. A longer wait would distort the arrival times that senders use to estimate bandwidth.
 * Used by the loop's thread alone.
 */
final class Gathering {
    /** Datagrams per second; a wait saves CPU only if more than two arrive during it. */
    static final long BUSY_DATAGRAMS = 3_000;
    private static final long MOMENT_NANOS = TimeUnit.MICROSECONDS.toNanos(800);

    private long receivedBefore;
    private boolean busy;

    /** @param received datagrams so far; to be told once a second */
    void onSecond(long received) {
        busy = received - receivedBefore > BUSY_DATAGRAMS;
        receivedBefore = received;
    }

    boolean isBusy() {
        return busy;
    }

    void waitForMore() {
        if (busy) {
            LockSupport.parkNanos(MOMENT_NANOS);
        }
    }
}
