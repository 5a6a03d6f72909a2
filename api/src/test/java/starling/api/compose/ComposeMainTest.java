package starling.api.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.api.InstalledTool;

/** Real files through FFmpeg, where it is installed. */
@Tag("slow")
class ComposeMainTest {
    private static final Ffmpeg FFMPEG = new Ffmpeg(List.of(), () -> false);

    @TempDir
    Path dir;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    /** Two seconds of one colour and a tone, or of the tone alone. */
    private void record(char who, int beginSeconds, String colour) throws Exception {
        String name = "archive-" + String.valueOf(who).repeat(26);
        List<String> command = new ArrayList<>(List.of("-v", "error", "-f", "lavfi", "-i", "sine=duration=2"));
        if (!colour.isEmpty()) {
            command.addAll(List.of("-f", "lavfi", "-i", "color=" + colour + ":s=160x90:r=10:d=2", "-c:v", "libvpx"));
        }
        command.addAll(List.of("-c:a", "libopus", dir.resolve(name + ".webm").toString()));
        assertEquals(new InstalledTool.Outcome(0, ""),
                InstalledTool.run("", "ffmpeg", command.toArray(String[]::new)));
        Files.writeString(dir.resolve(name + ".json"), "{\"connection_id\":\"" + String.valueOf(who).repeat(26)
                + "\",\"start_time_offset\":" + beginSeconds + "}");
    }

    private void compose(String... arguments) throws IOException {
        new ComposeMain(new PrintStream(printed, true, StandardCharsets.UTF_8)).run(List.of(arguments));
    }

    /** Red, green and blue of the middle of a quarter, each 0 or 1. */
    private static String colourAt(Path video, double seconds, int x, int y) throws Exception {
        Path pixel = video.resolveSibling("pixel");
        InstalledTool.run("", "ffmpeg", "-y", "-v", "error", "-ss", String.valueOf(seconds), "-i", video.toString(),
                "-frames:v", "1", "-vf", "crop=2:2:" + x + ":" + y, "-pix_fmt", "rgb24", "-f", "rawvideo",
                pixel.toString());
        byte[] rgb = Files.readAllBytes(pixel);
        return (rgb[0] & 0xFF) / 128 + "" + (rgb[1] & 0xFF) / 128 + (rgb[2] & 0xFF) / 128;
    }

    @Test
    void shouldShowEverybodyWhileTheyWereThere() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        record('A', 0, "red");
        record('B', 0, "blue");
        record('C', 1, "lime");
        record('D', 1, "");
        Files.writeString(dir.resolve("archive-" + "E".repeat(26) + ".webm"), "torn");
        Files.writeString(dir.resolve("archive-" + "E".repeat(26) + ".json"),
                "{\"connection_id\":\"" + "E".repeat(26) + "\"}");

        compose(dir.toString());

