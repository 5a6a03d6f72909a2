package starling.api.jobs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.api.InstalledTool;
import starling.api.archive.ArchiveDirectory;
import starling.api.archive.RecordingDirectory;
import starling.api.upload.Uploads;
import starling.cluster.members.NodeCalls;
import starling.core.conf.SettingsReader;
import starling.core.json.Json;
import starling.core.settings.NodeSettings;

/** One node, whose answers come straight from its disk. */
@Tag("slow")
class ComposeTaskTest {
    private static final String RECORDING = "R".repeat(26);

    @TempDir
    Path dir;

    @BeforeEach
    void createRecording() throws IOException {
        Files.createDirectory(dir.resolve(RECORDING));
        write("report-R#.json",
                "{'archives':[{'connection_id':'A#','node_name':'n'},{'connection_id':'B#','node_name':'n'}]}");
    }

    /** A letter with # stands for an id. */
    private static String expand(String text) {
        return text.replaceAll("(.)#", "$1".repeat(26)).replace('\'', '"');
    }

    private Path file(String name) {
        return dir.resolve(RECORDING).resolve(expand(name));
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(file(name), expand(text));
    }

    private void record(String id) throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg") && InstalledTool.exists("ffprobe"), "FFmpeg is not installed");
        InstalledTool.run("", "ffmpeg", "-f", "lavfi", "-i", "sine=d=0.3", file("archive-" + id + ".webm").toString());
        write("archive-" + id + ".json", "{'connection_id':'" + id + "'}");
    }

    private byte[] answer(JsonNode request) throws IOException {
        ArchiveDirectory archives = new ArchiveDirectory(dir);
        ObjectNode answer = Json.object();
        switch (request.path("operation").asText()) {
            case "unfinished" -> answer.put("unfinished", Uploads.hasUnfinished(dir, RECORDING));
            case "files" -> archives.list(RECORDING).forEach(answer::put);
            default -> {
                return archives.read(RECORDING, request.at("/argument/name").asText(), 0,
                        request.at("/argument/length").asInt());
            }
        }
        return Json.bytes(answer);
    }

    private ObjectNode composeAudio() throws Exception {
        NodeSettings settings = SettingsReader.read("job_input_wait = 0 s\njob_nice = 0", "").settings();
        NodeCalls calls = new NodeCalls("n", Optional::empty);
        calls.answer(request -> {
            try {
                return CompletableFuture.completedStage(answer(Json.readObject(request).orElseThrow()));
            } catch (IOException e) {
                return CompletableFuture.failedStage(e);
            }
        });
        Job job = Job.create("J", Json.object().put("recording_id", RECORDING).put("layout", "audio"), Instant.EPOCH);
        ObjectNode outcome = Json.object();
        try (Uploads uploads = Uploads.of(settings.recording(), (channel, event) -> {})) {
            new ComposeTask(settings.jobs(), dir, dir.resolve(".jobs"), new ClusterJobs(calls), uploads).run(job,
                    new JobRun(false), outcome);
        }
        return outcome;
    }

    @Test
    void shouldNotTakeTheListOfANodeWithUnfinishedFilesAsFinal() throws Exception {
        record("A#");
        Files.createFile(Files.createDirectories(dir.resolve(".unfinished/dead/" + RECORDING))
                .resolve(expand("archive-B#.webm")));

        assertEquals("n has not delivered its files: some are not finished yet",
                composeAudio().at("/missing/0").asText());
    }

    @Test
    void shouldReplaceNeitherTheOtherLayoutNorAMoreCompleteResult() throws Exception {
        record("A#");
        record("B#");
        write("composed.mp4", "the grid");
        composeAudio();
        byte[] complete = Files.readAllBytes(file("composed-audio.mp4"));
        Files.delete(file("archive-B#.webm"));

        String error = assertThrows(IOException.class, this::composeAudio).getMessage();

        assertTrue(error.contains("is kept"), error);
        assertArrayEquals(complete, Files.readAllBytes(file("composed-audio.mp4")));
        assertEquals("the grid", Files.readString(file("composed.mp4")));
    }

    @Test
    void shouldNeedEachPartUpToTheLastOne() throws Exception {
        RecordingDirectory inputs = RecordingDirectory.at(dir.resolve(RECORDING));
        JsonNode entry = inputs.report().orElseThrow().at("/archives/0");
        write("split-archive-end-A#.json", "{'split_last_index':'0002'}");

        for (String name : new String[]{"0002.webm", "0002.json", "0001.json", "0001.webm"}) {
            assertFalse(inputs.hasAllOf(entry), name);
            write("split-archive-A#_" + name, "{}");
        }

        assertTrue(inputs.hasAllOf(entry));
    }
}
