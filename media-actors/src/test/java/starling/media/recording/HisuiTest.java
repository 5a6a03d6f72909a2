package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.ShortBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.media.Codec;
import starling.core.member.RecordingFormat;

/** The real Hisui composes what the recorder has written. The sender flashes and beeps every two seconds, and each mark must keep its time. */
@Tag("slow")
class HisuiTest {
    private static final int MARK_DISTANCE_MS = 2_000;
    private static final int MARK_MS = 200;
    /** Hisui writes 25 frames a second. */
    private static final int FRAME_MS = 40;
    private static final int TONE_PACKET_BYTES = 80;
    private static final Path HISUI = hisui();
    /** The default layout's sources, in a cell that is quick to encode. */
    private static final String LAYOUT = """
            {"audio_sources": ["*archive*.json"],
             "video_layout": {"main": {"cell_width": 64, "cell_height": 48, "video_sources": ["*archive*.json"]}}}
            """;

    /** Places in {@link #frames}. */
    private static final int DARK_KEY_FRAME = 0;
    private static final int UNCHANGED = 2;
    private static final int TO_BRIGHT = 3;
    private static final int TO_DARK = 5;
    private static final int BRIGHT_KEY_FRAME = 6;

    @TempDir
    private static Path scratch;
    /** VP8 frames as RTP payloads. They are error resilient, so they can follow each other in any order. */
    private static List<byte[]> frames;
    private static byte[] tone;

    private final List<Long> flashesMs = new ArrayList<>();
    private final List<Long> beepsMs = new ArrayList<>();
    private boolean bright;
    private boolean beeping;

    private static Path hisui() {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        return Path.of(System.getenv().getOrDefault("SORA_PYTHON", cache + "/starling/sora/bin/python"))
                .resolveSibling("hisui");
    }

