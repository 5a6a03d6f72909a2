package starling.browser;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import starling.partition.MeteredLine;
import starling.partition.S3Server;

/** A node's process between Chromium and a real S3 server. */
@Tag("slow")
@Order(2)
@ExtendWith(Stage.Extension.class)
class UploadTest {
    private static final int PART = 8 << 20;
    private static final String OLD = "0".repeat(26);

    @Test
    @Tag("trial")
    @Tag("recording")
    void shouldUploadARecordingAndGoOnAfterAKillInTheMiddleOfAnother(Stage stage) throws Exception {
        assumeTrue(S3Server.isInstalled(), S3Server.MISSING);
        Path directory = Directories.module().resolve("target/upload-storage");
        Cluster.delete(directory);
        S3Server server = stage.closeAfterTest(new S3Server(directory));
        ask(server, SdkHttpMethod.PUT, "/calls");
        MeteredLine line = stage.closeAfterTest(new MeteredLine(server.port()));
        Backend backend = stage.closeAfterTest(new Backend());
        NodeProcess node = stage.node("upload", "127.0.0.139", """
                archive_upload_endpoint = %s
                archive_upload_bucket = calls
                archive_upload_access_key_id = %s
                archive_upload_secret_access_key_file = %s
                archive_upload_delete = true
                event_webhook_url = %s
                event_webhook_outbox = true
                """.formatted(line.url(), S3Server.KEY_ID,
                Files.writeString(directory.resolve("secret"), S3Server.SECRET + "\n"), backend.url()));
        String channel = stage.channel();
        Participant sender = stage.participant();
        sender.join(Participant.options("sendonly", channel, node.address().signalingUrl()).codec("VP8")
                .flash(320, 180, 20));
        String recording = node.operation("Sora_20231220.StartRecording", "{\"channel_id\": \"" + channel + "\"}")
                .get("recording_id").textValue();
        sender.watch(4).join();
        line.standAt(PART + PART / 2);
        byte[] large = leaveLargeFile(node.directory().resolve("archive"));

        node.operation("Sora_20231220.StopRecording", "{\"channel_id\": \"" + channel + "\"}");
        line.awaitStanding();
        backend.await("the report", told -> !told.told("recording.report").isEmpty());
        node.kill();
        node.awaitStopped();
        line.cut();
        long before = line.sentBytes();
        NodeProcess next = NodeProcess.start(node.address(), node.directory());
        stage.closeAfterTest(() -> {
            next.stop();
            next.awaitStopped();
        });
        next.awaitStarted();
        backend.await("all uploads", told -> !told.told("recording-report.uploaded").isEmpty()
                && told.told("archive.uploaded").stream().anyMatch(event -> isOf(event, OLD)));

        assertArrayEquals(large, Files.readAllBytes(fetch(server, uploaded(backend, OLD), directory)));
        assertTrue(line.sentBytes() - before < 2L * PART, "the first of two and a half parts is not sent again");
        JsonNode event = uploaded(backend, recording);
        assertEquals(List.of(channel, sender.connectionId()),
                List.of(event.path("channel_id").asText(), event.path("connection_id").asText()));
        Path file = fetch(server, event, directory);
        JsonNode available = backend.told("archive.available").get(0).get("data");
        assertEquals(available.get("size").longValue(), Files.size(file));
        assertEquals(320, new RecordedFile(file).playedBy(stage.page("about:blank")).get("width").intValue());
        next.await("delete", () -> !Files.exists(Path.of(available.get("file_path").textValue())));
        next.await("count", () -> NodeProcess.get(next.address().apiUrl() + "metrics").body()
                .contains("\nstarling_upload_waiting_files 0\n"));
        assertFalse(next.console().contains(S3Server.SECRET));
    }

    /** As from before upload was switched on; a browser would take minutes for it. */
    private static byte[] leaveLargeFile(Path archives) throws IOException {
        byte[] content = new byte[2 * PART + PART / 2];
        new SplittableRandom(1).nextBytes(content);
        Path directory = Files.createDirectories(archives.resolve(OLD));
        Files.write(directory.resolve("archive-" + OLD + ".webm"), content);
        Files.writeString(directory.resolve("archive-" + OLD + ".json"), "{\"channel_id\": \"old\"}");
        return content;
    }

    private static boolean isOf(JsonNode event, String recording) {
        return event.path("recording_id").asText().equals(recording);
    }

    private static JsonNode uploaded(Backend backend, String recording) {
        return backend.told("archive.uploaded").stream().filter(event -> isOf(event, recording)).findFirst()
                .orElseThrow();
    }

    private static Path fetch(S3Server server, JsonNode event, Path into) throws IOException, InterruptedException {
        return Files.write(into.resolve(event.get("filename").textValue()),
                ask(server, SdkHttpMethod.GET, event.get("file_url").textValue().replace("s3:/", "")));
    }

    static byte[] ask(S3Server server, SdkHttpMethod method, String path)
            throws IOException, InterruptedException {
        URI url = server.url().resolve(path);
        HttpRequest.Builder request = HttpRequest.newBuilder(url).method(method.name(),
                HttpRequest.BodyPublishers.noBody());
        AwsV4HttpSigner.create()
                .sign(sign -> sign.identity(AwsCredentialsIdentity.create(S3Server.KEY_ID, S3Server.SECRET))
                        .request(SdkHttpRequest.builder().method(method).uri(url).build())
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1"))
                .request().forEachHeader((name, values) -> {
                    if (!name.equals("Host")) {
                        request.header(name, values.get(0));
                    }
                });
        HttpResponse<byte[]> answer = HttpClient.newHttpClient().send(request.build(),
                HttpResponse.BodyHandlers.ofByteArray());
        assertEquals(200, answer.statusCode(), path);
        return answer.body();
    }
}
