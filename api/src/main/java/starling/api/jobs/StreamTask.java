package starling.api.jobs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import starling.api.child.ChildProcess;
import starling.api.child.StreamUrl;
import starling.core.id.ConnectionId;
import starling.core.settings.IpLiteral;
import starling.core.settings.JobSettings;
import starling.core.settings.NetworkSettings;

/** Runs the command {@code hls}, {@code restream} or {@code ingest} in a child JVM, with arguments that the settings allow. */
@NullMarked
record StreamTask(JobSettings settings, NetworkSettings network) implements Task {
    private static final String COMMANDS = "starling.api.cli.OperatorMain";
    private static final Map<String, List<String>> PARAMETERS = Map.of("hls",
            List.of("connection_id", "resolution", "live_only"), "restream",
            List.of("connection_id", Job.STREAM_URL, "resolution", "bit_rate", "copy", "tls_verify"), "ingest",
            List.of("file", Job.STREAM_URL, "resolution", "bit_rate", "copy", "tls_verify", "loop", "retry", "listen",
                    Job.ACCESS_TOKEN));
    private static final Map<String, String> VALUES = Map.of("resolution", "--size", "bit_rate", "--bit-rate");
    private static final List<String> FLAGS = List.of("live_only", "copy", "loop", "retry", "listen");
    /** The commands give themselves 45 s at most to finish their streams. */
    private static final long FINISH_MILLIS = 50_000;
    /** Each try costs the start of a JVM. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);
    private static final String ERROR_PREFIX = "starling: ";

    @Override
    public int limit() {
        return settings.streams();
    }

    @Override
    public Job accept(Job job) {
        arguments(job);
        return job.text("type").equals("hls")
                ? job.with(json -> json.put("playlist", hlsDirectory(job).resolve("live.m3u8").toString()))
                : job;
    }

    List<String> arguments(Job job) {
        String type = job.text("type");
        List<String> own = PARAMETERS.getOrDefault(type, List.of());
        PARAMETERS.values().stream().flatMap(List::stream).filter(name -> job.json().has(name) && !own.contains(name))
                .forEach(name -> expect(false,
                        name + ": not a parameter of " + type + " (expected: some of " + own + ")"));
        String channel = job.text("channel_id");
        expect(!channel.startsWith("-") && !StreamUrl.isMeant(channel) && channel.indexOf(0) < 0,
                "channel_id: looks like an option or a URL (expected: no - at its start, and no :/)");
        List<String> arguments = new ArrayList<>(List.of(type));
        if (type.equals("ingest")) {
            expect(job.json().has("file") != job.json().has(Job.STREAM_URL),
                    "ingest needs a source (expected: file or stream_url)");
            expect(job.text(Job.ACCESS_TOKEN).matches("\\p{Print}{0,16384}"),
                    "access_token: not a token (expected: ASCII)");
            arguments.add(job.json().has("file") ? file(job.text("file")) : url(job));
        }
        arguments.add(channel);
        if (job.json().has("connection_id")) {
            expect(ConnectionId.isValid(job.text("connection_id")),
                    "connection_id: malformed (expected: that of a sender)");
            arguments.add(job.text("connection_id"));
        }
        if (type.equals("restream")) {
            arguments.add(url(job));
        } else if (type.equals("hls")) {
            arguments.addAll(List.of("--output", hlsDirectory(job).toString()));
        }
        VALUES.forEach((name, option) -> {
            if (job.json().has(name)) {
                expect(job.text(name).matches("[0-9x]{1,9}"), name + ": malformed (expected: as 1280x720, or kbit/s)");
                arguments.addAll(List.of(option, job.text(name)));
            }
        });
        FLAGS.stream().filter(name -> job.json().path(name).booleanValue())
                .forEach(name -> arguments.add("--" + name.replace('_', '-')));
        if (job.text(Job.STREAM_URL).matches("rt[sm]ps:.*") && job.json().path("tls_verify").asBoolean(true)) {
            arguments.add("--tls-verify");
        }
        if (arguments.contains("--listen") && job.json().has(Job.STREAM_URL) && !job.streamUrl().keyPath().isEmpty()) {
            arguments.add("--check-key");
        }
        return arguments;
    }

    /** Some builds of FFmpeg read options behind a space in the URL, among them a proxy. */
    private String url(Job job) {
        StreamUrl url = job.streamUrl();
        expect(url.withSecrets().matches("\\p{Graph}{1,2048}"),
                "stream_url: has spaces or is too long (expected: percent-encoding)");
        expect(settings.streamUrls().contains(url.toString().toLowerCase(Locale.ROOT)),
                "stream_url: " + url + " is not allowed (expected: one of job_stream_urls in sora.conf)");
        return url.withSecrets();
    }

