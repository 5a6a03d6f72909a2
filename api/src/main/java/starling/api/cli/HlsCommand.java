package starling.api.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import starling.api.operation.OperationError;

/** {@code hls}: has a connection forwarded to FFmpeg on this machine, and serves what that makes of it. */
final class HlsCommand {
    private static final long POLL_MILLIS = 200;
    private static final long PATIENCE_MILLIS = 100 * POLL_MILLIS;
    private static final int NAMED_SENDERS = 10;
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
            early.await();
            HlsEncoder encoder = null;
            try (Forwarding forwarding = new Forwarding(ids, here, port)) {
                create(directory);
                encoder = new HlsEncoder(forwarding.sdp, here, options, directory);
                out.println("Waiting for the first seconds of " + sender);
                watch(encoder, playlist, server.url(here));
            } finally {
                if (encoder != null) {
                    encoder.close(); // after the forwarding, whose end lets FFmpeg finish its files
                }
            }
            conclude(Objects.requireNonNull(encoder), playlist,
                    here.getHostAddress() + ", UDP " + port + " to " + (port + 3));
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

        Forwarding(ObjectNode ids, InetAddress here, int port) throws CommandException {
            this.ids = ids;
            this.sdp = api.call("Sora_20170814.StartForwardingRtp", ids.deepCopy()
                    .put("ip_address", here.getHostAddress()).put("audio_port", port).put("video_port", port + 2))
                    .path("sdp").asText();
        }

        /** Fails if the node is gone, which FFmpeg takes for a good end. */
        @Override
        public void close() throws CommandException {
            try {
                api.call("Sora_20170814.StopForwardingRtp", ids);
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

    private static void create(Path directory) throws CommandException {
        String expected = " (expected: a new or empty directory, by --output)";
        try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
            if (files.findAny().isPresent()) {
                throw new CommandException(CommandException.FAILED, directory + " has files" + expected);
            }
        } catch (IOException e) {
            throw new CommandException(CommandException.FAILED, directory + " cannot be made: " + e + expected);
        }
    }
}
