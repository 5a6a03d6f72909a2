package starling.load;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import starling.load.client.ClientOptions;
import starling.load.stay.StayResult;
import starling.load.stay.StayRun;

/** The part of the load tool that shows what people in calls notice of an upgrade. */
@Command(name = "stay", sortOptions = false, usageHelpWidth = 110, description = {
        "Keeps calls running while you stop, upgrade or kill nodes, and measures the interruptions. A disconnected"
                + " client reconnects through the first URL that responds.",
        "",
        "Ctrl-C ends the calls and prints the result. Exit code: 0 all clients are connected and recovered within"
                + " --max-away; 1 otherwise; 2 wrong options."})
final class StayCommand extends ToolCommand {
    @Option(names = "--url", paramLabel = "URL", defaultValue = "ws://127.0.0.1:5000/signaling", description = "signaling URL; name those of all nodes (default: ${DEFAULT-VALUE})")
    private List<URI> urls;
    @Option(names = "--channels", paramLabel = "N", defaultValue = "6", description = "calls (default: ${DEFAULT-VALUE})")
    private int channels;
    @Option(names = "--people", paramLabel = "N", defaultValue = "3", description = "participants per call (default: ${DEFAULT-VALUE})")
    private int people;
    @Option(names = "--video-kbps", paramLabel = "KBPS", defaultValue = "100", description = "video of each person (default: ${DEFAULT-VALUE})")
    private int videoKbps;
    @Option(names = "--video-fps", paramLabel = "N", defaultValue = "30", description = "frames a second of that video (default: ${DEFAULT-VALUE})")
    private int videoFps;
    @Option(names = "--no-audio", description = "without Opus and its 50 packets a second")
    private boolean noAudio;
    @Option(names = "--movable", description = "use data channel signaling without a WebSocket, so that connections can migrate; reports the"
            + " migrations and the gaps in audio and video")
    private boolean movable;
    @Option(names = "--seconds", paramLabel = "S", defaultValue = "86400", description = "duration of the calls (default: ${DEFAULT-VALUE})")
    private int seconds;
    @Option(names = "--max-away", paramLabel = "S", defaultValue = "5", description = "longest allowed interruption (default: ${DEFAULT-VALUE})")
    private int maxAway;
    @Option(names = "--channel-prefix", paramLabel = "TEXT", description = "channel ids are TEXT-0, TEXT-1, ... (default: a new one for each run)")
    private String channelPrefix = "stay" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
    @Option(names = "--json", description = "print the result as JSON")
    private boolean json;
    @Option(names = "--help", usageHelp = true, description = "show this text")
    private boolean help;

    @Override
    public Integer call() throws Exception {
        require(channels >= 1, "--channels", channels, "at least 1");
        require(people >= 2, "--people", people, "at least 2: somebody must be heard");
        require(channels * (long) people <= 5_000, "people", channels * (long) people, "at most 5000");
        require(seconds >= 1, "--seconds", seconds, "at least 1");
        require(maxAway >= 1, "--max-away", maxAway, "at least 1");
        require(videoKbps >= 1 && videoKbps <= 50_000, "--video-kbps", videoKbps, "1..50000");
        require(videoFps >= 2 && videoFps <= 120, "--video-fps", videoFps, "2..120");
        ClientOptions options = (movable ? ClientOptions.MOVABLE_CALL : ClientOptions.CALL).sending(videoKbps, videoFps,
                !noAudio);
        StayRun run = new StayRun(List.copyOf(urls), channelPrefix, channels, people, options, System.err);
        return EarlyEnd.run(run::end, () -> {
            StayResult result = run.run(Duration.ofSeconds(seconds));
            System.out.println(json ? result.json() : result.text());
            return result.passed(maxAway) ? 0 : 1;
        });
    }
}
