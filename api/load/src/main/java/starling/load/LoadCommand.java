package starling.load;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import starling.core.datachannel.DataChannels;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.SourceKey;
import starling.core.srtp.SrtpProfile;
import starling.load.client.ClientMessages;
import starling.load.client.ClientOptions;
import starling.load.print.ResultPrinter;
import starling.load.run.LoadOptions;
import starling.load.run.LoadResult;
import starling.load.run.LoadRun;

/** The command itself, without a subcommand: one run, and its result. */
@Command(name = "load", sortOptions = false, usageHelpWidth = 110, exitCodeOnExecutionException = 3, description = {
        "Sends synthetic audio and video through a Starling (or Sora-compatible) server and measures what arrives.", "",
        "Each client does WebSocket signaling, ICE, DTLS and SRTP on its own socket. Progress goes to standard"
                + " error once a second, the result to standard output."}, footer = {"",
                        "Exit code: 0 all clients joined and loss was within --max-loss; 1 otherwise; 2 wrong"
                                + " options. Ctrl-C ends the measurement early and prints the result.",
                        "", "Examples:", "  scripts/load --receivers 99",
                        "  scripts/load --channels 12 --senders 0 --receivers 0 --participants 8 --video-kbps 1000",
                        "  scripts/load --url ws://127.0.0.1:5000/signaling --url ws://127.0.0.2:5000/signaling"
                                + " --channels 10 --receivers 9 --json",
                        "  scripts/load --simulcast --rid mixed --switch 1",
                        "  scripts/load --simulcast --video-kbps 1500 --receivers 30 --down-kbps 400,1500,5000",
                        "  scripts/load --participants 50 --spotlight",
                        "  scripts/load --receivers 100 --messages 50 --no-audio --video-kbps 0"})
final class LoadCommand extends ToolCommand {
    private static final int MAX_CLIENTS = 65_535;
    private static final int MAX_KBPS = 50_000;

    /** How clients reach the server. */
    enum Transport {
        TURN, DIRECT
    }

    /** What receivers ask for. */
    enum Wish {
        R0(0), R1(1), R2(2), MIXED(0, 1, 2);

        private final List<Integer> encodings;

        Wish(Integer... encodings) {
            this.encodings = List.of(encodings);
        }
    }