    @BeforeAll
    static void encode() throws Exception {
        assumeTrue(Files.isExecutable(HISUI), HISUI + " is not installed");
        assumeTrue(Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "ffmpeg"))), "FFmpeg is not installed");
        tone = ffmpeg("-f", "lavfi", "-i", "sine=r=48000:d=1", "-map", "0", "-c:a", "libopus", "-vbr", "off", "-b:a",
                "32k", "-f", "data");
        ByteBuffer ivf = ByteBuffer.wrap(ffmpeg("-f", "lavfi", "-i",
                "color=s=64x48:r=1:d=7,geq=lum='if(eq(N,3)+eq(N,4)+eq(N,6),200,40)':cb=128:cr=128", "-c:v", "libvpx",
                "-error-resilient", "default", "-keyint_min", "6", "-g", "6", "-f", "ivf"))
                .order(ByteOrder.LITTLE_ENDIAN).position(32);
        frames = new ArrayList<>();
        while (ivf.hasRemaining()) {
            byte[] payload = new byte[1 + ivf.getInt()];
            payload[0] = 0x10; // RFC 7741 4.2: start of a partition
            ivf.position(ivf.position() + Long.BYTES).get(payload, 1, payload.length - 1);
            assertEquals(frames.size() % BRIGHT_KEY_FRAME == 0, (payload[1] & 1) == 0, "whether it is a key frame");
            frames.add(payload);
        }
    }

    @ParameterizedTest
    @EnumSource(RecordingFormat.class)
    void shouldComposePartsInSyncThroughPausesAndMigrations(RecordingFormat format, @TempDir Path directory)
            throws Exception {
        assertInSync(format, 5, true, directory);
    }

    @ParameterizedTest
    @CsvSource({"WEBM, 0", "MP4, 0", "WEBM, 5", "MP4, 5"})
    @Tag("trial")
    @Tag("recording")
    void shouldComposeUnsplitFilesInSyncAlsoBesideParts(RecordingFormat format, int splitSeconds,
            @TempDir Path directory) throws Exception {
        assertInSync(format, splitSeconds, false, directory);
    }

    private void assertInSync(RecordingFormat format, int splitSeconds, boolean splitOnly, Path directory)
            throws Exception {
        RecordedCall call = new RecordedCall(directory, format, splitSeconds, splitOnly,
                Duration.ofSeconds(splitOnly ? 60 : 0), Codec.OPUS, Codec.VP8);
        Random random = new Random(1);
        call.sender.frameSteps = 2;
        call.sender.captureDelayMs = () -> random.nextInt(10);
        call.sender.video = keyFrame -> frame(call.millis(), keyFrame);
        call.sender.audio = () -> packet(call.millis());
        call.pass(3_500);
        call.pause(false, true, 11_000);
        call.pass(2_200);
        call.migrate(0, 60);
        call.pass(1_700);
        call.pause(true, false, 8_000);
        call.pass(2_400);
        call.migrate(20, 20);
        call.pass(2_000);
        call.pause(true, true, 4_000);
        call.pass(3_000);
        Path recording = call.stop();

        run(List.of(HISUI.toString(), "compose", "--no-progress-bar", "--layout-file",
                Files.writeString(directory.resolve("layout.json"), LAYOUT).toString(), recording.toString()));

        String composed = recording.resolve("output.mp4").toString();
        byte[] luma = ffmpeg("-i", composed, "-vf", "fps=25:start_time=0,crop=2:2,format=gray,crop=1:1", "-f",
                "rawvideo");
        ShortBuffer samples = ByteBuffer.wrap(ffmpeg("-i", composed, "-ac", "1", "-ar", "8000", "-f", "s16le"))
                .order(ByteOrder.LITTLE_ENDIAN).asShortBuffer();
        assertMarks("flashes", flashesMs, marksMs(luma.length, FRAME_MS, i -> (luma[i] & 0xFF) > 128));
        assertMarks("beeps", beepsMs, marksMs(samples.limit(), 1 / 8.0, i -> Math.abs(samples.get(i)) > 1_000));
    }

    private static boolean isMark(long millis) {
        return millis % MARK_DISTANCE_MS >= MARK_DISTANCE_MS / 2
                && millis % MARK_DISTANCE_MS < MARK_DISTANCE_MS / 2 + MARK_MS;
    }

    private byte[] frame(long millis, boolean keyFrame) {
        boolean changes = isMark(millis) != bright;
        bright = isMark(millis);
        if (changes && bright) {
            flashesMs.add(millis);
        }
        if (keyFrame) {
            return frames.get(bright ? BRIGHT_KEY_FRAME : DARK_KEY_FRAME);
        }
        return frames.get(changes ? (bright ? TO_BRIGHT : TO_DARK) : UNCHANGED);
    }

    private byte[] packet(long millis) {
        if (isMark(millis) && !beeping) {
            beepsMs.add(millis);
        }
        beeping = isMark(millis);
        int at = (int) (millis % MARK_MS / TestSender.STEP_MS) * TONE_PACKET_BYTES;
        return beeping ? Arrays.copyOfRange(tone, at, at + TONE_PACKET_BYTES) : RecordedMp4.SILENCE;
    }

    /** When each mark begins. */
    private static List<Long> marksMs(int count, double stepMs, IntPredicate marked) {
        List<Long> marks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (marked.test(i)) {
                marks.add(Math.round(i * stepMs));
                i += (int) (2 * MARK_MS / stepMs);
            }
        }
        return marks;
    }

    private static void assertMarks(String kind, List<Long> sentMs, List<Long> composedMs) {
        String both = kind + " sent at " + sentMs + ", composed at " + composedMs;
        assertTrue(sentMs.size() > 10, both);
        assertEquals(sentMs.size(), composedMs.size(), both);
        for (int i = 0; i < sentMs.size(); i++) {
            assertEquals(sentMs.get(i), composedMs.get(i), FRAME_MS, both);
        }
    }

    /** Returns the output file's content. */
    private static byte[] ffmpeg(String... arguments) throws IOException, InterruptedException {
        Path output = Files.createTempFile(scratch, "ffmpeg", "");
        run(Stream
                .of(List.of("ffmpeg", "-nostdin", "-y", "-v", "error"), List.of(arguments), List.of(output.toString()))
                .flatMap(List::stream).toList());
        return Files.readAllBytes(output);
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        Path log = Files.createTempFile(scratch, "log", "");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES), command + " does not end");
            assertEquals(0, process.exitValue(), command + ": " + Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
    }
}
