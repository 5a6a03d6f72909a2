package starling.api.upload;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Gives its bytes no faster than a rate, and evenly: a burst would fill the queue of the line that calls use. */
final class PacedStream extends FilterInputStream {
    /** So much of a pause is made up for, as no thread wakes in time. */
    private static final long CREDIT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final int mbps;
    private long nextNanos = System.nanoTime();

    PacedStream(InputStream in, int mbps) {
        super(in);
        this.mbps = mbps;
    }

    @Override
    public int read(byte[] b, int off, int len) throws IOException {
        int read = super.read(b, off, len);
        long nowNanos = System.nanoTime();
        if (nowNanos - nextNanos > CREDIT_NANOS) {
            nextNanos = nowNanos - CREDIT_NANOS;
        }
        nextNanos += Math.max(0, read) * 8_000L / mbps;
        LockSupport.parkNanos(nextNanos - nowNanos);
        return read;
    }
}
