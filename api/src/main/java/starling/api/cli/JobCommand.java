package starling.api.cli;

import static starling.api.cli.CommandException.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import starling.core.text.TerminalText;

/** {@code job}: starts, lists, shows, cancels and repeats jobs. */
@NullMarked
record JobCommand(ApiClient api, PrintStream out) {
    static final String USAGE = """
            usage: starling job start compose|hls|restream|ingest CHANNEL [NAME=VALUE...] [--config FILE] [--api URL]
                   starling job list [NAME=VALUE...]
                   starling job show|cancel|retry JOB [node_name=NODE]

            Jobs run on the nodes, and survive this command and a restart. NAME=VALUE are the parameters of the API:

              starling job start compose lobby recording_id=ID layout=audio
              starling job start restream lobby stream_url=rtmps://live.example.com/app/KEY
              starling job start ingest lobby file=film.mp4 loop=true
              starling job list state=failed

            Exit codes: 0 done, 1 refused, 2 wrong arguments. See docs/jobs.md.
            """;
    private static final Map<String, String> OPERATIONS = Map.of("start", "StartJob", "list", "ListJobs", "show",
            "GetJob",
            "cancel", "CancelJob", "retry", "RetryJob");
    private static final List<String> FLAGS = List.of("copy", "live_only", "loop", "retry", "listen", "tls_verify");

    /** Errors quote no argument, since any may be a misplaced stream key. */
    void run(List<String> arguments) throws CommandException {
        Deque<String> words = new ArrayDeque<>(arguments);
        String verb = words.isEmpty() ? "" : words.remove();
        expect(OPERATIONS.containsKey(verb), "job: wrong arguments (expected: start, list, show, cancel or retry)");
        ObjectNode body = ApiClient.body();
        for (String name : verb.equals("start")
                ? List.of("type", "channel_id")
                : verb.equals("list") ? List.<String>of() : List.of("job_id")) {
            expect(!words.isEmpty(), "job " + verb + ": too few arguments (expected: " + name + ")");
            body.put(name, words.remove());
        }
        for (String word : words) {
            expect(word.matches("[a-z_]+=.+"), "job " + verb + ": wrong argument (expected: NAME=VALUE)");
            String[] pair = word.split("=", 2);
            if (FLAGS.contains(pair[0]) && pair[1].matches("true|false")) {
                body.put(pair[0], Boolean.parseBoolean(pair[1]));
            } else if (pair[0].equals("bit_rate") && pair[1].matches("[0-9]{1,9}")) {
                body.put(pair[0], Integer.parseInt(pair[1]));
            } else {
                body.put(pair[0], pair[1]);
            }
        }
        JsonNode answer = api.call("Starling_20270101." + OPERATIONS.get(verb), body);
        if (verb.equals("list")) {
            answer.path("jobs").forEach(this::printRow);
            answer.path("unanswered_nodes").forEach(node -> out.println("No answer from " + node.asText()));
        } else {
            answer.forEachEntry((name, value) -> (value.isArray() ? value : List.of(value))
                    .forEach(each -> out.println(name + ": " + TerminalText.line(each.asText()))));
        }
    }

    private void printRow(JsonNode job) {
        out.println(TerminalText
                .line(String.format(Locale.ROOT, "%s  %-8s  %-13s  %s  %s  %s", job.path("job_id").asText(),
                        job.path("type").asText(),
                        job.path("state").asText() + (job.has("progress") ? " " + job.path("progress") + " %" : ""),
                        job.path("node_name").asText("-"), job.path("channel_id").asText(), job.path("error").asText()))
                .strip());
    }
}
