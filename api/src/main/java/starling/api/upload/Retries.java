package starling.api.upload;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;

/** When a file, or a recording's directory, is tried again. Of more than ten thousand the oldest are forgotten, and tried at once. */
final class Retries {
    private static final int MOST = 10_000;
    private static final Duration LONGEST = Duration.ofMinutes(5);
    private static final int STUCK = 3;

    /** @param own failures that were no outage */
    private record Tried(Instant last, Instant next, int failures, int own) {}

    private static final Tried NEVER = new Tried(Instant.MIN, Instant.MIN, 0, 0);

    private final InstantSource clock;
    private final Map<Path, Tried> tried = new LinkedHashMap<>();

    Retries(InstantSource clock) {
        this.clock = clock;
    }

    /** 1 s after the first failure, then twice as long each time. */
    static Duration pause(int failures, Duration longest) {
        Duration pause = Duration.ofSeconds(1L << Math.min(failures - 1, 20));
        return pause.compareTo(longest) < 0 ? pause : longest;
    }

    void failed(Path what, boolean outage) {
        Tried before = tried.getOrDefault(what, NEVER);
        put(what, pause(before.failures + 1, LONGEST), before.failures + 1, before.own + (outage ? 0 : 1));
    }

    void postpone(Path what, Duration pause) {
        put(what, pause, 0, 0);
    }

    private void put(Path what, Duration pause, int failures, int own) {
        tried.remove(what);
        tried.put(what, new Tried(clock.instant(), clock.instant().plus(pause), failures, own));
        if (tried.size() > MOST) {
            tried.remove(tried.keySet().iterator().next());
        }
    }

    void forget(Path what) {
        tried.remove(what);
    }

    boolean isDue(Path what) {
        return !clock.instant().isBefore(tried.getOrDefault(what, NEVER).next);
    }

    /** Who was tried longest ago comes first: so no number of bad files keeps a good one waiting. */
    Instant last(Path what) {
        return tried.getOrDefault(what, NEVER).last;
    }

    boolean hasFailed(Path what) {
        return tried.getOrDefault(what, NEVER).failures > 0;
    }

    /** Makes everything that has failed due now. */
    void retryNow() {
        tried.replaceAll(
                (what, was) -> was.failures == 0 ? was : new Tried(was.last, Instant.MIN, was.failures, was.own));
    }

    /** Whether the parts behind it wait for it no longer. */
    boolean isStuck(Path what) {
        return tried.getOrDefault(what, NEVER).own >= STUCK;
    }
}
