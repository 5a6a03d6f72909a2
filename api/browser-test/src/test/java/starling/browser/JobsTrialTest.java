package starling.browser;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.http.SdkHttpMethod;
import starling.partition.FreePorts;
import starling.partition.S3Server;
import starling.testing.Timing;

/** Jobs on real nodes, which are killed while they work. */
@Tag("trial")
@Tag("recording")
@ExtendWith(Stage.Extension.class)
@Timeout(600)
class JobsTrialTest {
    private static final String HOSTS = "127.0.79.";
    private static final String JOBS = "Starling_20270101.";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static String json(String text, Object... values) {
        return text.replace('\'', '"').formatted(values);
    }

    /** The result stays in {@code target/jobs-storage/meeting.mp4}, for a look at its frames. */
    @Test
    void shouldComposeAMeetingWithAScreenALateJoinerAndACrash(Stage stage) throws Exception {
        assumeTrue(S3Server.isInstalled() && RecordedFile.canBeRead(), "needs MinIO and FFmpeg");
        Path directory = Directories.module().resolve("target/jobs-storage");
        Cluster.delete(directory);
        S3Server storage = stage.closeAfterTest(new S3Server(directory));
        UploadTest.ask(storage, SdkHttpMethod.PUT, "/calls");
        Backend backend = stage
                .closeAfterTest(new Backend(body -> body.has("type") ? "" : body.path("metadata").toString()));
        Cluster cluster = stage.closeAfterTest(Cluster.start("jobs", HOSTS, """
                cluster_standby = true
                call_page = true
                job_compositions = 1
                job_nice = 0
                default_recording_compose = grid
                archive_upload_endpoint = %s
                archive_upload_bucket = calls
                archive_upload_access_key_id = %s
                archive_upload_secret_access_key = %s
                archive_upload_delete = true
                event_webhook_url = %4$s
                auth_webhook_url = %4$s
                """.formatted(storage.url(), S3Server.KEY_ID, S3Server.SECRET, backend.url())));
        String channel = stage.channel();
        Participant host = stage.participant().join(as("Anna", true, channel, cluster).flash(320, 180, 20));
        host.watch(2).join();
        assertTrue(host.call("starling/StartRecording", Driver.parameters()).has("result"));
        host.watch(4).join();
        Participant late = stage.participant().join(as("山田 花子", false, channel, cluster).audio(false));
        host.watch(3).join();
        assertTrue(late.call("starling/CreateVideoLinks", Driver.parameters()).has("error"), "it is no moderator");
        Participant.Join sharing = as("Anna", false, channel, cluster).audio(false).board(640, 360);
        sharing.options().withObjectProperty("metadata").put("screen", true);
        Participant screen = stage.participant().join(sharing);
        host.watch(4).join();
        screen.leave();
        NodeProcess dead = cluster.nodeOf(host.served());
        NodeProcess other = cluster.node(dead.address().number() % 3 + 1);
        other.takeOver(Driver.parameters().put("channel_id", channel).put("connection_id", late.connectionId()));
        other.await("stand by", () -> IntStream.rangeClosed(1, 3)
                .mapToDouble(number -> MovingCall.standbys(cluster.node(number).address().apiUrl())).sum() == 2);
        host.watch(2).join();
        dead.kill();
        host.until("r.transport && r.transport.address !== '" + dead.address().host() + "'", LIMIT);
        host.untilSees(late, host.frames(late) + 30, LIMIT);
        late.leave();
        host.watch(7).join();
        assertTrue(host.call("starling/StopRecording", Driver.parameters()).has("result"));
        backend.await("the job's start", any -> !backend.told("job.started").isEmpty());
        cluster.restart(dead.address().number()); // the job waits for its files

        backend.await("the upload", any -> !backend.told("composition.uploaded").isEmpty());
        JsonNode job = backend.told("job.succeeded").get(0).get("data");
        byte[] uploaded = UploadTest.ask(storage, SdkHttpMethod.GET,
                backend.told("composition.uploaded").get(0).get("file_url").asText().replace("s3:/", ""));
        Path video = Files.write(directory.resolve("meeting.mp4"), uploaded);
        job.get("missing")
                .forEach(line -> assertTrue(line.asText().matches( // the machine may lack fonts
                        ".*what it has written is used|no font has all .*|names are not drawn .*"), job::toString));
        other.await("delete the video", () -> Files.notExists(Path.of(job.get("file_path").asText())));
        String link = host.call("starling/CreateVideoLinks", Driver.parameters()).findValue("link").asText();
        for (String url : cluster.signalingUrls()) {
            try (InputStream in = URI.create(url.replace("ws:", "http:")).resolve(link).toURL().openStream()) {
                assertArrayEquals(uploaded, in.readAllBytes());
            }
        }
        assertEquals(1280, new RecordedFile(video).playedBy(stage.page("about:blank")).get("width").intValue());
        // A flash fills the frame only while the host is alone: at the start, and after the takeover.
        List<Double> marks = new RecordedFile(video).beepsBehindFlashes();
        System.out.println("beeps behind flashes: " + marks);
        assertTrue(marks.size() >= 6, marks::toString);
        Timing.judge(Math.abs(marks.subList(marks.size() - 3, marks.size()).stream().sorted().toList().get(1)) <= 0.08,
                marks.toString());

        // Again, on the node that had crashed, from the bucket alone, and through a kill.
        NodeProcess next = cluster.node(dead.address().number());
        other.operation(JOBS + "RetryJob", json("{'job_id':%s,'node_name':'%s'}", job.get("job_id"), nameOf(next)));
        next.await("render", () -> next.operation(JOBS + "GetJob", json("{'job_id':%s}", job.get("job_id")))
                .path("progress").asInt() > 0);
        List<ProcessHandle> programs = ProcessHandle.of(next.pid()).orElseThrow().descendants().toList();
        next.kill();
        other.await("end FFmpeg", () -> programs.stream().allMatch(each -> each.info().command().isEmpty()));
        assertTrue(Files
                .notExists(next.directory().resolve("archive/" + job.get("recording_id").asText() + "/composed.mp4")));
        cluster.restart(next.address().number());
        backend.await("the second attempt", any -> backend.told("job.succeeded").size() == 2);
        JsonNode jobs = cluster.node(1).operation(JOBS + "ListJobs", "{}").get("jobs");
        assertEquals(List.of(1, 2, job.get("duration"), job.get("missing")),
                List.of(jobs.size(), jobs.at("/0/attempt").asInt(), jobs.at("/0/duration"), jobs.at("/0/missing")));
    }

