package starling.api.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import starling.api.operation.OperationError;
import starling.core.forwarding.ForwardingTarget;

/** {@code hls}: has a connection forwarded to FFmpeg on this machine, and serves what that makes of it. */
final class HlsCommand {
    private static final String START = "Sora_20170814.StartForwardingRtp";
    private static final String STOP = "Sora_20170814.StopForwardingRtp";
    private static final long POLL_MILLIS = 200;
    private static final long PATIENCE_MILLIS = 100 * POLL_MILLIS;
    private static final int NAMED_SENDERS = 10;
    private static final Duration LEAST_IDLE = Duration.ofSeconds(6);
    private static final Duration LINGER = Duration.ofSeconds(60);
    private static final Duration LINGER_AFTER_STOP = Duration.ofSeconds(20);
    /** For the API call, FFmpeg and the players together. */
    private static final int STOP_SECONDS = 45;
    /** What the node says of a forwarding that has ended with its connection. */
    private static final List<String> ENDED = List.of(OperationError.RTP_FORWARDING_NOT_FOUND.text(),
            OperationError.CONNECTION_NOT_FOUND.text());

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
        String sender = options.connection().isPresent() ? options.connection().get() : onlySender();
        Path directory = options.output().orElseGet(() -> Path.of("hls-" + CaptureCommand.nameOf(sender)))
                .toAbsolutePath().normalize();
        InetAddress here = options.address().isPresent() ? options.address().get() : api.ownAddress();
        int port = HlsEncoder.freePorts(here, sender.hashCode());
        ObjectNode ids = ApiClient.body().put("channel_id", options.channel()).put("connection_id", sender);
        Path playlist = directory.resolve(HlsEncoder.PLAYLIST);
        try (HlsServer server = new HlsServer(options.listen(), directory)) {
            early.await(STOP_SECONDS);
            try (Forwarding forwarding = new Forwarding(ids, here, port);
                    HlsDirectory files = HlsDirectory.open(directory)) {
                boolean resumes = files.resume();
                HlsEncoder encoder = new HlsEncoder(forwarding.sdp, here, options, directory, resumes);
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
                conclude(encoder, playlist, here.getHostAddress() + ", UDP " + port + " to " + (port + 3));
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

    private void watch(HlsEncoder encoder, Path playlist, URI url) {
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

    private void conclude(HlsEncoder encoder, Path playlist, String ports) throws CommandException {
        if (Files.exists(playlist)) {
            out.println("Ended: " + playlist);
        }
        // Ctrl-C reaches FFmpeg, too, which calls that a failure.
        if (!early.isAsked() && (encoder.hasFailed() || !Files.exists(playlist))) {
            throw new CommandException(CommandException.FAILED, "FFmpeg has given up (expected: packets at " + ports
                    + ", see --address; a codec that it knows, for AV1 FFmpeg 8; room on the disk)");
        }
    }

    /** Lasts until it is closed. */
    private final class Forwarding implements AutoCloseable {
        private final ObjectNode ids;
        private final String sdp;
        private boolean closed;

        Forwarding(ObjectNode ids, InetAddress here, int port) throws CommandException {
            this.ids = ids;
            ObjectNode request = ids.deepCopy().put("ip_address", here.getHostAddress()).put("audio_port", port)
                    .put("video_port", port + 2);
            JsonNode answer;
            try {
                answer = api.call(START, request);
            } catch (CommandException e) {
                // The ports follow from the connection and were free a moment ago: a forwarding to them is what a killed run has left.
                if (!OperationError.RTP_FORWARDING_ALREADY_STARTED.text().equals(e.error())
                        || !String.valueOf(e.getMessage())
                                .contains(new ForwardingTarget(here, port, port + 2).text())) {
                    throw e;
                }
                api.call(STOP, ids);
                answer = api.call(START, request);
            }
            this.sdp = answer.path("sdp").asText();
        }

        /** Fails if the node is gone, which FFmpeg takes for a good end. */
        @Override
        public void close() throws CommandException {
            if (closed) {
                return;
            }
            closed = true;
            try {
                api.call(STOP, ids);
            } catch (CommandException e) {
                if (!ENDED.contains(e.error())) {
                    throw new CommandException(CommandException.FAILED,
                            "broken off, the files have what came until then: " + e.getMessage());
                }
            }
        }
    }

    private String onlySender() throws CommandException {
        JsonNode all = api.call("Sora_20201013.ListChannelConnections",
                ApiClient.body().put("channel_id", options.channel()));
        List<JsonNode> senders = StreamSupport.stream(all.spliterator(), false)
                .filter(one -> one.has("audio_codec_type") || one.has("video_codec_type")).toList();
        if (senders.size() == 1) {
            return senders.get(0).path("connection_id").asText();
        }
        throw new CommandException(CommandException.FAILED, senders.size() + " send in " + options.channel()
                + " (expected: one, or a connection_id behind the channel)"
                + senders.stream().limit(NAMED_SENDERS).map(one -> "\n  " + one.path("connection_id").asText() + "  "
                        + one.path("name").asText(one.path("client_id").asText())).collect(Collectors.joining()));
    }
}
