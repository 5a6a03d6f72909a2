package starling.api.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.api.Await;
import starling.api.InstalledTool;
import starling.api.Schemas;
import starling.api.TestNode;
import starling.core.json.Json;

/** A whole node with its journal, and FFmpeg. */
@Tag("slow")
class JobsTest {
    private static final String RECORDING = "R".repeat(26);
    private static final String ARCHIVE = "archive-" + "A".repeat(26);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path dir;

    private static JsonNode call(TestNode node, String operation, String body) throws Exception {
        String target = "Starling_20270101." + operation;
        HttpResponse<String> answer = HTTP.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.apiPort))
                .header("x-sora-target", target).POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build(),
                HttpResponse.BodyHandlers.ofString());
        Schemas.assertResponse(target, answer.statusCode(), answer.body());
        return Json.readValue(answer.body()).orElseThrow();
    }

    private static HttpResponse<String> get(int port, String path) throws Exception {
        return HTTP.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static JsonNode awaitEnd(TestNode node, String job) throws Exception {
        Await.await("the job's end", Duration.ofMinutes(2), () -> call(node, "GetJob", job).has("ended_timestamp"));
        return call(node, "GetJob", job);
    }

    @Test
    void shouldKeepAFailedJobThroughARestartAndRepeatIt() throws Exception {
        assumeTrue(InstalledTool.exists("ffmpeg"), "FFmpeg is not installed");
        Path recording = Files.createDirectories(dir.resolve("archive/" + RECORDING));
        Files.writeString(recording.resolve(ARCHIVE + ".json"), "{\"connection_id\":\"A\"}");
        Files.writeString(recording.resolve(ARCHIVE + ".webm"), "torn");
        String settings = "job_compositions = 1\njob_nice = 0\njob_input_wait = 0 s\ncall_page = true\narchive_dir = "
                + dir.resolve("archive");
        String job;
        try (TestNode node = new TestNode(dir, settings)) {
            assertEquals("JobsUnavailable", call(node, "StartJob",
                    "{'type':'restream','channel_id':'c','stream_url':'rtmp://127.0.0.1/a/STREAMKEY'}")
                    .path("error_type").asText());
            job = "{'job_id':"
                    + call(node, "StartJob", "{'type':'compose','channel_id':'c','layout':'audio','recording_id':'"
                            + RECORDING + "'}").get("job_id")
                    + "}";
            JsonNode failed = awaitEnd(node, job);
            assertTrue(failed.path("error").asText().endsWith("nothing in it can be played")
                    && failed.path("missing").toString().contains(ARCHIVE + ".webm is left out"), failed::toString);
            assertEquals(List.of(ARCHIVE + ".json", ARCHIVE + ".webm"), names(recording));
        }
        InstalledTool.run("", "ffmpeg", "-y", "-f", "lavfi", "-i", "sine=d=1",
                recording.resolve(ARCHIVE + ".webm").toString());

        try (TestNode node = new TestNode(dir, settings)) {
            assertEquals(1, call(node, "ListJobs", "{'state':'failed'}").path("jobs").size());
            assertEquals(2, call(node, "RetryJob", job).path("attempt").asInt());

            JsonNode done = awaitEnd(node, job);
            assertEquals(Files.size(recording.resolve("composed-audio.mp4")), done.path("size").asLong(),
                    done::toString);
            assertEquals(List.of(ARCHIVE + ".json", ARCHIVE + ".webm", "composed-audio.json", "composed-audio.mp4"),
                    names(recording));
            assertEquals("succeeded", call(node, "CancelJob", job).path("state").asText());
            assertEquals("JobNotFound", call(node, "GetJob", "{'job_id':'other'}").path("error_type").asText());
            assertTrue(get(node.apiPort, "/metrics").body()
                    .contains("starling_jobs_ended_total{state=\"succeeded\"} 1\n"));
            assertEquals(404,
                    get(node.signalingPort, JobService.VIDEO_PATH + JobService.key(done.path("node_name").asText())
                            + "/" + RECORDING + ".mp4?expires=99999999999&signature=" + "A".repeat(43)).statusCode());
        }
        List<JsonNode> events = Files.readAllLines(dir.resolve("log/event_webhook.jsonl")).stream()
                .map(line -> Json.readValue(line).orElseThrow().path("req")).toList();
        assertEquals(List.of("job.started", "job.failed", "job.started", "job.succeeded"),
                events.stream().map(event -> event.path("type").asText()).toList());
        events.forEach(event -> Schemas.assertWebhook(event.toString()));
        assertTrue(Files.readString(dir.resolve("log/api.jsonl")).contains("restream"));
        for (String log : names(dir.resolve("log"))) {
            assertFalse(Files.readString(dir.resolve("log/" + log)).contains("STREAMKEY"), log);
        }
    }

    private static List<String> names(Path directory) throws Exception {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
