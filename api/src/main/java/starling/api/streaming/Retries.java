package starling.api.streaming;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import starling.core.settings.AudioStreamingSettings;

/** When a stream that has failed is begun again, if at all. Not thread safe. */
final class Retries {
    /** A request that has lasted so long has mended the stream: its failure is a first one again. */
    static final Duration MENDED = Duration.ofSeconds(10);
    private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(250).toNanos();
    /** Longer than any interval, and no overflow. */
    private static final int MAX_DOUBLINGS = 20;

    private final AudioStreamingSettings settings;
    private final RandomGenerator random;
    private long failures;

    Retries(AudioStreamingSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    /**
     * A request has failed.
     *
     * @param workedNanos for how long the gateway had been answering it
     * @return the pause before the next, shortened by chance so that not all come at once; empty: there is none
     */
    OptionalLong failed(long workedNanos) {
        failures = workedNanos >= MENDED.toNanos() ? 1 : failures + 1;
        if (settings.maxRetries().filter(max -> failures > max).isPresent()) {
            return OptionalLong.empty();
        }
        long pause = Math.min(FIRST_PAUSE_NANOS << Math.min(failures - 1, MAX_DOUBLINGS),
                Math.max(FIRST_PAUSE_NANOS, settings.retryInterval().toNanos()));
        return OptionalLong.of(pause - random.nextLong(pause / 2));
    }

    /** Whether the latest failure was the first in a row. */
    boolean isFirst() {
        return failures == 1;
    }
}