        Path video = dir.resolve("composed.mp4");
        assertEquals("100 001", colourAt(video, 0.5, 320, 360) + " " + colourAt(video, 0.5, 960, 360));
        assertEquals("100 001 010", colourAt(video, 1.5, 320, 180) + " " + colourAt(video, 1.5, 960, 180) + " "
                + colourAt(video, 1.5, 320, 540));
        MediaFacts facts = FFMPEG.look(video);
        assertEquals(3, facts.endSeconds(), 0.1);
        assertEquals(3, facts.audio().get(0).to(), 0.2);
        String told = printed.toString(StandardCharsets.UTF_8);
        assertTrue(told.contains("EE.webm is left out: ") && told.contains(" %"), told);
        assertTrue(told.contains("Incomplete: 4 file(s) used, 1 problem(s):"), told);
        assertTrue(told.endsWith("Written: " + video + "\n"), told);
    }

    /** Of the second node's files only the split one is left. */
    @Test
    void shouldShowWhoHasMovedInOnePlace() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        String id = "A".repeat(26);
        record('A', 0, "blue");
        Files.move(dir.resolve("archive-" + id + ".webm"), dir.resolve("split-archive-" + id + "-move1_0001.webm"));
        Files.writeString(dir.resolve("split-archive-" + id + "-move1_0001.json"),
                "{\"connection_id\":\"" + id + "\",\"moves\":1,\"start_time_offset\":2}");
        record('A', 0, "red");
        Files.writeString(dir.resolve("composed.mp4"), "an earlier result");

        compose("--strict", dir.toString());

        Path video = dir.resolve("composed.mp4");
        assertEquals("100 001", colourAt(video, 1, 960, 540) + " " + colourAt(video, 3, 960, 540));
    }

    /** Each file has a flash and a beep at its second 1. Scenes are cut inside files, and between them. */
    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldKeepAudioAndVideoTogetherThroughReconnections() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        Path sample = dir.resolve("sample.webm");
        InstalledTool.run("", "ffmpeg", "-f", "lavfi", "-i",
                "color=black:s=160x90:r=30:d=2,negate=enable='between(t,1,1.3)'",
                "-f", "lavfi", "-i", "aevalsrc='between(t,1,1.3)*sin(3000*t)':d=2", "-c:v", "libvpx",
                sample.toString());
        int files = 20;
        for (int i = 0; i < files; i++) {
            char id = (char) ('A' + i);
            Files.copy(sample, dir.resolve("archive-" + String.valueOf(id).repeat(26) + ".webm"));
            write("archive-" + id + "#.json", "{'connection_id':'" + id + "#','client_id':'one','start_timestamp':'"
                    + Instant.EPOCH + "','media_start_timestamp':'" + Instant.ofEpochMilli(2_113L * i) + "'}");
        }

        compose("--strict", dir.toString());

        String log = InstalledTool.run("", "ffmpeg", "-nostats", "-i", dir.resolve("composed.mp4").toString(), "-vf",
                "blackdetect=d=0.1:pix_th=0.5", "-af", "silencedetect=n=0.1:d=0.1", "-f", "null", "-").printed();
        for (String mark : List.of("black_end:", "silence_end: ")) {
            List<Double> times = Pattern.compile(mark + "([0-9.]+)").matcher(log).results()
                    .map(found -> Double.parseDouble(found.group(1))).toList();
            System.out.println(mark + times);
            for (int i = 0; i < files; i++) {
                assertEquals(2.113 * i + 1, times.get(i), 0.04, mark + times);
            }
        }
    }

    /** The screen's only frame is from before the scene in which the second participant joins. */
    @Test
    void shouldKeepAStillScreenLargeAndTakeANameAsText() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        InstalledTool.run("", "ffmpeg", "-f", "lavfi", "-i", "color=blue:s=160x90:r=10:d=0.1", "-f", "lavfi", "-i",
                "sine=d=3",
                "-c:v", "libvpx", dir.resolve("archive-" + "S".repeat(26) + ".webm").toString());
        write("archive-S#.json", "{'connection_id':'S#','screen':true}");
        record('A', 1, "red");
        write("archive-A#.json", "{'connection_id':'A#','start_time_offset':1,'name':'%{bad:\\u0027\\\\,negate[x];'}");

        compose(dir.toString());

        Path video = dir.resolve("composed.mp4");
        assertEquals("001 100", colourAt(video, 2, 500, 360) + " " + colourAt(video, 2, 1150, 320));
        assertTrue(Files.notExists(dir.resolve("composing-composed.mp4")));
    }

    @Test
    void shouldUseADamagedFileAsFarAsItGoes() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        record('A', 0, "");
        Path file = dir.resolve("archive-" + "A".repeat(26) + ".webm");
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, bytes.length / 2, bytes.length, (byte) 0);
        Files.write(file, bytes);

        compose("--audio-only", dir.toString());

        assertTrue(printed.toString(StandardCharsets.UTF_8).contains("AA.webm is damaged"), printed::toString);
        assertEquals(List.of(), FFMPEG.look(dir.resolve("composed-audio.mp4")).video());
    }

    /** No font has U+10FFFD, and FFmpeg complains about the file's cut-off index. */
    @Test
    void shouldPassStrictIfNoMediaIsMissing() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        record('A', 0, "");
        write("archive-A#.json", "{'connection_id':'A#','name':'a" + Character.toString(0x10FFFD) + "'}");
        Path file = dir.resolve("archive-" + "A".repeat(26) + ".webm");
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 20));

        compose("--strict", dir.toString());

        String told = printed.toString(StandardCharsets.UTF_8);
        assertTrue(told.contains("Warning: ") && !told.contains("Incomplete"), told);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh,-c,kill -9 $$", "sh,-c,exit 126", "/no/such/program"})
    void shouldNotBlameAFileForAProgramThatFails(String prefix) throws Exception {
        write("archive-A#.webm", "media");
        write("archive-A#.json", "{'connection_id':'A#'}");
        Ffmpeg failing = new Ffmpeg(List.of(prefix.split(",")), () -> false);
        List<String> problems = new ArrayList<>();

        assertThrows(IOException.class, () -> new Composition(dir, failing, true, problems::add));

        assertEquals(List.of(), problems);
    }

    /** FFmpeg 5 exits with 0 if it cannot write the end of a file. */
    @ParameterizedTest
    @ValueSource(strings = {"0.flac", "result.mp4"})
    void shouldFailOnAFullDisk(String unwritable) throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && Files.exists(Path.of("/dev/full")), "needs FFmpeg and Linux");
        record('A', 0, "");
        Composition composition = new Composition(dir, FFMPEG, true, problem -> {});
        Files.createSymbolicLink(dir.resolve(unwritable), Path.of("/dev/full"));

        String error = assertThrows(IOException.class, () -> composition.render(dir, "mp4", false, percent -> {}))
                .getMessage();

        assertTrue(error.contains("No space left"), error);
    }

    @Test
    void shouldSayHowToInstallFfmpeg() {
        String error = assertThrows(IOException.class, new Ffmpeg(List.of("env", "PATH=" + dir), () -> false)::check)
                .getMessage();

        assertTrue(error.endsWith("apt install ffmpeg)"), error);
    }

    /** Also without the first node's file. */
    @Test
    void shouldPlaceAFileAfterAMigrationAtItsExactTime() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        String name = "archive-" + "A".repeat(26);
        record('A', 0, "");
        record('B', 0, "");
        Files.move(dir.resolve(name + ".webm"), dir.resolve(name + "-move1.webm"));
        Files.delete(dir.resolve(name + ".json"));
        write("archive-A#-move1.json",
                "{'connection_id':'A#','moves':1,'start_time_offset':0,'start_timestamp':'2026-01-01T00:00:00Z',"
                        + "'media_start_timestamp':'2026-01-01T00:00:00.8Z'}");

        compose(dir.toString());

        assertEquals(2.8, FFMPEG.look(dir.resolve("composed.mp4")).endSeconds(), 0.1);
    }

    @Test
    void shouldListAllMissingMediaAndWriteNothingIfStrict() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        record('A', 0, "");
        write("archive-A#.json", "{'connection_id':'A#','size':999999}");
        write("archive-B#.webm", "no metadata");
        write("archive-C#.json", "{'connection_id':'C#','filename':'archive-C#.webm'}");
        write("split-archive-D#_0002.webm", "torn");
        write("split-archive-D#_0002.json", "{'connection_id':'D#'}");
        write("report-R#.json", "{'archives':[{'connection_id':'D#','client_id':'dora','split_last_index':'0003'},"
                + "{'connection_id':'E#','client_id':'emil','node_name':'n2'}],"
                + "'failed_archives':[{'connection_id':'F#','client_id':'finn','node_name':'n3'}]}");

        String error = assertThrows(IOException.class, () -> compose(dir.toString(), "--strict")).getMessage();

        assertTrue(error.startsWith("7 problem(s)"), error);
        for (String problem : List.of("bytes (expected: 999999)", "BB.webm is left out", "CC.json has no media file",
                "_0002.webm is left out", "dora has 1 split file(s) (expected: 3)",
                "emil is left out: the file lies on n2", "finn failed on n3")) {
            assertTrue(error.contains(problem), problem + " in " + error);
        }
        assertTrue(Files.notExists(dir.resolve("composed.mp4")));
    }

    @Test
    void shouldReplaceControlCharactersInIdsAndNames() throws Exception {
        write("report-R#.json",
                "{'archives':[{'connection_id':'E#','client_id':'e\\n','name':'\\u009b','node_name':'n2'}],"
                        + "'failed_archives':[{'connection_id':'F#','client_id':'f\\u001b[2J','node_name':'n3'}]}");

        assertThrows(IOException.class, () -> compose(dir.toString()));

        assertEquals("""
                ? (e?) is left out: the file lies on n2 (copy it into the directory)
                the recording of f?[2J failed on n3 (see that node's log and archive_dir)
                """, printed.toString(StandardCharsets.UTF_8));
    }

    /** A letter with # stands for an id. */
    private void write(String name, String text) throws IOException {
        String id = "$1".repeat(26);
        Files.writeString(dir.resolve(name.replaceAll("(.)#", id)), text.replaceAll("(.)#", id).replace('\'', '"'));
    }

    @Test
    void shouldNotReplaceTheResultOfAJob() throws IOException {
        Files.writeString(dir.resolve("composed.json"), "{}");

        assertEquals(dir.resolve("composed.mp4") + " is the result of a job (expected: another name as OUT)",
                assertThrows(IllegalArgumentException.class, () -> compose(dir.toString())).getMessage());
    }

    @Test
    void shouldSayWhatIsWrong() {
        assertEquals("0 arguments (expected: [--strict] [--audio-only] DIR [OUT.mp4|OUT.webm])",
                assertThrows(IllegalArgumentException.class, () -> compose()).getMessage());
        assertEquals("a.avi: not a video (expected: a name with .mp4 or .webm)",
                assertThrows(IllegalArgumentException.class, () -> compose(dir.toString(), "a.avi")).getMessage());
        assertEquals(dir + ": no recording (expected: a directory with archive-*.webm or .mp4 and their .json)",
                assertThrows(IOException.class, () -> compose(dir.toString())).getMessage());
    }
}
