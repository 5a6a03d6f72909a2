package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tests of {@code reconnect.js} and {@code e2ee.js} in Node.js. */
class BrowserModulesTest {
    @ParameterizedTest
    @ValueSource(strings = {"reconnect.test.mjs", "e2ee.test.mjs"})
    void shouldPassItsTests(String file, @TempDir Path dir) throws Exception {
        Path tests = Path.of(System.getProperty("basedir", "."), "src/test/resources", file);
        Path output = dir.resolve("output");
        Process node = new ProcessBuilder("node", tests.toString()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        try {
            assertTrue(node.waitFor(1, TimeUnit.MINUTES));
            assertEquals(0, node.exitValue(), Files.readString(output));
        } finally {
            node.destroyForcibly();
        }
    }
}
