package starling.api.cli;

import java.io.PrintStream;
import java.net.URI;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import starling.core.settings.UrlHost;

/**
 * The commands of {@code scripts/starling} that talk to a running node: {@code status}, {@code cluster}, {@code drain}, {@code move}, {@code record}, {@code job}, {@code hls},
 * {@code ingest}, {@code restream}, {@code why} and {@code capture}.
 */
public final class OperatorMain {
    private static final String TOKEN_VARIABLE = "STARLING_API_TOKEN";

    private final PrintStream out;
    private final Optional<String> token;
    private final EarlyEnd early;

    /**
     * @param token the node's {@code api_token}
     * @param early for commands that come to an end after Ctrl-C
     */
    OperatorMain(PrintStream out, Optional<String> token, EarlyEnd early) {
        this.out = out;
        this.token = token;
        this.early = early;
    }

    /** Arguments: the URL of the API, the command, perhaps {@code --node} and the name of the node that is meant, the command's own. */
    public static void main(String[] arguments) {
        EarlyEnd early = new EarlyEnd(Runtime.getRuntime()::addShutdownHook);
        int code;
        try {
            code = new OperatorMain(System.out,
                    Optional.ofNullable(System.getenv(TOKEN_VARIABLE)).map(String::strip)
                            .filter(text -> !text.isEmpty()),
                    early)
                    .run(List.of(arguments));
        } catch (CommandException e) {
            System.err.println("starling: " + e.getMessage());
            code = e.exitCode();
        }
        early.done();
        System.exit(code);
    }

    int run(List<String> arguments) throws CommandException {
        List<String> words = new ArrayList<>(arguments);
        URI url = url(words.remove(0));
        String command = words.remove(0);
        if (command.equals("status")) {
            return new StatusCommand(url, token, out, StatusCommand.LIMIT_MILLIS).run(words.get(0));
        }
        Optional<String> node = Optional.empty();
        if (words.size() > 1 && words.get(0).equals("--node")) {
            node = Optional.of(words.get(1));
            words.subList(0, 2).clear();
        }
        ApiClient api = new ApiClient(url, token, node);
        if (words.contains("--help") || words.contains("-h")) {
            out.print(switch (command) {
                case "cluster" -> ClusterCommand.USAGE;
                case "move" -> MoveCommand.USAGE;
                case "record" -> RecordCommand.USAGE;
                case "job" -> JobCommand.USAGE;
                case "hls" -> HlsOptions.USAGE;
                case "ingest" -> IngestCommand.USAGE;
                case "restream" -> RestreamCommand.USAGE;
                case "why" -> WhyCommand.USAGE;
                case "capture" -> CaptureCommand.USAGE;
                default -> DrainCommand.USAGE;
            });
            return 0;
        }
        switch (command) {
            case "cluster" -> new ClusterCommand(api, out, System.err, Thread::sleep).run(words);
            case "record" -> new RecordCommand(api, out).run(words);
            case "job" -> new JobCommand(api, out).run(words);
            case "hls" -> new HlsCommand(api, out, early, HlsOptions.parse(words)).run();
            case "ingest" -> new IngestCommand(api, out, early, words).run();
            case "restream" -> new RestreamCommand(api, out, early, words).run();
            case "move" -> {
                return new MoveCommand(api, out).run(words);
            }
            case "why" -> {
                return new WhyCommand(api, out, InstantSource.system(), ZoneId.systemDefault()).run(words);
            }
            case "capture" -> new CaptureCommand(api, out, System::nanoTime, Thread::sleep, early, user()).run(words);
            default -> {
                return new DrainCommand(api, out, System::nanoTime, Thread::sleep).run(words);
            }
        }
        return 0;
    }

    /** The person behind {@code sudo}, too. */
    private static String user() {
        String real = System.getenv("SUDO_USER");
        return real == null ? System.getProperty("user.name", "") : real;
    }

    private static URI url(String text) throws CommandException {
        try {
            URI uri = URI.create(text);
            if (UrlHost.isCallable(uri)) {
                return uri.getPath().isEmpty() ? uri.resolve("/") : uri;
            }
        } catch (IllegalArgumentException e) {
            // told below
        }
        throw new CommandException(CommandException.USAGE,
                "--api " + text + ": not a URL (expected: http://ADDRESS:PORT/)");
    }
}
