package starling.partition;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** MinIO as a process on 127.0.0.1, for tests of uploads. */
public final class S3Server implements AutoCloseable {
    public static final String KEY_ID = "starling-test";
    public static final String SECRET = "nobody-may-see-this";
    public static final String MISSING = "MinIO is not installed: scripts/test installs it where there is micromamba; or name it in MINIO";
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private final Path directory;
    private final int port;
    private Process process;

    /** Returns when it serves. */
    public S3Server(Path directory) throws IOException, InterruptedException {
        this.directory = Files.createDirectories(directory);
        this.port = FreePorts.freePort();
        this.process = launch();
        awaitReady();
    }

    public static boolean isInstalled() {
        return Files.isExecutable(program());
    }

    private static Path program() {
        Map<String, String> environment = System.getenv();
        String cache = environment.getOrDefault("XDG_CACHE_HOME",
                environment.getOrDefault("HOME", "/root") + "/.cache");
        return Path.of(environment.getOrDefault("MINIO", cache + "/starling/minio/bin/minio"));
    }

    public int port() {
        return port;
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** Kills it, and starts another one on what it has stored. */
    public void restart(Runnable meanwhile) throws IOException, InterruptedException {
        close();
        try {
            meanwhile.run();
        } finally {
            process = launch();
            awaitReady();
        }
    }

    private Process launch() throws IOException {
        ProcessBuilder command = new ProcessBuilder(program().toString(), "server", "--quiet", "--address",
                "127.0.0.1:" + port, directory.resolve("objects").toString()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("minio.log").toFile());
        command.environment().clear();
        command.environment().putAll(Map.of("HOME", directory.toString(), "MINIO_ROOT_USER", KEY_ID,
                "MINIO_ROOT_PASSWORD", SECRET, "MINIO_UPDATE", "off", "MINIO_CALLHOME_ENABLE", "off", "MINIO_BROWSER",
                "off"));
        Process started = command.start();
        Runtime.getRuntime().addShutdownHook(new Thread(started::destroyForcibly, "minio-killer"));
        return started;
    }

    private void awaitReady() throws IOException, InterruptedException {
        HttpClient client = HttpClient.newHttpClient();
        long end = System.nanoTime() + START_LIMIT.toNanos();
        while (!serves(client)) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() - end > 0) {
                throw new IOException("MinIO does not serve: " + Files.readString(directory.resolve("minio.log")));
            }
        }
    }

    private boolean serves(HttpClient client) throws InterruptedException {
        try {
            return client.send(HttpRequest.newBuilder(url().resolve("/minio/health/cluster")).timeout(START_LIMIT)
                    .build(), HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
