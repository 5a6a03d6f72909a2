package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.api.child.ChildProcess;
import starling.api.child.StreamUrl;
import starling.core.media.MediaKind;

/**
 * {@code ingest}: runs FFmpeg, which converts a source, and the load tool's {@code publish}, which sends the result as a WebRTC client.
 * FFmpeg itself has no WebRTC before version 8.
 */
@NullMarked
final class IngestCommand {
    static final String USAGE = """
            usage: starling ingest SOURCE CHANNEL [--listen] [--loop] [--retry] [--size WIDTHxHEIGHT] [--bit-rate KBPS]
                                   [--copy] [--check-key] [--tls-verify] [--ca-file FILE] [--url URL] [--config FILE]
                                   [--api URL]

            Sends a file or an rtsp://, rtmp:// or srt:// stream into a channel as H.264 and Opus. It ends with the source,
            or by Ctrl-C. Needs FFmpeg 4.4 or newer.

              --listen             wait at SOURCE for an encoder such as OBS, and again after each stream. RTMP and RTSP
                                   are not encrypted; on a public address use SRT with ?passphrase=
              --check-key          disconnect an RTMP or RTSP encoder with another stream key or path (default: warn)
              --loop               repeat a file indefinitely, or show a picture
              --retry              start again 2 s after each end or failure, as for a camera; but not after a failure
                                   that would only repeat, such as a wrong password or token
              --size WIDTHxHEIGHT  larger video is scaled down to fit (default: 1280x720)
              --bit-rate KBPS      video bit rate (default: 2500)
              --copy               do not encode the video; it must be H.264 without B-frames
              --tls-verify         refuse a TLS server whose certificate cannot be verified (default: warn)
              --ca-file FILE       the same, and trust the PEM certificates in FILE
              --url URL            the signaling URL, as wss://sfu.example.com/signaling (default: ask the node's API)

            If the node requires authentication, put an invitation or the auth webhook's token into STARLING_ACCESS_TOKEN.
            Exit codes: 0 done, 1 refused, failed or a pulled stream has ended, 2 wrong arguments, 130 after Ctrl-C.
            See docs/streams.md.
            """;
    private static final long OPEN_SECONDS = 30;
    /** How long a pulled source that is open may lack its audio. Video, which needs a key frame, gets {@link #OPEN_SECONDS}. */
    private static final long AUDIO_SECONDS = 3;
    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final long RETRY_SECONDS = 2;
    private static final String WRONG_KEY = "an encoder with a wrong stream key (expected: the path of the URL given to ingest)";
    /** The node's close reasons for a token or a request that it will never accept. */
    private static final Pattern FINAL_REFUSAL = Pattern.compile(
            "4490 (INVALID-CONNECT|INVITATION-(MISSING|TOO-LONG|MALFORMED|SIGNATURE|INVALID|EXPIRED|OTHER-))");

    private final ApiClient api;
    private final PrintStream out;
    private final EarlyEnd early;
    private final StreamOptions options;
    private final IngestSource source;
    private final String channel;
    private boolean everOpened;

    IngestCommand(ApiClient api, PrintStream out, EarlyEnd early, List<String> arguments) throws CommandException {
        this.api = api;
        this.out = out;
        this.early = early;
        options = StreamOptions.parse(arguments, "--listen", "--check-key", "--loop", "--retry", "--url URL");
        expect(options.names().size() == 2 && !StreamUrl.isMeant(options.names().get(1)),
                "ingest: wrong arguments (expected: a file or URL, then CHANNEL)");
        source = new IngestSource(options.names().get(0), options);
        channel = options.names().get(1);
        String url = options.given().get("--url");
        expect(url == null || url.matches("wss?://[\\w.:\\[\\]-]+/[\\w./%~-]*"),
                "--url: not a signaling URL (expected: as wss://sfu.example.com/signaling)");
    }

