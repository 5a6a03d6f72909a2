package starling.load;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import starling.load.client.ClientOptions;
import starling.load.stay.Impact;
import starling.load.stay.StayPlan;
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
    @Option(names = "--broadcast", description = "only the first participant of each call sends, and the others only receive")
    private boolean broadcast;
    @Option(names = "--video-kbps", paramLabel = "KBPS", defaultValue = "100", description = "video of each person (default: ${DEFAULT-VALUE})")
    private int videoKbps;
    @Option(names = "--video-fps", paramLabel = "N", defaultValue = "30", description = "frames a second of that video (default: ${DEFAULT-VALUE})")
    private int videoFps;
    @Option(names = "--no-audio", description = "without Opus and its 50 packets a second")
    private boolean noAudio;
    @Option(names = "--no-video", description = "only audio")
    private boolean noVideo;
    @Option(names = "--talking", paramLabel = "PERCENT", defaultValue = "100", description = "senders who talk; the others send silence with DTX, a packet"
            + " every 400 ms (default: ${DEFAULT-VALUE})")
    private int talking;
    @Option(names = "--like-browser", description = "negotiate RED, RTX and all header extensions, and send TWCC feedback")
    private boolean likeBrowser;
    @Option(names = "--movable", description = "use data channel signaling without a WebSocket, so that connections can migrate; reports the"
            + " migrations and the gaps in audio and video")
    private boolean movable;
    @Option(names = "--seconds", paramLabel = "S", defaultValue = "86400", description = "duration of the calls (default: ${DEFAULT-VALUE})")
    private int seconds;
    @Option(names = "--join-interval", paramLabel = "MS", defaultValue = "50", description = "least time between two joins (default: ${DEFAULT-VALUE})")
    private int joinInterval;
    @Option(names = "--max-away", paramLabel = "S", defaultValue = "5", description = "longest allowed interruption (default: ${DEFAULT-VALUE})")
    private int maxAway;
    @Option(names = "--channel-prefix", paramLabel = "TEXT", description = "channel ids are TEXT-0, TEXT-1, ... (default: a new one for each run)")
    private String channelPrefix = "stay" + Integer.toHexString(ThreadLocalRandom.current().nextInt());
    @Option(names = "--json", description = "print the result as JSON")
    private boolean json;
    @Option(names = "--control", description = "answer each line of standard input with a line of JSON: what the clients have noticed since the"
            + " last line `mark`")
    private boolean control;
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
        require(talking >= 0 && talking <= 100, "--talking", talking, "0..100");
        require(joinInterval >= 1, "--join-interval", joinInterval, "at least 1");
        require(!noAudio || !noVideo, "--no-video", "with --no-audio", "at most one of them");
        ClientOptions options = (movable ? ClientOptions.MOVABLE_CALL : ClientOptions.CALL).sending(
                noVideo ? 0 : videoKbps, videoFps,
                !noAudio);
        StayPlan plan = new StayPlan(channels, people, broadcast, likeBrowser, talking,
                Duration.ofMillis(joinInterval));
        StayRun run = new StayRun(List.copyOf(urls), channelPrefix, plan, options, System.err);
        return EarlyEnd.run(run::end, () -> {
            StayResult result = run.run(Duration.ofSeconds(seconds), control ? StayCommand::answerInput : impact -> {});
            System.out.println(json ? result.json() : result.text());
            return result.passed(maxAway) ? 0 : 1;
        });
    }

    private static void answerInput(Impact impact) {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Thread thread = new Thread(() -> input.lines().forEach(line -> {
            if (line.equals("mark")) {
                impact.mark();
            }
            System.out.println(impact.report());
        }), "control");
        thread.setDaemon(true);
        thread.start();
    }
}
