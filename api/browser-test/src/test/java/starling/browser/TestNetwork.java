package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.parallel.Isolated;

/** Network namespaces beside this machine, put there by a script that knows {@code missing}, {@code add} and {@code remove}. */
final class TestNetwork implements AutoCloseable {
    private static final Path SCRIPTS = Directories.module().resolve("src/test/netns");

    private final String script;
    private final Thread remover;

    private TestNetwork(String script) {
        this.script = script;
        remover = new Thread(() -> tell("remove"), script + "-remover");
    }

    static boolean isPossible(String script) {
        return new TestNetwork(script).tell("missing").isEmpty();
    }

    /** Only for tests that run alone: when this machine gets or loses an address, each Chromium on it gives up what it is loading. */
    static TestNetwork add(String script) {
        boolean alone = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.anyMatch(each -> each.getDeclaringClass().isAnnotationPresent(Isolated.class)));
        assertTrue(alone, "a test that adds a network has to be @Isolated");
        TestNetwork network = new TestNetwork(script);
        Runtime.getRuntime().addShutdownHook(network.remover);
        network.tell("add");
        return network;
    }

    /** Lets the script do something. */
    String tell(String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.add(0, SCRIPTS.resolve(script).toString());
        try {
            Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.onExit().join().exitValue(), printed);
            return printed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(remover);
        tell("remove");
    }
}