    void run() throws CommandException {
        early.await();
        boolean retries = options.has("--retry");
        Attempt attempt = new Attempt(null);
        while (!early.isAsked()) {
            try {
                attempt.run();
            } catch (CommandException e) {
                if (e.isPermanent() || attempt.wouldFailAgain() || !retries && !(source.listens() && attempt.joined)) {
                    throw e;
                }
                System.err.println("starling: " + e.getMessage());
            }
            if (attempt.next == null && !retries && !source.listens()) {
                return;
            }
            if (attempt.next == null && retries && !early.isAsked()) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(RETRY_SECONDS));
            }
            attempt = attempt.next == null ? new Attempt(null) : attempt.next;
        }
    }

    private List<String> signalingUrls() throws CommandException {
        String given = options.given().get("--url");
        if (given != null) {
            return List.of(given);
        }
        List<String> urls = api.call("Sora_20211215.ListClusterNodes").findValuesAsText("cluster_signaling_url")
                .stream().filter(url -> !url.isEmpty()).toList();
        return urls.isEmpty()
                ? List.of("ws://" + api.host() + ":" + System.getenv().getOrDefault("STARLING_SIGNALING_PORT", "5000")
                        + "/signaling")
                : urls;
    }

    /** One stream, from opening the source to its end. The fields hold what the child processes have reported. */
    private final class Attempt {
        private final IngestLog log = new IngestLog(source.keyPath(), this::onFfmpegOutput);
        private final @Nullable MediaKind omitted;
        /** The attempt that replaces this one at once, also without {@code --retry}. */
        private @Nullable Attempt next;
        private volatile int port;
        private volatile boolean opened;
        private volatile boolean joined;
        private volatile String failure = "";
        private volatile boolean unauthorized;
        private boolean unusableFile;

        Attempt(@Nullable MediaKind omitted) {
            this.omitted = omitted;
        }

        /** A source that has worked before may recover, as a camera that refuses everybody while it boots. */
        boolean wouldFailAgain() {
            return FINAL_REFUSAL.matcher(failure).find() || !everOpened && (unauthorized || unusableFile);
        }

        void run() throws CommandException {
            try (ChildProcess publisher = startPublisher()) {
                try {
                    watch(publisher, () -> port != 0, OPEN_SECONDS);
                    if (port == 0) {
                        fail("the WebRTC client did not start (expected: the load tool's jar beside the node's)");
                    } else {
                        stream(publisher);
                    }
                } finally {
                    publisher.terminate();
                }
            }
        }

        private void stream(ChildProcess publisher) throws CommandException {
            try (ChildProcess ffmpeg = source.call(port, omitted).start(log)) {
                out.println((source.listens() ? "Listening at " : "Opening ") + source);
                MediaKind missing = open(ffmpeg, () -> opened || publisher.hasEnded(0) || mustReopen());
                if (log.hasWrongKey() && !refusesKey()) {
                    warn("accepted " + WRONG_KEY + "; --check-key disconnects it");
                }
                if (opened) {
                    watch(publisher, () -> mustReopen() || !failure.isEmpty(), UNLIMITED);
                }
                if (missing != null || mustReopen()) {
                    publisher.terminate();
                    ffmpeg.kill();
                    reopen(missing);
                    return;
                }
                String reason = failure; // the publisher may yet report the end of FFmpeg
                boolean broke = (ffmpeg.hasEnded(ChildProcess.POLL_MILLIS) && ffmpeg.hasFailed())
                        || publisher.hasFailed();
                everOpened |= opened;
                unusableFile = source.isFile() && ffmpeg.hasFailed();
                ffmpeg.kill(); // it has nothing to finish, and ignores SIGTERM while its source stalls
                if (!opened && source.tls().fallBack()) {
                    next = new Attempt(omitted);
                    return;
                }
                if (!reason.isEmpty()) {
                    fail(source + " into " + channel + ": " + reason);
                } else if (!opened) {
                    fail("no stream from " + source + " (expected: " + (source.listens()
                            ? "a free port of this machine, and an encoder that sends to it"
                            : "a source that delivers audio or video within " + OPEN_SECONDS + " s")
                            + (options.has("--copy") ? "; for --copy, H.264)" : ")"));
                } else if (broke) {
                    fail("the stream from " + source + " broke off (--retry starts it again)");
                } else if (!source.isFile() && !source.listens()) {
                    // FFmpeg exits with 0 after a lost connection, too.
                    fail("the live stream from " + source + " has ended (--retry waits for it to return)");
                }
                out.println("Ended");
            }
        }

        /** FFmpeg opens its output only when each announced track has a frame. Returns the track that it waits for in vain, if any. */
        private @Nullable MediaKind open(ChildProcess ffmpeg, BooleanSupplier done) {
            if (source.isFile()) {
                watch(ffmpeg, done, source.isRegularFile() ? UNLIMITED : OPEN_SECONDS);
                return null;
            }
            watch(ffmpeg, () -> done.getAsBoolean() || log.isInputOpen(), source.listens() ? UNLIMITED : OPEN_SECONDS);
            if (!log.isInputOpen()) {
                return null;
            }
            watch(ffmpeg, done, AUDIO_SECONDS);
            boolean lacksAudio = log.announcesBothTracks() && !log.hasDecoded(MediaKind.AUDIO);
            if (!lacksAudio || omitted != null || source.listens()) {
                watch(ffmpeg, done, OPEN_SECONDS - AUDIO_SECONDS);
            }
            if (done.getAsBoolean() || ffmpeg.hasEnded(0) || early.isAsked() || omitted != null
                    || !log.announcesBothTracks()) {
                return null;
            }
            return log.hasDecoded(MediaKind.AUDIO) ? MediaKind.VIDEO : MediaKind.AUDIO;
        }

        private boolean mustReopen() {
            return refusesKey() || (omitted != null && log.hasDecoded(omitted));
        }

        private boolean refusesKey() {
            return log.hasWrongKey() && options.has("--check-key");
        }

        private void reopen(@Nullable MediaKind missing) {
            if (missing != null) {
                warn("announces " + missing.text() + " but sends none; opening it again without " + missing.text());
            } else if (refusesKey()) {
                warn("disconnected " + WRONG_KEY);
            } else {
                warn("now sends both tracks; opening it again");
            }
            next = new Attempt(missing);
        }

        private void warn(String text) {
            System.err.println("starling: " + source + " " + text);
        }

        /** A listener keeps its encoder, which might not connect again. */
        private void onStalled(String problem) {
            if (options.has("--retry") && !source.listens()) {
                failure = problem;
            } else {
                warn("into " + channel + ": " + problem
                        + (source.listens() ? " (check the encoder)" : " (--retry opens the source again)"));
            }
        }

        /** Returns when the process has ended, the condition holds or the command is to end. */
        private void watch(ChildProcess process, BooleanSupplier done, long seconds) {
            long startNanos = System.nanoTime();
            while (!done.getAsBoolean() && !early.isAsked()
                    && System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(seconds)) {
                if (process.hasEnded(ChildProcess.POLL_MILLIS)) {
                    return;
                }
            }
        }

        /** Ctrl-C reaches the children too, and their end is no failure then. */
        private void fail(String message) throws CommandException {
            if (!early.isAsked()) {
                throw new CommandException(CommandException.FAILED, message);
            }
        }

        private ChildProcess startPublisher() throws CommandException {
            ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java",
                    "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx96m", "-Xmn8m",
                    "--add-opens=java.base/com.sun.crypto.provider=ALL-UNNAMED", "-jar",
                    System.getProperty("java.class.path").replaceFirst("api(-[^/]*)$", "load$1"), "publish",
                    "--channel=" + channel, "--video-kbps=" + options.videoKbps(), "--paced=" + source.isFile(),
                    "--gaps=" + source.isRegularFile());
            signalingUrls().forEach(url -> builder.command().add("--url=" + url));
            try {
                return new ChildProcess(builder, "", "kill \"$0\"", this::onPublisherOutput);
            } catch (IOException e) {
                throw new CommandException(CommandException.FAILED, "java does not start: " + e.getMessage());
            }
        }

        private void onPublisherOutput(String line) {
            String[] words = line.split(" ", 2);
            switch (words[0]) {
                case "port" -> port = Integer.parseInt(words[1]);
                case "opened" -> opened = true;
                case "joined" -> {
                    joined = true;
                    out.println("Sending " + words[1] + " into " + channel + " (Ctrl-C ends it)");
                }
                case "stalled" -> onStalled(words[1]);
                case "failed" -> failure = words[1];
                default -> System.err.println(line);
            }
        }

        /** Once the publisher is gone, FFmpeg's errors would only hide the cause. */
        private void onFfmpegOutput(String line) {
            source.tls().onError(line);
            unauthorized |= line.contains("401 Unauthorized");
            if (failure.isEmpty() && !early.isAsked()) {
                System.err.println(source.redact(line));
            }
        }
    }
}
