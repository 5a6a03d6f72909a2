package starling.core.streaming;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.Mutations;

class ResultLinesTest {
    private final List<String> results = new ArrayList<>();
    private final ResultLines lines = new ResultLines(result -> results.add(result.toString()), 0);

    private void read(String text, long nowNanos) {
        lines.read(StandardCharsets.UTF_8.encode(text), nowNanos);
    }

    @Test
    void shouldFindResultsInWhateverPiecesTheyCome() {
        for (byte each : "{\"a\": \"\u3053\"}\r\n\n{\"n\":1.10}\n{\"last\":1}".getBytes(StandardCharsets.UTF_8)) {
            lines.read(ByteBuffer.wrap(new byte[]{each}), 0);
        }
        lines.end();

        assertEquals(List.of("{\"a\":\"\u3053\"}", "{\"n\":1.10}", "{\"last\":1}"), results);
        assertEquals(Optional.empty(), lines.problem());
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>", "[1]", "{\"a\":", "{} {}"})
    void shouldReadNothingBehindRubbish(String line) {
        read(line + "\n{}\n", 0);

        assertEquals(List.of(), results);
        assertTrue(lines.problem().orElseThrow().contains("no JSON object"));
    }

    @Test
    void shouldTakeTheLongestLineAndNoLongerOne() {
        read("{}" + " ".repeat(ResultLines.MAX_LINE_BYTES - 2) + "\n", 0);
        read("{}" + " ".repeat(ResultLines.MAX_LINE_BYTES - 1), 0);
        lines.end();

        assertEquals(List.of("{}"), results);
        assertTrue(lines.problem().orElseThrow().contains("more than 16384 bytes"));
    }

    @Test
    void shouldTakeABurstAndTheRateButNoMore() {
        read("{}\n".repeat(ResultLines.BURST_LINES), 0);
        read("{}\n".repeat(ResultLines.LINES_PER_SECOND + 1), 1_000_000_000L);

        assertEquals(ResultLines.BURST_LINES + ResultLines.LINES_PER_SECOND, results.size());
        assertTrue(lines.problem().orElseThrow().contains("too many"));
    }

    @Test
    void shouldSurviveDamagedAnswers() {
        Mutations.forEach(ResultFuzz.seeds(), 5_000, 39, ResultFuzz::fuzzerTestOneInput);
    }
}
