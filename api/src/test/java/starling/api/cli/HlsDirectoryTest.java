package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HlsDirectoryTest {
    private static final String SEGMENTS = "#EXTM3U\n#EXT-X-TARGETDURATION:4\n#EXTINF:4.0,\nlive0.ts\n";

    /** @param end what the killed run has left at the end of its playlist */
    @ParameterizedTest
    @ValueSource(strings = {"", "#EXT-X-ENDLIST\n"})
    void shouldContinueAKilledRunButNotAFinishedOne(String end, @TempDir Path directory) throws Exception {
        Path playlist = directory.resolve("live.m3u8");
        try (HlsDirectory killed = HlsDirectory.open(directory)) {
            assertFalse(killed.resume());
            Files.writeString(playlist, SEGMENTS + end);
        }

        try (HlsDirectory next = HlsDirectory.open(directory)) {
            assertTrue(next.resume());
            assertEquals(SEGMENTS, Files.readString(playlist));
            next.finish();
            assertEquals(SEGMENTS + "#EXT-X-ENDLIST\n", Files.readString(playlist));
            assertEquals(Duration.ofSeconds(4), next.targetDuration());
        }

        assertTrue(assertThrows(CommandException.class, () -> HlsDirectory.open(directory)).getMessage()
                .contains("has files"));
    }
}
