package starling.api.streaming;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import starling.core.conf.SettingsReader;

class RetriesTest {
    private static Retries of(String conf) throws Exception {
        return new Retries(SettingsReader.read(conf, "").settings().audioStreaming(), new SplittableRandom(39));
    }

    @Test
    void shouldDoubleItsPausesUpToTheIntervalEachShortenedByChance() throws Exception {
        Retries retries = of("audio_streaming_retry_interval = 2 s");

        for (int i = 0; i < 100; i++) {
            long longest = 250_000_000L << Math.min(i, 3);
            long pause = retries.failed(0).orElseThrow();
            assertTrue(pause > longest / 2 && pause < longest, i + ": " + pause);
            assertEquals(i == 0, retries.isFirst());
        }
    }

    @Test
    void shouldCountFailuresInARowOnly() throws Exception {
        Retries retries = of("audio_streaming_max_retries = 1");

        assertTrue(retries.failed(0).isPresent());
        assertTrue(retries.failed(Retries.MENDED.toNanos()).isPresent());
        assertFalse(retries.failed(Retries.MENDED.toNanos() - 1).isPresent());
    }
}
