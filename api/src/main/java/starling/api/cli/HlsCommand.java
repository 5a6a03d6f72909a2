package starling.api.cli;

import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import starling.api.child.ChildProcess;

/** {@code hls}: has a connection forwarded to FFmpeg on this machine, and serves what that makes of it. */
final class HlsCommand {
    private static final long POLL_MILLIS = ChildProcess.POLL_MILLIS;
    private static final long PATIENCE_MILLIS = 100 * POLL_MILLIS;
    private static final Duration LEAST_IDLE = Duration.ofSeconds(6);
    private static final Duration LINGER = Duration.ofSeconds(60);
    private static final Duration LINGER_AFTER_STOP = Duration.ofSeconds(20);
    /** For the API call, FFmpeg and the players together. */
    private static final int STOP_SECONDS = 45;

    private final ApiClient api;
    private final PrintStream out;
    private final EarlyEnd early;
    private final HlsOptions options;

    HlsCommand(ApiClient api, PrintStream out, EarlyEnd early, HlsOptions options) {
        this.api = api;
        this.out = out;
        this.early = early;
        this.options = options;
    }

    void run() throws CommandException {
        String sender = options.connection().isPresent()
                ? options.connection().get()
                : Forwarding.onlySender(api, options.channel());
        Path directory = options.output().orElseGet(() -> Path.of("hls-" + CaptureCommand.nameOf(sender)))
                .toAbsolutePath().normalize();
        InetAddress here = options.address().isPresent() ? options.address().get() : api.ownAddress();
        Path playlist = directory.resolve(HlsEncoder.PLAYLIST);
        try (HlsServer server = new HlsServer(options.listen(), directory)) {
            early.await(STOP_SECONDS);
            try (Forwarding forwarding = new Forwarding(api, options.channel(), sender, here,
                    "broken off, the files have what came until then");
                    RtpRelay relay = new RtpRelay(forwarding, true);
                    HlsDirectory files = HlsDirectory.open(directory)) {
                boolean resumes = files.resume();
                ChildProcess encoder = HlsEncoder.start(forwarding, relay, options, directory, resumes);
                try (encoder; forwarding) { // the forwarding ends first, which lets FFmpeg finish its files
                    out.println((resumes ? "Continuing the unfinished stream of " : "Waiting for the first seconds of ")
                            + sender);
                    watch(encoder, playlist, server.url(here));
                } finally {
                    files.finish();
                    if (Files.exists(playlist)) {
                        serveTheEnd(server, files.targetDuration());
                    }
                }
                conclude(encoder, playlist, forwarding.ports());
            }
        }
    }

    /** Players learn of the last segments and the end tag only when they reload the playlist, about once per target duration. */
    private void serveTheEnd(HlsServer server, Duration targetDuration) {
        out.println("The stream has ended; players are served until they have its end");
        Duration idle = Collections.max(List.of(targetDuration.multipliedBy(2), LEAST_IDLE));
        long endNanos = System.nanoTime();
        while (true) {
            Duration waited = Duration.ofNanos(System.nanoTime() - endNanos);
            boolean stopped = early.isAsked();
            if (waited.compareTo(stopped ? LINGER_AFTER_STOP : LINGER) >= 0
                    || server.isIdleFor(idle) && (stopped || waited.compareTo(idle) >= 0)) {
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    private void watch(ChildProcess encoder, Path playlist, URI url) {
        boolean told = false;
        for (long waited = 0; !early.isAsked() && !encoder.hasEnded(POLL_MILLIS); waited += POLL_MILLIS) {
            if (!told && Files.exists(playlist)) {
                told = true;
                out.println("Watch at " + url + " (Ctrl-C ends it)");
            } else if (!told && waited == PATIENCE_MILLIS) {
                out.println("Nothing yet: FFmpeg waits for sound and picture, also where one of them is switched off");
            }
        }
    }

    private void conclude(ChildProcess encoder, Path playlist, String ports) throws CommandException {
        if (Files.exists(playlist)) {
            out.println("Ended: " + playlist);
        }
        // Ctrl-C reaches FFmpeg, too, which calls that a failure.
        if (!early.isAsked() && (encoder.hasFailed() || !Files.exists(playlist))) {
            throw new CommandException(CommandException.FAILED, "FFmpeg has given up (expected: packets at " + ports
                    + ", see --address; a codec that it knows, for AV1 FFmpeg 8; room on the disk)");
        }
    }
}
