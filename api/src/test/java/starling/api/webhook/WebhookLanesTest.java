package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.ChannelId;

class WebhookLanesTest {
    private static final long SECOND = 1_000_000_000L;

    private final WebhookLanes lanes = new WebhookLanes(2, WebhookLanes.STORED_LANES, WebhookLanes.Pauses.STANDARD);

    @Test
    void shouldTakeTheLanesOfAWorkerInTurnAndEachInOrder() {
        lanes.add(1, 0, 10);
        lanes.add(2, 0, 10);
        lanes.add(3, 4, 10);
        lanes.add(4, 1, 10);

        assertEquals(List.of("4:3", "0:1", "0:2"), List.of(sent(0), sent(0), sent(0)));
        assertEquals("1:4", sent(1));
        assertEquals(OptionalInt.empty(), lanes.take(0, 0, Long.MAX_VALUE));
        assertEquals(0, lanes.messages() + lanes.bytes());
    }

    @Test
    void shouldHaveOneMessageOfAWorkerUnderWay() {
        lanes.add(1, 0, 10);
        lanes.add(2, 2, 10);
        int lane = lanes.take(0, 0, Long.MAX_VALUE).orElseThrow();

        assertEquals(OptionalInt.empty(), lanes.take(0, 0, Long.MAX_VALUE));
        lanes.done(lane);

        assertTrue(lanes.take(0, 0, Long.MAX_VALUE).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 4", "5, 16", "6, 30", "1000, 30"})
    void shouldPauseALaneLongerWithEachFailure(int failures, int seconds) {
        assertEquals(seconds * SECOND, WebhookLanes.Pauses.STANDARD.nanos(failures));
    }

    @Test
    void shouldGoOnWithOtherLanesWhileOnePausesAndComeBackToIt() {
        lanes.add(1, 0, 10);
        lanes.add(2, 2, 10);
        int failed = lanes.take(0, 0, Long.MAX_VALUE).orElseThrow();
        lanes.failed(failed, 100);

        String other = sent(0);

        assertFalse(other.startsWith(failed + ":"), other);
        assertTrue(lanes.onlyPauses(100));
        assertEquals(SECOND, lanes.nextRetryNanos(100));
        assertEquals(OptionalInt.empty(), lanes.take(0, 99 + SECOND, Long.MAX_VALUE));
        assertEquals(OptionalInt.of(failed), lanes.take(0, 100 + SECOND, Long.MAX_VALUE));
    }

    /** A timer of zero would spin for as long as the worker waits for its answer. */
    @Test
    void shouldSetNoTimerForALaneWhoseWorkerIsBusy() {
        lanes.add(1, 0, 10);
        lanes.add(2, 2, 10);
        lanes.failed(lanes.take(0, 0, Long.MAX_VALUE).orElseThrow(), 0);
        int other = lanes.take(0, 0, Long.MAX_VALUE).orElseThrow();

        assertEquals(Long.MAX_VALUE, lanes.nextRetryNanos(2 * SECOND));
        lanes.done(other);
        assertEquals(0, lanes.nextRetryNanos(2 * SECOND));
    }

    @Test
    void shouldSendNothingThatIsNotStoredYet() {
        lanes.add(7, 0, 10);

        assertEquals(OptionalInt.empty(), lanes.take(0, 0, 7));
        assertEquals(OptionalInt.of(0), lanes.take(0, 0, 8));
    }

    @Test
    void shouldGiveIdsThatGrowAndTellTheirTime() {
        long first = lanes.nextId(1_795_428_000_000L);
        long second = lanes.nextId(1_795_428_000_000L);
        long back = lanes.nextId(5);

        assertTrue(first < second && second < back);
        assertEquals(1_795_428_000_000L, WebhookLanes.millis(second));
        long day = Duration.ofHours(24).toMillis();
        assertFalse(WebhookLanes.isTooOld(first, 1_795_428_000_000L + day));
        assertTrue(WebhookLanes.isTooOld(first, 1_795_428_000_001L + day));
        lanes.add(1L << 62, 3, 1);
        assertTrue(lanes.nextId(5) > 1L << 62, "ids go on behind those of an earlier process");
    }

    @Test
    void shouldKeepEachLaneInOrderWhateverHappens() {
        long seed = 20_261_227;
        SplittableRandom random = new SplittableRandom(seed);
        List<Queue<Long>> expected = new ArrayList<>();
        for (int lane = 0; lane < WebhookLanes.STORED_LANES; lane++) {
            expected.add(new ArrayDeque<>());
        }
        long now = 0;
        long count = 0;
        for (int step = 0; step < 100_000; step++) {
            now += random.nextLong(SECOND / 10);
            int lane = random.nextInt(8);
            if (random.nextInt(3) > 0) {
                long id = lanes.nextId(step);
                lanes.add(id, lane, 1);
                expected.get(lane).add(id);
                count++;
            }
            OptionalInt taken = lanes.take(random.nextInt(2), now, Long.MAX_VALUE);
            if (taken.isPresent() && random.nextInt(4) == 0) {
                lanes.failed(taken.getAsInt(), now);
            } else if (taken.isPresent()) {
                assertEquals(expected.get(taken.getAsInt()).remove(), lanes.done(taken.getAsInt()), "seed " + seed);
                count--;
            }
            assertEquals(count, lanes.messages(), "seed " + seed);
            assertEquals(count, lanes.bytes(), "seed " + seed);
        }
        long oldest = expected.stream().map(queue -> Optional.ofNullable(queue.peek())).flatMap(Optional::stream)
                .min(Long::compareTo).orElse(0L);
        assertEquals(100_000 - WebhookLanes.millis(oldest), lanes.oldestAgeMillis(100_000), "seed " + seed);
    }

    @Test
    void shouldPutAChannelIntoTheSameLaneForEver() {
        assertEquals(219, lanes.laneOf(new ChannelId("room")));
    }

    /** Lane and id of what the worker sends next, with success. */
    private String sent(int worker) {
        int lane = lanes.take(worker, 0, Long.MAX_VALUE).orElseThrow();
        return lane + ":" + lanes.done(lane);
    }
}
