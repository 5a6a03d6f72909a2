package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.recording.RecordedMedia.AUDIO;
import static starling.media.recording.RecordedMedia.VIDEO;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import starling.core.media.Codec;
import starling.core.member.RecordingFormat;

/** A connection's files fit together, whatever its pauses, key frames and migrations. {@link HisuiTest} checks the real program. */
@ParameterizedClass
@EnumSource(RecordingFormat.class)
class SplitPropertyTest {
    /** One frame of Hisui's output. */
    private static final int SYNC_MS = 40;

    @Parameter
    private RecordingFormat format;
    @TempDir
    private Path directory;

    /** A hundred, scaled like {@code Repetitions}, which only the tests of {@code core} can use. */
    static IntStream seeds() {
        return IntStream.range(0, Math.max(1, Integer.getInteger("starling.repetitions", 100)));
    }

    static IntStream fewSeeds() {
        return seeds().filter(seed -> seed % 5 == 0);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldKeepEveryFrameAndStayInSync(int seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        boolean splitOnly = seed % 2 == 1;
        RecordedCall call = new RecordedCall(directory, format, random.nextInt(1, 9), splitOnly, Duration.ofMinutes(1),
                Codec.OPUS, Codec.VP8);
        call.sender.frameSteps = random.nextInt(1, 6);
        call.sender.captureDelayMs = () -> random.nextInt(TestSender.STEP_MS);
        call.sender.makesKeyFrames = random.nextInt(3) > 0;
        if (!call.sender.makesKeyFrames || random.nextBoolean()) {
            call.sender.keyFrameDistance = random.nextInt(1, 100);
        }

        call.pass(100); // no part waits before a node's first video frame
        for (int event = 0; event < 8; event++) {
            boolean migrates = random.nextInt(4) == 0;
            if (!migrates) {
                int tracks = random.nextInt(1, 4);
                call.pause((tracks & 1) != 0, (tracks & 2) != 0, random.nextInt(20_000));
            }
            // Video flows before a migration: the manual names that limit. A new node needs a key frame for it.
            call.pass(random.nextInt(500, 6_000) + (call.sender.makesKeyFrames ? 0 : 10_000));
            if (migrates) {
                call.migrate(random.nextInt(2) * TestSender.STEP_MS, random.nextInt(100));
                call.pass(100);
            }
        }
        call.pass(11_000);
        call.stop();

        List<RecordedCall.File> parts = call.files("split-archive-");
        assertEquals(0, call.lostFrames());
        assertJoinEndToEnd(parts);
        if (splitOnly) {
            assertHisuiDropsNone(parts);
        } else {
            List<RecordedCall.File> wholes = call.files("archive-");
            assertSameFrames(wholes, parts);
            assertJoinEndToEnd(wholes);
            assertHisuiDropsNone(wholes);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewSeeds")
    void shouldSplitOnTimeAndKeepEveryFrameByDefault(int seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        int splitSeconds = random.nextInt(1, 9);
        RecordedCall call = new RecordedCall(directory, format, splitSeconds, false, Codec.OPUS, Codec.VP8);
        call.sender.frameSteps = random.nextInt(1, 6);
        call.sender.captureDelayMs = () -> random.nextInt(TestSender.STEP_MS);
        boolean bothMayPause = seed % 2 == 1; // then nothing arrives that could end a part
        for (int event = 0; event < 5; event++) {
            int tracks = random.nextInt(1, bothMayPause ? 4 : 3);
            call.pause((tracks & 1) != 0, (tracks & 2) != 0, random.nextInt(12_000));
            call.pass(random.nextInt(100, 2_000));
        }
        call.stop();

        List<RecordedCall.File> parts = call.files("split-archive-");
        List<RecordedCall.File> wholes = call.files("archive-");
        assertEquals(times(wholes, VIDEO).length, times(parts, VIDEO).length);
        assertArrayEquals(times(wholes, AUDIO), times(parts, AUDIO));
        assertTrue(bothMayPause || lengthsSeconds(parts).stream().allMatch(length -> length <= splitSeconds + 2),
                lengthsSeconds(parts)::toString);
    }

    @Test
    void shouldLimitTheTotalWaitForPausedVideo() throws IOException {
        RecordedCall call = new RecordedCall(directory, format, 5, true, Duration.ofSeconds(20), Codec.OPUS, Codec.VP8);
        call.pause(false, true, 17_000);
        call.pass(1_000);
        call.pause(false, true, 32_000);
        call.pass(1_000);
        for (int i = 0; i < 4; i++) {
            call.pause(false, true, 15_000);
            call.pass(100);
        }
        call.stop();

        List<Long> lengths = lengthsSeconds(call.files("split-archive-"));
        assertEquals(List.of(7L, 7L, 25L, 7L), lengths.subList(0, 4), "only a part with video waits");
        assertEquals(25, Collections.max(lengths), lengths::toString);
    }

    private static List<Long> lengthsSeconds(List<RecordedCall.File> files) {
        return files.stream().map(file -> Math.round((file.stopMs() - file.startMs()) / 1_000.0)).toList();
    }

    @Test
    void shouldNotDriftOverManyParts() throws IOException {
        assertNoDrift(Codec.OPUS, Codec.VP8);
    }

    @Test
    void shouldNotDriftOverManyPartsWithoutAudio() throws IOException {
        assertNoDrift(Codec.VP8);
    }

    private void assertNoDrift(Codec... codecs) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        RecordedCall call = new RecordedCall(directory, format, 2, false, codecs);
        call.sender.frameSteps = 2;
        call.sender.captureDelayMs = () -> random.nextInt(TestSender.STEP_MS);
        while (call.millis() < 360_000) {
            call.pause(random.nextBoolean(), false, 400); // DTX
        }
        call.stop();

        List<RecordedCall.File> parts = call.files("split-archive-");
        assertJoinEndToEnd(parts);
        assertHisuiDropsNone(parts);
        assertSameFrames(call.files("archive-"), parts);
        assertTrue(parts.size() > 160, parts.size() + " parts");
    }

    @Test
    void shouldNotStateAnOverlapWhenTheOldNodeFreezesLate() throws IOException {
        RecordedCall call = new RecordedCall(directory, format, 0, false, Codec.OPUS, Codec.VP8);
        call.pass(2_900);
        call.migrate(200, 0);
        call.pass(2_000);
        call.stop();

        List<RecordedCall.File> files = call.files("archive-");
        assertEquals(files.get(1).startMs(), files.get(0).stopMs());
    }

    @Test
    void shouldKeepAPartThatAMigrationEndsWithinASecond() throws IOException {
        RecordedCall call = new RecordedCall(directory, format, 2, true, Codec.OPUS, Codec.VP8);
        call.pass(2_600);
        call.migrate(0, 20);
        call.pass(200);
        call.stop();

        List<RecordedCall.File> parts = call.files("split-archive-");
        assertEquals(3, parts.size());
        assertHisuiDropsNone(parts);
    }

    private void assertSameFrames(List<RecordedCall.File> wholes, List<RecordedCall.File> parts) {
        for (int track : new int[]{VIDEO, AUDIO}) {
            long[] expected = times(wholes, track);
            long[] actual = times(parts, track);
            assertEquals(expected.length, actual.length, "frames of track " + track);
            int frame = 0;
            for (RecordedCall.File part : parts) {
                for (int left = part.media().times(track).length; left > 0; left--, frame++) {
                    // The last video frame of a WebM file is shifted by up to 100 ms, in the unsplit file too.
                    int videoMs = left == 1 && format == RecordingFormat.WEBM ? 200 : SYNC_MS;
                    assertEquals(expected[frame], actual[frame], track == AUDIO ? 0 : videoMs, part.name());
                }
            }
        }
        for (RecordedCall.File part : parts) {
            assertTrue(part.media().blocks().stream().filter(block -> block.track() == VIDEO).findFirst().orElseThrow()
                    .keyFrame(), part.name());
        }
    }

    private static long[] times(List<RecordedCall.File> files, int track) {
        return files.stream()
                .flatMapToLong(file -> Arrays.stream(file.media().times(track)).map(ms -> file.startMs() + ms))
                .toArray();
    }

    /** Hisui sorts files by their offsets in seconds, longer ones first, and drops each that overlaps the one before. */
    private static void assertHisuiDropsNone(List<RecordedCall.File> files) {
        for (int i = 1; i < files.size(); i++) {
            RecordedCall.File before = files.get(i - 1);
            RecordedCall.File next = files.get(i);
            assertTrue(next.startOffset() > before.startOffset() && next.startOffset() >= before.stopOffset()
                    && next.stopOffset() >= next.startOffset(), next.name());
        }
    }

    /** Each file begins where the one before it ends: by the metadata, and by the sum of each track's lengths. */
    private static void assertJoinEndToEnd(List<RecordedCall.File> files) {
        long audioMs = 0;
        long videoMs = 0;
        long overlapMs = 0;
        for (int i = 1; i < files.size(); i++) {
            RecordedCall.File before = files.get(i - 1);
            RecordedCall.File next = files.get(i);
            audioMs += before.media().audioMs();
            videoMs += before.media().videoMs();
            overlapMs += next.overlapMs();
            assertEquals(Math.max(next.startMs() + next.overlapMs(), before.startOffset() * 1_000L), before.stopMs(),
                    next.name());
            assertEquals(audioMs == 0 ? 0 : next.startMs() + overlapMs, audioMs, "audio before " + next.name());
            assertEquals(next.startMs() + overlapMs, videoMs, SYNC_MS, "video before " + next.name());
        }
    }
}
