package starling.api.upload;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.api.upload.UploadingNode.ALICE;
import static starling.api.upload.UploadingNode.BOB;
import static starling.api.upload.UploadingNode.RECORDING;
import static starling.api.upload.UploadingNode.REPORT;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** What goes into a bucket that works, in which order, and what is deleted. */
@Tag("slow")
class UploaderTest extends BucketCase {
    private static final String MEDIA = "archive-" + ALICE + ".webm";
    private static final String JSON = "archive-" + ALICE + ".json";

    @RegisterExtension
    final LogLines log = new LogLines();

    @Test
    void shouldTellWhatHasArrivedAsTheOriginalsUploaderDoes() throws Exception {
        UploadingNode node = node("archive_upload_prefix = calls/tokyo\n");
        byte[] content = node.record(MEDIA, 100_000);
        node.report("");

        node.work();

        String folder = "calls/tokyo/" + RECORDING + "/";
        assertArrayEquals(content, object(folder + MEDIA));
        assertArrayEquals(Files.readAllBytes(node.directory.resolve(JSON)), object(folder + JSON));
        assertEquals("video/webm", s3.headObject(head -> head.bucket(bucket).key(folder + MEDIA)).contentType());
        assertEquals("""
                [{"type":"archive.uploaded","recording_id":"%1$s","channel_id":"lobby","session_id":"S",\
                "client_id":"alice","connection_id":"C","filename":"%3$s","file_url":"%2$s%3$s",\
                "metadata_filename":"%4$s","metadata_file_url":"%2$s%4$s"}, \
                {"type":"recording-report.uploaded","recording_id":"%1$s","channel_id":"lobby","session_id":"S",\
                "recording_metadata":{"title":"月曜"},"filename":"%5$s","file_url":"%2$s%5$s"}]"""
                .formatted(RECORDING, "s3://" + bucket + "/" + folder, MEDIA, JSON, REPORT),
                node.told.stream().map(event -> ((ObjectNode) event).without("id")).toList().toString());
        assertEquals(List.of(JSON, MEDIA, REPORT), node.files());
        assertEquals(3, node.counts().files());
    }

    @Test
    void shouldUploadTheResultOfEachLayout() throws Exception {
        UploadingNode node = node("");
        node.record("composed.mp4", 20);
        node.record("composed-audio.mp4", 10);

        node.work();

        assertEquals(List.of("composed-audio.mp4", "composed.mp4"), node.toldFiles().stream().sorted().toList());
    }

    @Test
    void shouldUploadPartsThenTheirEndThenTheReportAndNothingElse() throws Exception {
        UploadingNode node = node("");
        String stay = BOB + "-move1";
        List<String> order = List.of("split-archive-" + stay + "_9999.mp4", "split-archive-" + stay + "_10000.mp4",
                "split-archive-end-" + stay + ".json", REPORT);
        node.report("");
        node.describe(order.get(2), "\"split_last_index\": \"10000\"");
        node.record(order.get(1), 20);
        node.record(order.get(0), 10);
        Files.writeString(node.directory.resolve(order.get(0).replace("mp4", "webm")), "converted by somebody");
        Files.writeString(node.directory.resolve("composed.mp4"), "made by somebody");
        Files.writeString(node.directory.resolve(MEDIA), "its .json is not there yet");
        List<Integer> there = new ArrayList<>();
        node.onEvent = () -> there.add(objects().size());

        node.work();

        assertEquals(order, node.toldFiles());
        assertEquals(List.of("split-archive.uploaded", "split-archive.uploaded", "split-archive-end.uploaded",
                "recording-report.uploaded"), node.told.stream().map(event -> event.path("type").asText()).toList());
        assertEquals(List.of(2, 4, 5, 6), there);
    }

    @Test
    void shouldDoNothingAgainAfterARestartButSeeWhatComesLate() throws Exception {
        UploadingNode first = node("");
        first.record(MEDIA, 10);
        Files.setLastModifiedTime(first.directory, FileTime.fromMillis(1_000_000));
        first.work();
        s3.deleteObject(delete -> delete.bucket(bucket).key(RECORDING + "/" + MEDIA)); // a backend has taken it

        UploadingNode next = node("").work();
        next.report("");

        assertEquals(List.of(REPORT), next.work().toldFiles());
        assertEquals(List.of(JSON, REPORT), objects());
    }

