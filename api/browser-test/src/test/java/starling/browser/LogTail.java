package starling.browser;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** The last log lines of a node, for {@link FailureLogs}. Thread safe. */
final class LogTail {
    private static final int LINES = 20;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<LogTail> ALL = new CopyOnWriteArrayList<>();

    private final Path file;
    private volatile Instant frozenAt = Instant.MAX;
    private String frozen;

    private LogTail(Path file) {
        this.file = file;
    }

    /** @param directory of the node, with {@code log} in it */
    static LogTail follow(Path directory) {
        LogTail tail = new LogTail(directory.resolve("log/internal.jsonl"));
        ALL.add(tail);
        return tail;
    }

    /** Those of all tests whose node was not yet stopped at that moment. */
    static List<LogTail> runningSince(Instant moment) {
        return ALL.stream().filter(tail -> tail.frozenAt.isAfter(moment)).toList();
    }

    /** Call it before the node is stopped: the lines of the shutdown would hide what went wrong. */
    synchronized void freeze() {
        if (frozen == null) {
            frozen = text();
            frozenAt = Instant.now();
        }
    }

    synchronized String text() {
        if (frozen != null) {
            return frozen;
        }
        try {
            List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
            return lines.stream().skip(Math.max(0, lines.size() - LINES)).map(LogTail::shorten)
                    .collect(Collectors.joining("\n", file + "\n", ""));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static String shorten(String line) {
        try {
            JsonNode json = JSON.readTree(line);
            return String.join(" ", json.path("timestamp").asText(), json.path("level").asText(),
                    json.path("msg").asText(), json.path("exception").asText().lines().findFirst().orElse("")).strip();
        } catch (JsonProcessingException halfWritten) {
            return line;
        }
    }
}
