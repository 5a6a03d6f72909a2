package starling.core.bwe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class QueueDelayTest {
    private static final long SECOND = 1_000_000;

    @Test
    void shouldNotTakeALongerRouteForAQueueBeyondAMinute() {
        QueueDelay queue = new QueueDelay();
        queue.update(0, 20_000, 0);

        for (long now = SECOND; now <= 60 * SECOND; now += SECOND) {
            queue.update(now, now + 320_000, now);
            assertEquals(now < 60 * SECOND ? 300_000 : 0, queue.micros(now));
        }
    }
}