    private static String nameOf(NodeProcess node) {
        return String.format("node-%02d@%s", node.address().number(), node.address().host());
    }

    private static Participant.Join as(String name, boolean moderates, String channel, Cluster cluster) {
        return Participant.options("sendrecv", channel, cluster.signalingUrl(1)).codec("VP8").named(name)
                .dataChannels(true)
                .authMetadata(json("{'allowed':true,'starling_rights':{'moderate':%s}}", moderates));
    }

    @Test
    void shouldKeepHlsGoingThroughPausedVideoAndARestart(Stage stage) throws Exception {
        assumeTrue(RecordedFile.canBeRead(), "FFmpeg is not installed");
        Path directory = Directories.module().resolve("target/jobs-streams");
        Cluster.delete(directory);
        assertEquals(0, ffmpeg(Files.createDirectories(directory),
                "-f lavfi -i testsrc=s=320x180:r=15:d=4 -f lavfi -i sine=d=4 -pix_fmt yuv420p film.mp4").waitFor());
        String origin = "rtmp://127.0.0.1:" + FreePorts.freePorts(1, "127.0.0.1");
        NodeProcess node = stage.node("jobs-node", HOSTS + 9,
                "job_streams = 2\njob_nice = 0\njob_input_dir = %1$s\njob_hls_dir = %1$s\njob_stream_urls = %2$s\n"
                        .formatted(directory, origin));
        String channel = stage.channel();
        JsonNode ingest = start(node, "{'type':'ingest','channel_id':'%s','file':'film.mp4','loop':true}", channel);

        Process server = ffmpeg(directory, "-listen 1 -i " + origin + "/live/STREAMKEY -c copy received.flv");
        stage.closeAfterTest(server::destroyForcibly);
        JsonNode restream = start(node,
                "{'type':'restream','channel_id':'%s','stream_url':'%s/live/STREAMKEY','copy':true}",
                channel, origin);
        assertEquals(origin, restream.get("stream_url").asText());
        node.operation(JOBS + "CancelJob", restream.toString());
        server.waitFor();
        assertFalse(new RecordedFile(directory.resolve("received.flv")).frameWidths().isEmpty());

        JsonNode hls = start(node, "{'type':'hls','channel_id':'%s'}", channel);
        Path playlist = Path.of(hls.get("playlist").asText());
        String video = json("{'channel_id':'%s','kind':'video','client_id':%s}", channel, node
                .operation("Sora_20201013.ListChannelConnections", json("{'channel_id':'%s'}", channel))
                .findValue("client_id"));
        for (String operation : List.of("Mute", "Unmute")) {
            node.operation("Starling_20261226." + operation, video);
            long before = segments(playlist);
            node.await("write segments after " + operation, () -> segments(playlist) >= before + 4);
        }
        node.operation(JOBS + "CancelJob", hls.toString());
        node.await("end the playlist", () -> Files.readString(playlist).endsWith("#EXT-X-ENDLIST\n"));
        assertEquals(List.of("320"), new RecordedFile(playlist).frameWidths().stream().distinct().toList());

        node.kill();
        node.awaitStopped();
        NodeProcess next = NodeProcess.start(node.address(), node.directory());
        stage.closeAfterTest(next::kill);
        next.awaitStarted();
        awaitMedia(next, ingest);
        assertFalse(next.operation(JOBS + "ListJobs", "{}").toString().contains("STREAMKEY"));
    }

    private static JsonNode start(NodeProcess node, String body, Object... values) throws Exception {
        JsonNode job = node.operation(JOBS + "StartJob", json(body, values));
        awaitMedia(node, job);
        return job;
    }

    private static void awaitMedia(NodeProcess node, JsonNode job) throws Exception {
        node.await("run " + job, () -> {
            JsonNode now = node.operation(JOBS + "GetJob", job.toString());
            assertFalse(now.has("ended_timestamp"), now::toString);
            return now.path("progress").asInt() == 100;
        });
    }

    private static long segments(Path playlist) throws IOException {
        return Files.readAllLines(playlist).stream().filter(line -> line.endsWith(".ts")).count();
    }

    private static Process ffmpeg(Path directory, String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("ffmpeg", "-nostdin", "-v", "error"));
        command.addAll(List.of(arguments.split(" ")));
        return new ProcessBuilder(command).directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}
