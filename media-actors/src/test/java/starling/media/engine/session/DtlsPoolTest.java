package starling.media.engine.session;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who may compute. */
class DtlsPoolTest {

    private record Task(Runnable work) implements Handshake {
        @Override
        public InetAddress client() {
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public long submittedNanos() {
            return 0;
        }

        @Override
        public void run() {
            work.run();
        }

        @Override
        public long waitedNanos(long nowNanos) {
            return 0;
        }

        @Override
        public void giveWay() {
            throw new AssertionError("nobody needs its thread");
        }

        @Override
        public void refuse() {
            throw new AssertionError("there is a thread for everybody");
        }
    }

    /** Takes one datagram after the other, and there is always a next one. */
    private static void flood(DtlsLink link) {
        try {
            while (!link.isClosed()) {
                link.offer(new byte[1], 0, 1);
                link.receive(new byte[1], 0, 1, 1_000);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldLetOthersComputeWhileOneHandshakeIsFlooded() throws InterruptedException {
        try (DtlsPool pool = new DtlsPool(1, 2, TimeUnit.SECONDS.toNanos(3))) {
            DtlsLink flooded = new DtlsLink(null, pool);
            CountDownLatch begun = new CountDownLatch(1);
            CountDownLatch other = new CountDownLatch(1);
            pool.submit(new Task(() -> {
                begun.countDown();
                flood(flooded);
            }));
            begun.await();

            pool.submit(new Task(other::countDown));
            boolean done = other.await(5, TimeUnit.SECONDS);
            flooded.close();

            assertTrue(done);
        }
    }
}