    @Test
    void shouldTellAgainUnderTheSameIdAndSendNothingWhenTheLedgerIsDamaged() throws Exception {
        UploadingNode first = node("");
        first.record(MEDIA, 1_000_000);
        first.work();
        Files.writeString(new RecordingFiles(archives, RECORDING).ledger(), "\n{\"name\":\"archi");
        long before = line.sentBytes();

        UploadingNode next = node("").work();

        assertEquals(first.told, next.told);
        assertTrue(line.sentBytes() - before < 10_000);
        assertEquals(List.of(), node("").work().told);
    }

    @Test
    void shouldDeleteOnlyWhatNoRecorderReadsAgain() throws Exception {
        UploadingNode node = node(DELETE);
        node.record(MEDIA, 10);
        node.record("archive-" + BOB + ".webm", 10);
        node.report("");
        Path work = Files.createDirectories(archives.resolve(".unfinished/dead-process/" + RECORDING));
        Files.writeString(work.resolve(JSON), "{}");

        assertEquals(List.of(JSON, MEDIA, REPORT), node.work().after(LATER).files());
        Files.delete(work.resolve(JSON));
        assertEquals(List.of(REPORT), node.work().files());
        Files.delete(work);
        node.work();

        assertFalse(Files.exists(node.directory));
        assertFalse(Files.exists(new RecordingFiles(archives, RECORDING).ledger()));
        assertEquals(5, objects().size());
        assertEquals(3, node.told.size());
    }

    @Test
    void shouldKeepTheReportForAWhileAndWhatIsNotItsOwnForEver() throws Exception {
        UploadingNode node = node(DELETE);
        node.report("");
        Files.writeString(node.directory.resolve("composed.mp4"), "made by somebody");

        assertEquals(List.of("composed.mp4", REPORT), node.work().files());
        assertEquals(List.of("composed.mp4"), node.after(Steps.REPORT_STAYS).files());
    }

    @Test
    void shouldVerifyAgainWhenDeletingIsSwitchedOnLater() throws Exception {
        UploadingNode first = node("");
        byte[] content = first.record(MEDIA, 10);
        first.work();
        s3.putObject(put -> put.bucket(bucket).key(RECORDING + "/" + MEDIA),
                RequestBody.fromString("ten others"));

        UploadingNode next = node(DELETE).work();

        assertArrayEquals(content, object(RECORDING + "/" + MEDIA));
        assertFalse(Files.exists(next.directory));
        assertEquals(List.of(), next.told);
    }

    @Test
    void shouldHoldTheReportUntilTheOtherNodesFilesAreThere(@TempDir Path otherDisk) throws Exception {
        UploadingNode reporter = node("");
        UploadingNode other = node(otherDisk, "");
        reporter.report("{\"connection_id\": \"" + BOB + "\", \"moves\": 2, \"filename\": \"any\"}");
        other.record("archive-" + BOB + "-move2.webm", 10);

        assertEquals(List.of(), reporter.work().after(LATER).told);
        other.work();

        assertEquals(List.of(REPORT), reporter.after(LATER).toldFiles());
        assertEquals(List.of(), log.of("UPLOAD-INCOMPLETE"));
    }

    @Test
    void shouldNotHoldTheReportForEverForANodeThatIsGone() throws Exception {
        UploadingNode node = node("");
        node.report("{\"connection_id\": \"" + BOB + "\", \"split_last_index\": \"0003\"}");

        assertEquals(List.of(REPORT), node.work().after(OtherNodes.PATIENCE).toldFiles());
        assertTrue(log.of("UPLOAD-INCOMPLETE").get(0).contains("split-archive-end-" + BOB + ".json"));
    }

    @Test
    void shouldUploadOnceWhereNodesShareADisk() throws Exception {
        UploadingNode one = node("");
        UploadingNode other = node("");
        one.record(MEDIA, 10);
        one.report("");
        one.onEvent = other::work;

        one.work();

        assertEquals(List.of(MEDIA, REPORT), one.toldFiles());
        assertEquals(List.of(), other.after(Duration.ofHours(1)).told);
    }

    @Test
    void shouldGoOnBehindFilesThatAreGoneOrDamaged() throws Exception {
        UploadingNode node = node("");
        node.record(MEDIA, 10);
        Files.delete(node.directory.resolve(MEDIA));
        node.record("archive-" + BOB + ".webm", 0);
        Files.writeString(node.directory.resolve("archive-" + BOB + ".json"), "no JSON");
        node.report("");

        node.work().after(LATER);

        assertEquals(List.of("archive-" + BOB + ".json", "archive-" + BOB + ".webm", REPORT), objects());
        assertEquals(List.of(REPORT), node.toldFiles());
        assertEquals(1, log.of("UPLOAD-GONE").size());
        assertEquals(1, log.of("UPLOAD-NOT-TOLD").size());
    }
}
