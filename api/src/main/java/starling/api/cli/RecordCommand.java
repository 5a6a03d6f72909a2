package starling.api.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import starling.core.json.JsonText;
import starling.core.member.RecordingFormat;
import starling.core.text.Written;

/** {@code record}: begins or ends the recording of a channel, and tells where its files are. */
final class RecordCommand {
    static final String USAGE = """
            usage: starling record CHANNEL [--expire-time SECONDS] [--split-duration SECONDS [--split-only]]
                                           [--format webm|mp4] [--compose grid|audio|none] [--metadata JSON] [--config FILE] [--api URL]
                   starling record CHANNEL --stop

            Records all senders in the channel until the recording is stopped or the channel's session ends.

              --stop                    end the recording
              --expire-time SECONDS     stop automatically after this time
              --split-duration SECONDS  start a new file for each connection at this interval
              --split-only              write only the split files
              --format webm|mp4         the container (default: the node's default_recording_format)
              --compose LAYOUT          make one video afterwards (default: the node's default_recording_compose)
              --metadata JSON           included in the recording's report and in webhooks

            Exit codes: 0 done, 1 refused, 2 wrong arguments. See docs/recording.md.
            """;

    private final ApiClient api;
    private final PrintStream out;
    private final ObjectNode body = ApiClient.body();
    private boolean stop;

    RecordCommand(ApiClient api, PrintStream out) {
        this.api = api;
        this.out = out;
    }

    void run(List<String> arguments) throws CommandException {
        parse(new ArrayDeque<>(arguments));
        JsonNode recording = api.call("Sora_20231220." + (stop ? "StopRecording" : "StartRecording"), body);
        out.println((stop ? "Stopped " : "Recording ") + recording.path("recording_id").asText() + ": files in "
                + recording.path("directory").asText());
        if (recording.has("warning")) {
            out.println("Warning: " + recording.path("warning").asText());
        }
    }

    private void parse(Deque<String> words) throws CommandException {
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                case "--stop" -> stop = true;
                case "--split-only" -> body.put("split_only", true);
                case "--expire-time" -> body.put("expire_time", seconds(word, words));
                case "--split-duration" -> body.put("split_duration", seconds(word, words));
                case "--format" -> body.put("format", format(word, words));
                case "--compose" -> body.put("compose", HlsOptions.value(word, words));
                case "--metadata" -> json(word, words).putInto(body, "metadata");
                default -> channel(word);
            }
        }
        if (!body.has("channel_id")) {
            throw usage("record: no channel (expected: its channel_id)");
        }
        if (stop && body.size() > 1) {
            throw usage("--stop: alone (expected: only the channel beside it)");
        }
    }

    private void channel(String word) throws CommandException {
        if (word.startsWith("-")) {
            throw usage(word + ": unknown argument (expected: --stop, --expire-time SECONDS, --split-duration SECONDS,"
                    + " --split-only, --format FORMAT, --compose LAYOUT, --metadata JSON)");
        }
        if (body.has("channel_id")) {
            throw usage(word + ": a second channel (expected: one at a time)");
        }
        body.put("channel_id", word);
    }

    /** How many are allowed the node knows. */
    private static int seconds(String option, Deque<String> words) throws CommandException {
        String text = words.isEmpty() ? "" : words.remove();
        long seconds = Written.whole(text).orElse(-1);
        if (seconds < 0 || seconds > Integer.MAX_VALUE) {
            throw usage(option + " " + text + ": not a time (expected: seconds)");
        }
        return (int) seconds;
    }

    private static String format(String option, Deque<String> words) throws CommandException {
        String text = words.isEmpty() ? "" : words.remove();
        return Written.word(text, RecordingFormat.texts()).orElseThrow(() -> usage(option + " " + text
                + ": not a format (expected: " + String.join(" or ", RecordingFormat.texts()) + ")"));
    }

    private static JsonText json(String option, Deque<String> words) throws CommandException {
        String text = words.isEmpty() ? "" : words.remove();
        return JsonText.parse(text).orElseThrow(() -> usage(option + " " + text + ": not JSON (expected: as in"
                + " '{\"title\": \"Monday\"}')"));
    }

    private static CommandException usage(String message) {
        return new CommandException(CommandException.USAGE, message);
    }
}
