package starling.core.streaming;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import starling.core.json.JsonText;

/**
 * Cuts what a speech gateway answers into results: one JSON object in each line. Whatever else it does, too long, too much or no JSON, is a
 * {@link #problem}, after which nothing more is read. Not thread safe.
 */
public final class ResultLines {
    /** A result is to fit into a message between nodes, and into one of a data channel. */
    public static final int MAX_LINE_BYTES = 16 << 10;
    /** In the long run; a line counts once more for each whole KiB. */
    public static final int LINES_PER_SECOND = 50;
    /** At once: a recognizer that has fallen behind catches up. */
    public static final int BURST_LINES = 250;
    private static final long LINE_NANOS = 1_000_000_000L / LINES_PER_SECOND;

    private final Consumer<JsonText> results;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    /** When the lines so far would have come at the rate that is allowed. */
    private long paidNanos;
    private String problem = "";

    public ResultLines(Consumer<JsonText> results, long nowNanos) {
        this.results = results;
        this.paidNanos = nowNanos;
    }

    /** Takes the next bytes, in whatever pieces they come. */
    public void read(ByteBuffer bytes, long nowNanos) {
        while (bytes.hasRemaining() && problem.isEmpty()) {
            byte next = bytes.get();
            if (next == '\n') {
                endLine(nowNanos);
            } else if (line.size() < MAX_LINE_BYTES) {
                line.write(next);
            } else {
                problem = "a line of more than " + MAX_LINE_BYTES + " bytes (expected: one JSON object in each line)";
            }
        }
    }

    /** Nothing more comes. The original's gateway writes its last word, an error, without a line end; half a line is dropped. */
    public void end() {
        if (problem.isEmpty()) {
            object(line.toString(StandardCharsets.UTF_8)).ifPresent(results);
        }
        line.reset();
    }

    /** What the gateway has answered that it should not, without its words; empty: nothing. */
    public Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }

    private void endLine(long nowNanos) {
        String text = line.toString(StandardCharsets.UTF_8);
        paidNanos = nowNanos + Math.max(0, paidNanos - nowNanos) + (1 + line.size() / 1024) * LINE_NANOS;
        line.reset();
        if (paidNanos - nowNanos > BURST_LINES * LINE_NANOS) {
            problem = "too many results (expected: " + LINES_PER_SECOND + " lines or KiB a second at most)";
        } else if (!text.isBlank()) {
            object(text).ifPresentOrElse(results,
                    () -> problem = "a line that is no JSON object (expected: one in each line)");
        }
    }

    private static Optional<JsonText> object(String text) {
        return JsonText.parse(text).filter(JsonText::isObject);
    }
}
