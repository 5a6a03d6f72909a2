package starling.media.engine.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class ComputePermitsTest {
    private long nowNanos;
    private final ComputePermits permits = new ComputePermits(1, () -> nowNanos);

    @Test
    void shouldServeTheOldestWorkFirst() {
        assertTrue(permits.request(30).tryAcquire());
        Semaphore newer = permits.request(20);
        Semaphore older = permits.request(10);
        assertTrue(permits.hasOlderThan(11));
        assertFalse(permits.hasOlderThan(10));

        permits.release();

        assertTrue(older.tryAcquire());
        assertFalse(newer.tryAcquire());
        permits.release();
        assertTrue(newer.tryAcquire());
    }

    @Test
    void shouldMeasureContentionSinceNobodyWaited() {
        permits.request(0);
        nowNanos = 100;
        assertEquals(0, permits.contendedForNanos());
        permits.request(1);
        nowNanos = 150;
        permits.request(2);
        permits.release();
        assertEquals(50, permits.contendedForNanos());

        permits.release();

        assertEquals(0, permits.contendedForNanos());
    }
}