    /** One answer for all failures, so that a caller learns nothing about files elsewhere. */
    private String file(String name) {
        JobException refusal = JobException
                .invalid("file: not found (expected: a file below job_input_dir of sora.conf)");
        try {
            Path directory = Path.of(settings.inputDirectory().orElseThrow(() -> refusal)).toRealPath();
            Path file = directory.resolve(name).toRealPath();
            if (file.startsWith(directory) && Files.isRegularFile(file)) {
                return file.toString();
            }
            throw refusal;
        } catch (IOException | InvalidPathException e) {
            throw refusal;
        }
    }

    /** The command does not write into a finished stream, so each attempt has its own. */
    private Path hlsDirectory(Job job) {
        return Path.of(settings.hlsDirectory()
                .orElseThrow(() -> JobException.invalid("hls has no directory (expected: job_hls_dir in sora.conf)")),
                job.id() + (job.attempt() == 1 ? "" : "-" + job.attempt())).toAbsolutePath();
    }

    private static void expect(boolean condition, String otherwise) {
        if (!condition) {
            throw JobException.invalid(otherwise);
        }
    }

    @Override
    public void run(Job job, JobRun run, ObjectNode outcome) throws IOException, InterruptedException {
        runCommand(command(job), run, RETRY_PAUSE);
    }

    /** A recovered job starts with its node, before the sender has reconnected, so it tries until media flows. */
    void runCommand(ProcessBuilder command, JobRun run, Duration pause) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + settings.inputWait().toNanos();
        while (!run.mustEnd()) {
            try {
                runOnce(command, run);
                return;
            } catch (IOException e) {
                if (!run.recovered || run.progress > 0 || System.nanoTime() - deadlineNanos >= 0) {
                    throw e;
                }
            }
            Thread.sleep(pause.toMillis());
        }
    }

    private static void runOnce(ProcessBuilder command, JobRun run) throws IOException {
        AtomicReference<String> error = new AtomicReference<>("");
        try (ChildProcess child = new ChildProcess(command, line -> { // the commands keep stream keys out of their output
            if (line.startsWith("Sending ") || line.startsWith("Watch at ")) {
                run.progress = 100;
            } else if (line.startsWith(ERROR_PREFIX) && !line.startsWith(ERROR_PREFIX + "warning: ")) {
                error.set(": " + line.substring(ERROR_PREFIX.length())); // the lines after it may have people's names
            }
        })) {
            long finishing = 0;
            while (!child.hasEnded(ChildProcess.POLL_MILLIS)) {
                if (run.abandoned || finishing > FINISH_MILLIS) {
                    child.kill(); // leaves a playlist that the next start continues
                } else if (run.canceled) {
                    child.terminate();
                    finishing += ChildProcess.POLL_MILLIS;
                }
            }
            if (child.hasFailed()) {
                throw new IOException("exit code " + child.exitCode() + error.get());
            }
        }
    }

    private ProcessBuilder command(Job job) {
        InetAddress api = network.apiAddress().isAnyLocalAddress()
                ? InetAddress.getLoopbackAddress()
                : network.apiAddress();
        ProcessBuilder builder = new ProcessBuilder("nice", "-n", String.valueOf(settings.nice()),
                System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx64m",
                "-cp", System.getProperty("java.class.path"), COMMANDS,
                "http://" + IpLiteral.host(api) + ":" + network.apiPort() + "/");
        builder.command().addAll(arguments(job));
        Map<String, String> environment = builder.environment();
        // The node's own options and secrets are not for FFmpeg.
        environment.keySet().removeIf(name -> name.matches("(STARLING|AWS)_.*|.*JAVA_.*OPTIONS"));
        environment.put("STARLING_SIGNALING_PORT", String.valueOf(network.signalingPort()));
        network.apiToken().ifPresent(token -> environment.put("STARLING_API_TOKEN", token));
        if (job.json().has(Job.ACCESS_TOKEN)) {
            environment.put("STARLING_ACCESS_TOKEN", job.text(Job.ACCESS_TOKEN));
        }
        return builder;
    }
}
