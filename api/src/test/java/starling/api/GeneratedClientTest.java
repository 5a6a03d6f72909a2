package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenAPI Generator makes clients of all descriptions; the backends in {@code resources/client} call two nodes with them. */
@Tag("slow")
@Tag("trial")
@Tag("signaling")
class GeneratedClientTest {
    private static final String TOKEN = "token-of-the-generated-clients";
    /** Maven puts them there. */
    private static final Path GENERATOR = Path.of("target/generator/openapi-generator-cli.jar").toAbsolutePath();
    private static final Path COMPILER = Path.of("target/npm/node_modules/typescript/bin/tsc").toAbsolutePath();

    @TempDir
    private static Path dir;
    private static TestCluster cluster;

    @BeforeAll
    static void startNodesAndGenerate() throws Exception {
        cluster = new TestCluster(dir, 2, "cluster_affinity = false\napi_token = " + TOKEN + "\n");
        for (String file : List.of("openapi.json", "openapi-client.json", "openapi-typed.json")) {
            HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(node(1) + "/" + file))
                    .header("authorization", "Bearer " + TOKEN).build(),
                    HttpResponse.BodyHandlers.ofFile(dir.resolve(file)));
        }
        String typescript = "useSingleRequestParameter: false";
        // One process for all takes half the time.
        run(Path.of(System.getProperty("java.home"), "bin/java").toString(), "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC", "-jar", GENERATOR.toString(), "batch", "--fail-fast", "--threads", "1",
                order("typescript-fetch", "openapi-client.json", "client", typescript),
                order("typescript-fetch", "openapi.json", "by_header", typescript),
                order("python", "openapi-client.json", "python", ""),
                order("python", "openapi-typed.json", "python", "packageName: typed"),
                order("python", "openapi.json", "python", "packageName: by_header"));
    }

    @AfterAll
    static void stopNodes() {
        cluster.close();
    }

    @Test
    void shouldServeAClientInTypeScript() throws Exception {
        Files.copy(Path.of("src/test/resources/client/calls.ts"), dir.resolve("calls.ts"));

        run("node", COMPILER.toString(), "--strict", "--skipLibCheck", "--target", "es2022", "--module", "commonjs",
                "calls.ts");

        assertCalls("typescript", "node", "calls.js");
    }

    @Test
    void shouldServeAClientInPython() throws Exception {
        Map<String, String> environment = System.getenv();
        String cache = environment.getOrDefault("XDG_CACHE_HOME",
                environment.getOrDefault("HOME", "/root") + "/.cache");
        String python = environment.getOrDefault("CLIENT_PYTHON", cache + "/starling/python/bin/python");
        assumeTrue(Files.isExecutable(Path.of(python)), "no Python with pydantic 2, urllib3 2 and python-dateutil:"
                + " scripts/test installs one where there is micromamba; or name it in CLIENT_PYTHON");
        Files.copy(Path.of("src/test/resources/client/calls.py"), dir.resolve("python/calls.py"));

        assertCalls("python", python, "python/calls.py");
    }

    private static void assertCalls(String channel, String interpreter, String backend) throws Exception {
        Conversation member = Conversation.begin("127.0.0.1", cluster.signalingPort,
                "{\"type\":\"connect\",\"role\":\"recvonly\",\"channel_id\":\"" + channel + "\"}");
        member.offer();

        assertEquals("""
                parameters 1
                objects true
                no body normal
                body left out true
                refused 400 connectionnotfound
                no token 401 unauthorized
                token dropped 401 unauthorized
                redirected 2
                by header 3
                """, run(interpreter, backend, node(1), node(2), TOKEN).toLowerCase(Locale.ROOT));
        for (int n = 1; n <= 3; n++) {
            assertEquals("{\"type\":\"push\",\"data\":{\"n\":" + n + "}}", member.next());
        }
    }

    private static String node(int number) {
        return "http://127.0.0." + number + ":" + cluster.apiPort;
    }

    /** A file that tells the generator what to make. */
    private static String order(String language, String description, String into, String option) throws Exception {
        return Files.writeString(Files.createTempFile(dir, "order", ".yaml"), """
                generatorName: %s
                inputSpec: %s
                outputDir: %s
                additionalProperties: {%s}
                globalProperties: {apiDocs: false, modelDocs: false, apiTests: false, modelTests: false}
                """.formatted(language, dir.resolve(description), dir.resolve(into), option)).toString();
    }

    /** What it has printed. */
    private static String run(String... command) throws Exception {
        Path out = Files.createTempFile(dir, "out", ".txt");
        Path errors = Files.createTempFile(dir, "errors", ".txt");
        Process process = new ProcessBuilder(command).directory(dir.toFile()).redirectOutput(out.toFile())
                .redirectError(errors.toFile()).start();
        try {
            assertTrue(process.waitFor(4, TimeUnit.MINUTES), String.join(" ", command));
        } finally {
            process.destroyForcibly();
        }
        assertEquals(0, process.exitValue(), Files.readString(errors) + Files.readString(out));
        return Files.readString(out);
    }
}
