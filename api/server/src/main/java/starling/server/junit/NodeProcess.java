package starling.server.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A node's process and its temporary directory. Both also end when this JVM exits. */
@NullMarked
final class NodeProcess {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final Path directory;
    private final Process process;
    private final Thread onExit = new Thread(this::destroy, "starling-node-cleanup");

    /** @param directory contains {@code sora.conf} */
    NodeProcess(Path directory) throws IOException {
        this.directory = directory;
        String executable = System.getProperty("starling.executable", "starling");
        ProcessBuilder builder = new ProcessBuilder(executable, "foreground", "--config",
                directory.resolve("sora.conf").toString())
                .redirectErrorStream(true).redirectOutput(directory.resolve("console.log").toFile());
        // These variables would override sora.conf.
        builder.environment().keySet()
                .removeIf(name -> name.startsWith("STARLING_") && !name.equals("STARLING_JAVA_OPTS"));
        builder.environment().putIfAbsent("STARLING_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        try {
            process = builder.start();
        } catch (IOException e) {
            delete(directory);
            throw new IOException(
                    executable + ": cannot be run (expected: the starling command on the PATH, or its path in"
                            + " the system property starling.executable)",
                    e);
        }
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /** Waits until the URL responds with 200. */
    void await(URI url) throws IOException, InterruptedException {
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY).build();
        HttpRequest request = HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(5)).build();
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) -> failure == null && response.statusCode() == 200).join()) {
            if (process.waitFor(100, TimeUnit.MILLISECONDS) || System.nanoTime() - deadline > 0) {
                throw new IOException("the node "
                        + (process.isAlive() ? "is not ready after " + START_TIMEOUT.toSeconds() + " s" : "has ended")
                        + ":\n" + Files.readString(directory.resolve("console.log")));
            }
        }
    }

    Path directory() {
        return directory;
    }

    void close() {
        Runtime.getRuntime().removeShutdownHook(onExit);
        destroy();
    }

    private void destroy() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
        delete(directory);
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
