package starling.api.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import starling.core.id.ConnectionId;
import starling.core.text.TerminalText;

/** {@code why}: says whose picture is frozen, since when, and whose fault it is. */
final class WhyCommand {
    static final String USAGE = """
            usage: starling why CHANNEL|CONNECTION [--at TIME] [--json] [--config FILE] [--api URL]

            Diagnoses a call. It lists frozen video, missing audio and other problems, worst first, with their start and
            their cause. You can call any node of the cluster. Collecting the clients' statistics takes two seconds.

              --at TIME  diagnose a past local time: 14:03, 14:03:10 or 2026-12-22T14:03; or 2026-12-22T14:03:10Z in UTC
              --json     print the API's JSON response

            Exit codes: 0 no problems, 1 the diagnosis failed, 2 wrong arguments, 3 problems found.
            docs/diagnosis.md has a remedy for each finding.
            """;

    /** Something is wrong in the call. */
    static final int TROUBLE = 3;
    private static final String CHANNEL_ID = "channel_id";
    private static final String CONNECTION_ID = "connection_id";
    private static final String SILENT_NODES = "silent_nodes";
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    /** The worst come first; of a large channel the others tell little more. */
    private static final int TOLD = 20;

    private final ApiClient api;
    private final PrintStream out;
    private final InstantSource clock;
    private final ZoneId zone;
    private final ObjectNode body = ApiClient.body();
    private boolean json;

    /** @param zone in which the operator reads clocks */
    WhyCommand(ApiClient api, PrintStream out, InstantSource clock, ZoneId zone) {
        this.api = api;
        this.out = out;
        this.clock = clock;
        this.zone = zone;
    }

    /** @return the exit code */
    int run(List<String> arguments) throws CommandException {
        parse(new ArrayDeque<>(arguments));
        String connection = body.path(CONNECTION_ID).asText();
        if (!connection.isEmpty()) {
            findChannel(connection);
        }
        JsonNode answer = api.call("Starling_20261222.GetDiagnosis", body);
        JsonNode findings = answer.path("findings");
        if (!connection.isEmpty() && !body.has(CONNECTION_ID) && answer.path("members").asInt() == 0) {
            throw new CommandException(CommandException.FAILED, connection
                    + ": no such connection (expected: one that is there; of one that has ended, the channel and --at TIME)");
        }
        if (json) {
            out.println(TerminalText.json(answer.toPrettyString()));
        } else {
            tell(answer, findings);
        }
        if (isTrouble(findings)) {
            return TROUBLE;
        }
        return answer.path(SILENT_NODES).isEmpty() ? 0 : CommandException.FAILED;
    }

    /** Muted people and the like are told, and no trouble. */
    private static boolean isTrouble(JsonNode findings) {
        return !findings.isEmpty() && !findings.get(0).path("usual").asBoolean(); // these come last
    }

    /** Applications name channels like that, too: a ULID has the form of a connection id. */
    private void findChannel(String connection) throws CommandException {
        for (JsonNode one : api.call("Sora_20201013.ListConnections")) {
            if (one.path(CONNECTION_ID).asText().equals(connection)) {
                body.set(CHANNEL_ID, one.path(CHANNEL_ID));
                return;
            }
        }
        body.remove(CONNECTION_ID);
        body.put(CHANNEL_ID, connection);
    }

    private void tell(JsonNode answer, JsonNode findings) {
        int members = answer.path("members").asInt();
        JsonNode silent = answer.path(SILENT_NODES);
        boolean past = body.has("at"); // then nobody has counted
        String people = members == 1 ? "1 member" : members + " members";
        out.println(TerminalText.line(answer.path(CHANNEL_ID).asText()) + ", "
                + (past ? "at " + day(answer.path("timestamp").asText()) : people) + ":");
        if (!isTrouble(findings)) {
            out.println("  " + fine(past, members) + (silent.isEmpty() ? "." : ", as far as nodes have answered."));
        }
        for (int i = 0; i < Math.min(findings.size(), TOLD); i++) {
            String since = findings.get(i).path("since").asText();
            String utc = CLOCK.format(Instant.parse(since).atOffset(ZoneOffset.UTC)) + "Z";
            out.println("  " + TerminalText.line(findings.get(i).path("text").asText().replace(utc, local(since))));
        }
        if (findings.size() > TOLD) {
            out.println("  And " + (findings.size() - TOLD) + " more, which --json tells.");
        }
        silent.forEach(
                node -> out.println(
                        "  " + node.asText() + " did not answer: nothing is known of who is connected there."));
    }

    private static String fine(boolean past, int members) {
        if (past) {
            return "Nothing wrong is known of then";
        }
        return members == 0 ? "Nobody is in it" : "Nothing is wrong here";
    }

    private String local(String timestamp) {
        return CLOCK.format(Instant.parse(timestamp).atZone(zone));
    }

    /** With the date, if it was not today. */
    private String day(String timestamp) {
        ZonedDateTime then = Instant.parse(timestamp).atZone(zone);
        return (then.toLocalDate().equals(clock.instant().atZone(zone).toLocalDate()) ? CLOCK : DAY).format(then);
    }

    private void parse(Deque<String> words) throws CommandException {
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                case "--at" -> body.put("at", time(words.isEmpty() ? "" : words.remove()).toString());
                case "--json" -> json = true;
                default -> whom(word);
            }
        }
        if (!body.has(CHANNEL_ID) && !body.has(CONNECTION_ID)) {
            throw usage("why: no channel (expected: its channel_id, or a connection_id)");
        }
    }

    private void whom(String word) throws CommandException {
        if (word.startsWith("-")) {
            throw usage(word + ": unknown argument (expected: --at TIME, --json)");
        }
        if (body.has(CHANNEL_ID) || body.has(CONNECTION_ID)) {
            throw usage(word + ": a second one (expected: one channel or connection at a time)");
        }
        body.put(ConnectionId.isValid(word) ? CONNECTION_ID : CHANNEL_ID, word);
    }

    /** The last time that clocks here showed it. */
    private Instant time(String text) throws CommandException {
        try {
            if (text.contains("T")) {
                TemporalAccessor read = DateTimeFormatter.ISO_DATE_TIME.parseBest(text, ZonedDateTime::from,
                        LocalDateTime::from);
                return read instanceof LocalDateTime there ? there.atZone(zone).toInstant() : Instant.from(read);
            }
            ZonedDateTime now = clock.instant().atZone(zone);
            ZonedDateTime today = now.with(LocalTime.parse(text)).truncatedTo(ChronoUnit.SECONDS);
            return (today.isAfter(now) ? today.minusDays(1) : today).toInstant();
        } catch (DateTimeException e) {
            throw usage("--at " + text + ": not a time (expected: as in 14:03, 14:03:10 or 2026-12-22T14:03:10Z)");
        }
    }

    private static CommandException usage(String message) {
        return new CommandException(CommandException.USAGE, message);
    }
}
