package starling.api.upload;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;
import starling.core.settings.UploadSettings;
import starling.partition.MeteredLine;
import starling.partition.S3Server;

/** A real server for each class; for each test a bucket, and a line to it that counts. */
abstract class BucketCase {
    static final Duration PATIENCE = Duration.ofMinutes(1);
    static final Duration LATER = Duration.ofMinutes(5);
    static final String DELETE = "archive_upload_delete = true\n";
    static S3Server server;

    @TempDir
    Path archives;

    final String bucket = UUID.randomUUID().toString();
    MeteredLine line;
    S3Client s3;

    @BeforeAll
    static void startServer(@TempDir Path directory) throws Exception {
        server = S3Server.isInstalled() ? new S3Server(directory) : null;
    }

    @AfterAll
    static void stopServer() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void makeBucket() throws Exception {
        assumeTrue(server != null, S3Server.MISSING);
        line = new MeteredLine(server.port());
        connect();
        s3.createBucket(make -> make.bucket(bucket));
    }

    void connect() throws Exception {
        UploadSettings direct = UploadingNode.settings(server.url(), bucket, S3Server.SECRET, "");
        s3 = S3Clients.of(direct, new UploadAccess(direct), PATIENCE);
    }

    @AfterEach
    void closeLine() throws Exception {
        if (line != null) {
            line.close();
        }
    }

    UploadingNode node(String more) throws Exception {
        return node(archives, more);
    }

    UploadingNode node(Path disk, String more) throws Exception {
        return new UploadingNode(disk, UploadingNode.settings(line.url(), bucket, S3Server.SECRET, more), PATIENCE);
    }

    /** Without the recording before them. */
    List<String> objects() {
        return s3.listObjectsV2(list -> list.bucket(bucket)).contents().stream().map(S3Object::key)
                .map(key -> key.replace(UploadingNode.RECORDING + "/", "")).sorted().toList();
    }

    /** In pieces: the node's client takes no long answers. */
    byte[] object(String key) {
        long size = s3.headObject(head -> head.bucket(bucket).key(key)).contentLength();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (all.size() < size) {
            all.writeBytes(s3.getObjectAsBytes(get -> get.bucket(bucket).key(key)
                    .range("bytes=" + all.size() + "-" + (all.size() + 999_999))).asByteArray());
        }
        return all.toByteArray();
    }

    int openUploads(String key) {
        return s3.listMultipartUploads(list -> list.bucket(bucket).prefix(key)).uploads().size();
    }
}
