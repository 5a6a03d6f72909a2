package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tests of {@code reconnect.js}, {@code e2ee.js} and {@code starling-client} in Node.js. */
class BrowserModulesTest {
    @ParameterizedTest
    @ValueSource(strings = {"reconnect.test.mjs", "e2ee.test.mjs"})
    void shouldPassItsTests(String file, @TempDir Path dir) throws Exception {
        Path tests = Path.of(System.getProperty("basedir", "."), "src/test/resources", file);
        run(dir, 1, "node", tests.toString());
    }

    @Test
    void shouldTypeCheckLintAndTestTheClient(@TempDir Path dir) throws Exception {
        run(dir, 5, "npm", "test", "--prefix", Path.of(System.getProperty("basedir", "."), "client").toString());
    }

    private static void run(Path dir, int minutes, String... command) throws Exception {
        Path output = dir.resolve("output");
        Process node = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start();
        try {
            assertTrue(node.waitFor(minutes, TimeUnit.MINUTES));
            assertEquals(0, node.exitValue(), Files.readString(output));
        } finally {
            node.destroyForcibly();
        }
    }
}
