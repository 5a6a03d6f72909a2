package starling.api.upload;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.api.upload.UploadingNode.ALICE;
import static starling.api.upload.UploadingNode.RECORDING;

import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import starling.partition.S3Server;

/** A real server that dies in the middle of a large file, or refuses. */
@Tag("slow")
class TransferTest extends BucketCase {
    private static final int PART = Checksums.PART_BYTES;
    private static final int LARGE = 2 * PART + 12_345;
    private static final String MEDIA = "archive-" + ALICE + ".webm";
    private static final String KEY = RECORDING + "/" + MEDIA;

    @RegisterExtension
    final LogLines log = new LogLines();

    @Test
    void shouldGoOnWhereTheServerWasKilled() throws Exception {
        UploadingNode node = node(DELETE);
        byte[] content = node.record(MEDIA, LARGE);
        line.standAt(PART + PART / 2);
        CompletableFuture<?> working = CompletableFuture.runAsync(node::work, task -> new Thread(task).start());
        line.awaitStanding();

        server.restart(() -> {
            line.cut();
            working.join();
            assertEquals(2, node.after(LATER).counts().failures());
        });
        assertEquals(2, node.files().size());
        assertEquals(2, node.counts().waitingFiles());
        long before = line.sentBytes();
        node.after(LATER);

        connect();
        assertArrayEquals(content, object(KEY));
        assertEquals(LARGE - PART, line.sentBytes() - before, 20_000);
        assertEquals(0, openUploads(KEY));
        assertEquals(List.of(MEDIA), node.toldFiles());
        assertFalse(Files.exists(node.directory));
        assertEquals(1, log.of("UPLOAD-RESUMED").size());
    }

    @Test
    void shouldLeaveNoPartsOfARecordingThatSomebodyDeletes() throws Exception {
        UploadingNode node = brokenOff();
        for (String file : node.files()) {
            Files.delete(node.directory.resolve(file));
        }
        Files.delete(node.directory);

        node("").work();

        assertEquals(0, openUploads(KEY));
        assertEquals(List.of(), objects());
        assertFalse(Files.exists(new RecordingFiles(archives, RECORDING).ledger()));
    }

    @Test
    void shouldNotMixPartsOfAFileThatHasChanged() throws Exception {
        byte[] content = brokenOff().record(MEDIA, LARGE + 1);

        node("").work();

        assertArrayEquals(content, object(KEY));
        assertEquals(0, openUploads(KEY));
    }

    @Test
    void shouldBeginAnewWhenTheStorageHasDroppedTheParts() throws Exception {
        UploadingNode node = brokenOff();
        String upload = s3.listMultipartUploads(list -> list.bucket(bucket).prefix(KEY)).uploads().get(0).uploadId();
        s3.abortMultipartUpload(abort -> abort.bucket(bucket).key(KEY).uploadId(upload));

        node.after(LATER);

        assertArrayEquals(Files.readAllBytes(node.directory.resolve(MEDIA)), object(KEY));
    }

    @Test
    void shouldNameAWrongSecretAtTheStartAndNeverShowIt() throws Exception {
        new UploadingNode(archives, UploadingNode.settings(line.url(), bucket, "not-that-one", ""), PATIENCE).work();

        String said = log.of("UPLOAD-FAILING").get(0);
        assertTrue(said.contains("SignatureDoesNotMatch") && said.contains("archive_upload_secret_access_key"), said);
        assertFalse(said.contains("not-that-one"));
    }

    @Test
    void shouldKeepAllUntilTheBucketIsMade() throws Exception {
        UploadingNode node = new UploadingNode(archives,
                UploadingNode.settings(line.url(), "late-" + bucket, S3Server.SECRET, DELETE), PATIENCE);
        node.record(MEDIA, 10);

        assertEquals(2, node.work().files().size());
        assertTrue(log.of("UPLOAD-FAILING").get(0).contains("NoSuchBucket"));
        s3.createBucket(make -> make.bucket("late-" + bucket));

        assertEquals(List.of(MEDIA), node.after(LATER).toldFiles());
    }

    /** One part has arrived. */
    private UploadingNode brokenOff() throws Exception {
        UploadingNode node = node("");
        node.record(MEDIA, LARGE);
        line.standAt(PART + PART / 2);
        line.cut();
        node.work();
        assertEquals(1, openUploads(KEY));
        return node;
    }
}
