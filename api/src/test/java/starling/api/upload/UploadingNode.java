package starling.api.upload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import starling.api.Schemas;
import starling.core.conf.InvalidSettingException;
import starling.core.conf.SettingsReader;
import starling.core.json.JsonText;
import starling.core.settings.UploadSettings;
import starling.partition.S3Server;

/** The uploading of one process, round by round on a clock that the test sets, and the files that a recorder would leave for it. */
final class UploadingNode {
    static final String RECORDING = "0123456789ABCDEFGHJKMNPQRS";
    static final String ALICE = "A".repeat(26);
    static final String BOB = "B".repeat(26);
    static final String REPORT = "report-" + RECORDING + ".json";

    final List<JsonNode> told = new CopyOnWriteArrayList<>();
    final Path directory;
    final Progress progress;
    final Uploader uploader;
    private volatile Instant now = Instant.EPOCH;
    /** Runs while an event is told. */
    Runnable onEvent = () -> {};

    UploadingNode(Path archives, UploadSettings settings, Duration patience) throws IOException {
        directory = archives.resolve(RECORDING);
        progress = new Progress(() -> now);
        uploader = new Uploader(archives,
                new Bucket(S3Clients.of(settings, new UploadAccess(settings), patience), settings), settings.delete(),
                (channel, event) -> {
                    told.add(JsonText.of(event).tree());
                    onEvent.run();
                }, progress, () -> now);
    }

    /** @param more lines of sora.conf */
    static UploadSettings settings(URI endpoint, String bucket, String secret, String more)
            throws InvalidSettingException {
        return SettingsReader.read("""
                archive_upload_endpoint = %s
                archive_upload_bucket = %s
                archive_upload_access_key_id = %s
                archive_upload_secret_access_key = %s
                archive_upload_max_mbps = 100000
                """.formatted(endpoint, bucket, S3Server.KEY_ID, secret) + more, "").settings().recording().upload()
                .orElseThrow();
    }

    /** Does all that is due now. */
    UploadingNode work() {
        Uploader.Next next = uploader.round();
        while (next.equals(Uploader.Next.NOW)) {
            next = uploader.round();
        }
        return this;
    }

    UploadingNode after(Duration time) {
        now = now.plus(time);
        return work();
    }

    UploadCounts counts() {
        return progress.counts();
    }

    List<String> toldFiles() {
        // The webhook adds these four fields.
        told.forEach(event -> Schemas.assertWebhook(event.<ObjectNode>deepCopy().put("timestamp", "").put("version", "")
                .put("label", "").put("node_name", "").toString()));
        return told.stream().map(event -> event.path("filename").asText()).toList();
    }

    /** A media file and its .json; returns the content of the first. */
    byte[] record(String media, int bytes) throws IOException {
        byte[] content = new byte[bytes];
        new SplittableRandom(media.hashCode() + bytes).nextBytes(content);
        Files.write(Files.createDirectories(directory).resolve(media), content);
        describe(media.replaceAll("\\.[a-z0-9]+$", ".json"), "\"filename\": \"" + media + "\"");
        return content;
    }

    void report(String archives) throws IOException {
        describe(REPORT, "\"recording_metadata\": {\"title\": \"月曜\"}, \"archives\": [" + archives + "]");
    }

    void describe(String name, String members) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve(name),
                """
                        {"channel_id": "lobby", "session_id": "S", "client_id": "alice", "connection_id": "C", "name": "Alice", %s}
                        """
                        .formatted(members));
    }

    List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(path -> path.getFileName().toString()).sorted().toList();
        }
    }
}
