package starling.api.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What no real server does on demand. */
@Tag("slow")
class BadStorageTest {
    private static final String MEDIA = "archive-" + ALICE + ".webm";

    @TempDir
    Path archives;
    @RegisterExtension
    final LogLines log = new LogLines();

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    /** Size and ETag, by path. */
    private final Map<String, List<String>> objects = new ConcurrentHashMap<>();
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
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), "bucket", "secret", BucketCase.DELETE),
                patience);
    }

    private void store(HttpExchange exchange, Predicate<String> refused) throws IOException {
        String path = exchange.getRequestURI().getPath();
        int size = exchange.getRequestBody().readAllBytes().length;
        if (exchange.getRequestMethod().equals("GET")) {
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