    @Option(names = "--url", paramLabel = "URL", defaultValue = "ws://127.0.0.1:5000/signaling", description = "signaling URL; several are used in turn (default: ${DEFAULT-VALUE})")
    private List<URI> urls;
    @Option(names = "--channels", paramLabel = "N", defaultValue = "1", description = "channels (default: ${DEFAULT-VALUE})")
    private int channels;
    @Option(names = "--senders", paramLabel = "N", description = "sendonly clients of each channel (default: 1; with --talk none)")
    private Integer senders;
    @Option(names = "--receivers", paramLabel = "N", description = "recvonly clients of each channel (default: 10; with --talk none)")
    private Integer receivers;
    @Option(names = "--participants", paramLabel = "N", description = "sendrecv clients of each channel (default: none; with --talk 10)")
    private Integer participants;
    @Option(names = "--video-kbps", paramLabel = "KBPS", defaultValue = "500", description = "video of each sender, 0 for none, at most 50000 (default: ${DEFAULT-VALUE})")
    private int videoKbps;
    @Option(names = "--video-fps", paramLabel = "N", defaultValue = "30", description = "frames a second of that video (default: ${DEFAULT-VALUE})")
    private int videoFps;
    @Option(names = "--audio", negatable = true, defaultValue = "true", fallbackValue = "true", description = "with or without Opus, 50 packets a second (default: with)")
    private boolean audio;
    @Option(names = "--codec", paramLabel = "CODEC", defaultValue = "VP8", description = "VP8, VP9, AV1, H264 or H265; synthetic, but with true payload descriptors (default: ${DEFAULT-VALUE})")
    private Codec codec;
    @Option(names = "--simulcast", description = "senders send three encodings: r2 with --video-kbps, r1 with a quarter, r0 with a sixteenth of it")
    private boolean simulcast;
    @Option(names = "--rid", paramLabel = "r0|r1|r2|mixed", defaultValue = "r2", description = "the encoding that receivers request; mixed: round robin (default: ${DEFAULT-VALUE})")
    private Wish rid;
    @Option(names = "--switch", paramLabel = "S", defaultValue = "0", description = "interval at which a receiver requests another encoding through the API (default: never)")
    private int change;
    @Option(names = "--api", paramLabel = "URL", description = "the server's API (default: port 3000 where the first --url is)")
    private URI api;
    @Option(names = "--talk", description = "participants take turns to speak (default: all send constant audio)")
    private boolean talk;
    @Option(names = "--spotlight", description = "use spotlight; implies --talk and --simulcast")
    private boolean spotlight;
    @Option(names = "--spotlight-number", paramLabel = "N", description = "number of focused senders, 1 to 8 (default: the server's)")
    private Integer spotlightNumber;
    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "random seed for the speaking order (default: ${DEFAULT-VALUE})")
    private int seed;
    @Option(names = "--messages", paramLabel = "N", defaultValue = "0", description = "data channel messages per second from one client of each channel to all receivers (default: none)")
    private int messages;
    @Option(names = "--message-bytes", paramLabel = "N", defaultValue = "100", description = "message size, 16 to 262144 (default: ${DEFAULT-VALUE})")
    private int messageBytes;
    @Option(names = "--transport", paramLabel = "turn|direct", defaultValue = "turn", description = "through the server's TURN, as the SDKs do, or to its host candidate (default: ${DEFAULT-VALUE})")
    private Transport transport;
    @Option(names = "--down-kbps", paramLabel = "KBPS", split = ",", description = "downlink bandwidths, assigned to receivers in turn, with a 300 ms queue (default: unlimited)")
    private List<Integer> downKbps = List.of();
    @Option(names = "--data-channels", description = "use data channel signaling and close the WebSocket")
    private boolean dataChannels;
    @Option(names = "--srtp", paramLabel = "PROFILE", split = ",", defaultValue = "AEAD_AES_128_GCM,AES128_CM_HMAC_SHA1_80", description = "SRTP profiles to offer, in this order (default: ${DEFAULT-VALUE})")
    private List<SrtpProfile> srtp;
    @Option(names = "--seconds", paramLabel = "S", defaultValue = "10", description = "length of the measured window (default: ${DEFAULT-VALUE})")
    private int seconds;
    @Option(names = "--warm", paramLabel = "S", defaultValue = "2", description = "seconds between the last join and the window (default: ${DEFAULT-VALUE})")
    private int warm;
    @Option(names = "--parallel", paramLabel = "N", defaultValue = "32", description = "concurrent joins (default: ${DEFAULT-VALUE})")
    private int parallel;
    @Option(names = "--join-timeout", paramLabel = "S", defaultValue = "30", description = "seconds after which a join has failed (default: ${DEFAULT-VALUE})")
    private int joinTimeout;
    @Option(names = "--max-loss", paramLabel = "SHARE", defaultValue = "0", description = "share of the expected packets that may be missing (default: ${DEFAULT-VALUE})")
    private double maxLoss;
    @Option(names = "--server-pid", paramLabel = "PID", split = ",", description = "the server's process on this machine, for its CPU time per forwarded packet; several: comma or repeated")
    private List<Long> serverPids = List.of();
    @Option(names = "--channel-prefix", paramLabel = "TEXT", description = "channel ids are TEXT-0, TEXT-1, ... (default: a new one for each run)")
    private String channelPrefix = "load" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
    @Option(names = "--loops", paramLabel = "N", defaultValue = "1", description = "threads for this tool's packets (default: ${DEFAULT-VALUE})")
    private int loops;
    @Option(names = "--json", description = "print the result as JSON")
    private boolean json;
    @Option(names = "--help", usageHelp = true, description = "show this text")
    private boolean help;

    private LoadCommand() {}

    static CommandLine commandLine() {
        return new CommandLine(new LoadCommand()).setCaseInsensitiveEnumValuesAllowed(true);
    }

    /** What these arguments ask for. */
    static LoadOptions options(String... args) {
        CommandLine line = commandLine();
        line.parseArgs(args);
        LoadCommand command = line.getCommand();
        return command.options();
    }

    @Override
    public Integer call() throws Exception {
        LoadRun run = new LoadRun(options(), System.err);
        return EarlyEnd.run(run::endWindow, () -> {
            LoadResult result = run.run();
            System.out.println(json ? ResultPrinter.json(result) : ResultPrinter.text(result).stripTrailing());
            return result.passed() ? 0 : 1;
        });
    }

    private LoadOptions options() {
        talk |= spotlight;
        simulcast |= spotlight;
        dataChannels |= messages > 0;
        senders = orDefault(senders, 1, 0);
        receivers = orDefault(receivers, 10, 0);
        participants = orDefault(participants, 0, 10);
        require(channels >= 1, "--channels", channels, "at least 1");
        require(senders >= 0, "--senders", senders, "0 or more");
        require(receivers >= 0, "--receivers", receivers, "0 or more");
        require(participants >= 0, "--participants", participants, "0 or more");
        require(videoKbps >= 0 && videoKbps <= MAX_KBPS, "--video-kbps", videoKbps, "0..50000");
        require(videoFps >= 1 && videoFps <= 120, "--video-fps", videoFps, "1..120");
        require(messages >= 0 && messages <= 10_000, "--messages", messages, "0..10000");
        require(messageBytes >= ClientMessages.MIN_BYTES && messageBytes <= DataChannels.MAX_MESSAGE_BYTES,
                "--message-bytes", messageBytes, "16..262144");
        require(audio || videoKbps > 0 || messages > 0, "--no-audio with --video-kbps", videoKbps,
                "audio, video or both, or --messages");
        require(!simulcast || videoKbps > 0, "--simulcast with --video-kbps", videoKbps, "video");
        require(change >= 0, "--switch", change, "0 or more");
        require(simulcast || change == 0, "--switch", change, "--simulcast");
        require(downKbps.stream().allMatch(kbps -> kbps >= 50 && kbps <= 1_000_000), "--down-kbps", downKbps,
                "50..1000000");
        requireSpeech();
        require(codec.kind() == MediaKind.VIDEO, "--codec", codec, "a video codec");
        require(seconds >= 1, "--seconds", seconds, "at least 1");
        require(warm >= 0, "--warm", warm, "0 or more");
        require(parallel >= 1, "--parallel", parallel, "at least 1");
        require(joinTimeout >= 1, "--join-timeout", joinTimeout, "at least 1");
        require(maxLoss >= 0 && maxLoss <= 1, "--max-loss", maxLoss, "0..1");
        require(loops >= 1 && loops <= 64, "--loops", loops, "1..64");
        LoadOptions options = new LoadOptions(List.copyOf(urls),
                new LoadOptions.Channels(channelPrefix, channels, senders, receivers, participants),
                clientOptions(), new LoadOptions.Messages(messages, messageBytes),
                new LoadOptions.Course(parallel, Duration.ofSeconds(joinTimeout), Duration.ofSeconds(warm),
                        Duration.ofSeconds(seconds)),
                maxLoss, List.copyOf(serverPids), loops);
        long clients = (long) channels * options.channels().clientsOfEach();
        int totalVideoKbps = options.client().sent().totalVideoKbps();
        require(totalVideoKbps <= MAX_KBPS, "all encodings of --video-kbps", totalVideoKbps, "at most " + MAX_KBPS);
        require(clients >= 1 && clients <= MAX_CLIENTS, "clients", clients, "1.." + MAX_CLIENTS);
        return options;
    }

    private int orDefault(Integer given, int usual, int talking) {
        if (given != null) {
            return given;
        }
        return talk ? talking : usual;
    }

    private void requireSpeech() {
        require(!talk || audio, "--talk", "--no-audio", "sound");
        require(!talk || senders + participants >= 2, "--talk with those who send", senders + participants,
                "at least 2");
        require(spotlightNumber == null || spotlight, "--spotlight-number", spotlightNumber, "--spotlight");
        require(spotlightNumber == null || spotlightNumber >= 1 && spotlightNumber <= 8, "--spotlight-number",
                spotlightNumber, "1..8");
        require(!spotlight || change == 0, "--spotlight with --switch", change, "one of them");
        require(!spotlight || downKbps.isEmpty(), "--spotlight with --down-kbps", downKbps, "one of them");
    }

    private ClientOptions clientOptions() {
        URI asked = api != null ? api : URI.create("http://" + urls.get(0).getHost() + ":3000/");
        return new ClientOptions(
                new ClientOptions.Sent(videoKbps, videoFps, codec, simulcast ? SourceKey.ENCODINGS : 1, audio),
                new ClientOptions.Wanted(simulcast ? rid.encodings : List.of(0), Duration.ofSeconds(change), asked),
                new ClientOptions.Speech(talk, seed, spotlight,
                        spotlightNumber == null ? OptionalInt.empty() : OptionalInt.of(spotlightNumber)),
                new ClientOptions.Transport(transport == Transport.DIRECT, dataChannels, List.copyOf(srtp),
                        List.copyOf(downKbps)));
    }
}
