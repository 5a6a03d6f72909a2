package starling.api.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.api.upload.UploadingNode.ALICE;
import static starling.api.upload.UploadingNode.BOB;
import static starling.api.upload.UploadingNode.REPORT;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What no real server does on demand. */
@Tag("slow")
class BadStorageTest {
    private static final String MEDIA = "archive-" + ALICE + ".webm";
    private static final String CHECKSUM = "x-amz-meta-starling-checksum";
    private static final String ENCRYPTION = "x-amz-server-side-encryption";

    @TempDir
    Path archives;
    @RegisterExtension
    final LogLines log = new LogLines();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    /** Size and ETag, by path. */
    private final Map<String, List<String>> objects = new ConcurrentHashMap<>();
    private final List<String> encrypted = new CopyOnWriteArrayList<>();
    private final AtomicInteger partBytes = new AtomicInteger();
    private String endpointPath = "";
    private String more = "";
    private Duration patience = Duration.ofMinutes(1);

    BadStorageTest() throws IOException {}

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | <html>Welcome</html>                            | an S3-compatible storage
            200 | <ListBucketResult><Contents><Size>many          | an S3-compatible storage
            502 | Bad gateway                                     | an S3-compatible storage
            301 | <Error><Code>PermanentRedirect</Code></Error>   | archive_upload_region
            403 | <Error><Code>AccessDenied</Code></Error>        | a key that may list
            507 | <Error><Code>XMinioStorageFull</Code></Error>   | room in the bucket
            413 | <html>Request Entity Too Large</html>           | client_max_body_size
            404 | <html>Not Found</html>                          | the path of the S3 API
            400 | <Error><Code>ExpiredToken</Code></Error>        | a current session token
            400 | <Error><Code>KMS.Disabled</Code></Error>        | kms:GenerateDataKey
            """)
    void shouldKeepEverythingAndSayWhy(int status, String body, String remedy) throws Exception {
        assertKept(node(exchange -> answer(exchange, status, body)), remedy);
    }

    @Test
    void shouldNotReadAnAnswerWithoutEnd() throws Exception {
        assertKept(node(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[65_536]);
            }
        }), "longer than");
    }

    @Test
    void shouldNotWaitForEverForAnAnswer() throws Exception {
        patience = Duration.ofMillis(200);

        assertKept(node(exchange -> {}), "an S3-compatible storage");
    }

    @Test
    void shouldNotDeleteWhatArrivedDamaged() throws Exception {
        assertKept(node(exchange -> {
            objects.replaceAll((path, object) -> List.of(object.get(0), "0".repeat(32)));
            store(exchange, path -> false);
        }), "the storage has 10 with 0000");
    }

    @Test
    void shouldAskSeldomAndSayLittleWhileItIsGoneForAnHour() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        UploadingNode node = node(exchange -> {
            asked.incrementAndGet();
            answer(exchange, 503, "gone");
        });
        node.record(MEDIA, 10);

        for (int second = 0; second < 3600; second += 5) {
            node.after(Duration.ofSeconds(5));
        }

        assertEquals(63, asked.get(), 3);
        assertEquals(12, log.of("UPLOAD-FAILING").size());
        assertEquals(asked.get(), node.counts().failures());
    }

    @Test
    void shouldUploadOtherFilesWhileManyAreRefused() throws Exception {
        UploadingNode node = node(
                exchange -> store(exchange, path -> path.contains("-move") || path.contains("_0001")));
        for (int i = 1; i <= 8; i++) {
            node.record("archive-" + ALICE + "-move" + i + ".webm", 10);
        }
        node.record("archive-" + BOB + ".webm", 10);
        node.record("split-archive-" + BOB + "_0001.webm", 10);
        node.record("split-archive-" + BOB + "_0002.webm", 10);
        node.describe("split-archive-end-" + BOB + ".json", "\"split_last_index\": \"0002\"");
        node.report("");

        for (int minute = 0; minute < 30; minute++) {
            node.after(Duration.ofMinutes(1));
        }

        assertEquals(List.of("archive-" + BOB + ".webm", "split-archive-" + BOB + "_0002.webm"), node.toldFiles());
        assertTrue(node.files().contains(REPORT));
        assertEquals(20, node.counts().waitingFiles());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/storage/v1/s3", "/storage/v1/s3/"})
    void shouldUploadBelowThePathOfTheEndpoint(String given) throws Exception {
        endpointPath = given;
        UploadingNode node = node(exchange -> store(exchange, any -> false));
        node.record(MEDIA, 10);

        assertEquals(List.of(MEDIA), node.work().toldFiles());
        assertTrue(objects.containsKey("/storage/v1/s3/bucket/" + UploadingNode.RECORDING + "/" + MEDIA),
                objects::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldSendPartsOnceWhateverTheFormulaOfTheirETag(boolean keepsMetadata) throws Exception {
        Map<String, String> checksums = new ConcurrentHashMap<>();
        UploadingNode node = node(exchange -> {
            String given = exchange.getRequestHeaders().getFirst(CHECKSUM);
            String known = checksums.computeIfAbsent(exchange.getRequestURI().getPath(), any -> given);
            if (keepsMetadata && known != null) {
                exchange.getResponseHeaders().set(CHECKSUM, known);
            }
            store(exchange, any -> false);
        });
        node.record(MEDIA, Checksums.PART_BYTES + 1);

        assertEquals(List.of(MEDIA), node.work().after(BucketCase.LATER).toldFiles());
        assertEquals(Checksums.PART_BYTES + 1, partBytes.get());
    }

    @Test
    void shouldRequestEncryptionForWholeFilesAndParts() throws Exception {
        more = "archive_upload_encryption = aws:kms\narchive_upload_kms_key_id = alias/calls";
        UploadingNode node = node(exchange -> store(exchange, any -> false));
        node.record(MEDIA, Checksums.PART_BYTES + 1);

        node.work();

        assertEquals(List.of("POST aws:kms alias/calls", "PUT aws:kms alias/calls"), encrypted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotSayResumedWhileAProxyRefusesLargeFiles(boolean answers) throws Exception {
        AtomicInteger limit = new AtomicInteger(1000);
        UploadingNode node = node(exchange -> {
            String length = exchange.getRequestHeaders().getFirst("Content-Length");
            if (length == null || Integer.parseInt(length) <= limit.get()) {
                store(exchange, any -> false);
            } else if (answers) {
                answer(exchange, 413, "<html>Request Entity Too Large</html>");
            } else {
                exchange.close();
            }
        });
        node.record(MEDIA, 2000);
        node.work().record("archive-" + BOB + ".webm", 10);

        node.after(Duration.ofMinutes(1)).after(Duration.ofMinutes(1));

        assertEquals(List.of("archive-" + BOB + ".webm"), node.toldFiles());
        assertEquals(List.of(), log.of("UPLOAD-RESUMED"));
        assertTrue(log.of("UPLOAD-FAILING").get(0).contains("client_max_body_size"), log.of("UPLOAD-FAILING").get(0));

        limit.set(2000);
        node.after(Duration.ofMinutes(1));
        assertEquals(1, log.of("UPLOAD-RESUMED").size());

        node.record("archive-" + ALICE + "-move1.webm", 3000);
        node.work();
        assertEquals(2, log.of("UPLOAD-FAILING").size(), "RESUMED does not stay the last line");
    }

    @Test
    void shouldTellADrainWhatWaitsAndRetryForItAtOnce() throws Exception {
        AtomicBoolean refused = new AtomicBoolean(true);
        UploadingNode node = node(exchange -> store(exchange, any -> refused.get()));
        node.record(MEDIA, 10);
        assertFalse(node.progress.pending().scanned());

        assertEquals(2, node.work().progress.pending().files());
        assertTrue(node.progress.pending().failure().contains("EntityTooLarge"));

        refused.set(false);
        node.uploader.retryNow();
        assertEquals(new UploadQueue.Pending(0, true, ""), node.work().progress.pending());
        node.progress.changed();
        assertFalse(node.progress.pending().scanned());
    }

    private void assertKept(UploadingNode node, String said) throws IOException {
        node.record(MEDIA, 10);

        node.work().after(Duration.ofMinutes(1));

        assertEquals(2, node.files().size());
        assertEquals(List.of(), node.told);
        assertEquals(2, node.counts().waitingFiles());
        assertEquals(1, log.of("UPLOAD-FAILING").size());
        assertTrue(log.of("UPLOAD-FAILING").get(0).contains(said), log.of("UPLOAD-FAILING").get(0));
    }

    private UploadingNode node(HttpHandler storage) throws Exception {
        server.createContext("/", storage);
        server.start();
        return new UploadingNode(archives, UploadingNode.settings(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + endpointPath), "bucket", "secret",
                BucketCase.DELETE + more), patience);
    }

    private void store(HttpExchange exchange, Predicate<String> refused) throws IOException {
        String path = exchange.getRequestURI().getPath();
        int size = exchange.getRequestBody().readAllBytes().length;
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        String encryption = exchange.getRequestHeaders().getFirst(ENCRYPTION);
        if (encryption != null) {
            encrypted.add(exchange.getRequestMethod() + " " + encryption + " "
                    + exchange.getRequestHeaders().getFirst(ENCRYPTION + "-aws-kms-key-id"));
        }
        if (query.startsWith("uploads")) {
            answer(exchange, 200, "<Result><UploadId>1</UploadId></Result>");
        } else if (query.contains("partNumber")) {
            partBytes.addAndGet(size);
            exchange.getResponseHeaders().set("ETag", "part");
            answer(exchange, 200, "");
        } else if (query.startsWith("uploadId")) {
            objects.put(path, List.of(partBytes.toString(), "0".repeat(32) + "-2"));
            answer(exchange, 200, "<CompleteMultipartUploadResult/>");
        } else if (exchange.getRequestMethod().equals("GET")) {
            answer(exchange, 200, "<ListBucketResult/>");
        } else if (exchange.getRequestMethod().equals("HEAD")) {
            if (objects.containsKey(path)) {
                exchange.getResponseHeaders().set("Content-Length", objects.get(path).get(0));
                exchange.getResponseHeaders().set("ETag", objects.get(path).get(1));
            }
            answer(exchange, objects.containsKey(path) ? 200 : 404, "");
        } else if (refused.test(path)) {
            answer(exchange, 400, "<Error><Code>EntityTooLarge</Code></Error>");
        } else {
            objects.put(path, List.of(Integer.toString(size), HexFormat.of()
                    .formatHex(Base64.getDecoder().decode(exchange.getRequestHeaders().getFirst("Content-MD5")))));
            answer(exchange, 200, "");
        }
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = (exchange.getRequestMethod().equals("HEAD") ? "" : text).getBytes(StandardCharsets.UTF_8);
        exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
