package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import java.io.PrintStream;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import starling.api.child.ChildProcess;
import starling.api.child.StreamUrl;
import starling.core.id.ConnectionId;

/** {@code restream}: has a sender forwarded to FFmpeg on this machine, which sends it to an RTMP or SRT address. */
@NullMarked
final class RestreamCommand {
    static final String USAGE = """
            usage: starling restream CHANNEL [CONNECTION] URL [--size WIDTHxHEIGHT] [--bit-rate KBPS] [--copy]
                                     [--tls-verify] [--ca-file FILE] [--address ADDRESS] [--config FILE] [--api URL]

            Sends one sender's media as H.264 and AAC to an rtmp://, rtmps:// or srt:// URL. It ends when the sender leaves,
            or by Ctrl-C. CONNECTION is needed if the channel has several senders. Needs FFmpeg 4.4 or newer.

              --size WIDTHxHEIGHT  video resolution (default: 1280x720)
              --bit-rate KBPS      video bit rate (default: 2500)
              --copy               pass the sender's H.264 on without encoding it
              --tls-verify         refuse a TLS server whose certificate cannot be verified (default: warn)
              --ca-file FILE       the same, and trust the PEM certificates in FILE
              --address ADDRESS    this machine's address for RTP (default: the one on the route to the node)

            Exit codes: 0 done, 1 refused or failed, 2 wrong arguments, 130 after Ctrl-C. See docs/streams.md.
            """;
    private static final int STOP_SECONDS = 30;
    private static final long HINT_MILLIS = 100 * ChildProcess.POLL_MILLIS;

    private final ApiClient api;
    private final PrintStream out;
    private final EarlyEnd early;
    private final StreamOptions options;
    private final StreamUrl destination;
    private final TlsPolicy tls;
    private volatile boolean sending;

    RestreamCommand(ApiClient api, PrintStream out, EarlyEnd early, List<String> arguments) throws CommandException {
        this.api = api;
        this.out = out;
        this.early = early;
        options = StreamOptions.parse(arguments, "--address ADDRESS");
        List<String> names = options.names();
        expect((names.size() == 2 || (names.size() == 3 && ConnectionId.isValid(names.get(1))))
                && !StreamUrl.isMeant(names.get(0)),
                "restream: wrong arguments (expected: CHANNEL, perhaps a connection_id, and a URL)");
        destination = StreamUrl.parse(names.get(names.size() - 1), StreamUrl.DESTINATIONS, CommandException::usage);
        tls = new TlsPolicy(destination, options);
    }

    void run() throws CommandException {
        String address = options.given().get("--address");
        InetAddress here = address == null ? api.ownAddress() : HlsOptions.address(address);
        String channel = options.names().get(0);
        String sender = options.names().size() == 3 ? options.names().get(1) : Forwarding.onlySender(api, channel);
        early.await(STOP_SECONDS);
        if (!stream(channel, sender, here)) {
            stream(channel, sender, here);
        }
    }

    /** Returns false if the stream is to start again without verification of the certificate. */
    private boolean stream(String channel, String sender, InetAddress here) throws CommandException {
        try (Forwarding forwarding = new Forwarding(api, channel, sender, here, "broken off");
                RtpRelay relay = new RtpRelay(forwarding, false)) {
            ChildProcess ffmpeg = call(forwarding, relay).start(this::onOutput);
            try (ffmpeg; forwarding) { // the forwarding ends first, which lets FFmpeg finish the stream
                out.println("Waiting for the first seconds of " + sender);
                watch(ffmpeg);
            }
            if (!early.isAsked() && tls.fallBack()) {
                return false;
            }
            // FFmpeg also exits with 0 when packets stop arriving.
            if (!early.isAsked() && !(sending && forwarding.wasEndedByNode())) {
                throw new CommandException(CommandException.FAILED, "the stream to " + destination
                        + (sending ? " broke off" : " did not start") + " (expected: a server that accepts this URL and"
                        + " its key; the sender's packets at " + forwarding.ports() + ", see --address)");
            }
            out.println("Ended");
            return true;
        }
    }

    private void watch(ChildProcess ffmpeg) {
        long waited = 0;
        while (!early.isAsked() && !ffmpeg.hasEnded(ChildProcess.POLL_MILLIS)) {
            waited += ChildProcess.POLL_MILLIS;
            if (!sending && waited == HINT_MILLIS) {
                out.println("Nothing sent yet: FFmpeg waits for each track of the sender, then for " + destination);
            }
        }
    }

    private FfmpegCall call(Forwarding forwarding, RtpRelay relay) throws CommandException {
        FfmpegCall call = new FfmpegCall().reading(relay.sdp(), forwarding.address());
        if (!options.has("--copy")) {
            // Streaming services expect a constant size and frame rate, and a key frame every 2 s.
            call.options(FfmpegCall.H264, FfmpegCall.videoBitRate(options.videoKbps()), "-g 60 -vf",
                    FfmpegCall.padTo(options.size()) + ",fps=30");
        } else if (forwarding.hasH264()) {
            call.options("-c:v copy");
        } else {
            throw new CommandException(CommandException.FAILED,
                    "--copy: the sender has no H.264 (expected: H.264, or the command without --copy)");
        }
        // FLV fails on a packet that is older than its first one, as the first AAC frame of audio that starts late would be.
        return tls.apply(call).options(FfmpegCall.AAC + ",atrim=start=0.1", "-progress pipe:1", FfmpegCall.IO_TIMEOUT,
                "-max_interleave_delta 1000000", // by default, paused video holds the audio back for 10 s
                destination.is("srt") ? "-f mpegts" : "-f flv -flvflags no_duration_filesize")
                .argument(destination.withSecrets());
    }

    /** Progress comes as {@code key=value}; the other lines are errors. */
    private void onOutput(String line) {
        if (!sending && line.matches("total_size=[1-9]\\d*")) {
            sending = true;
            out.println("Sending to " + destination + " (Ctrl-C ends it)");
        } else if (!line.matches("\\w+=.*") && !early.isAsked()) {
            tls.onError(line);
            System.err.println(destination.redact(line));
        }
    }
}
