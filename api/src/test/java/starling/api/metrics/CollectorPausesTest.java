package starling.api.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CollectorPausesTest {
    @Test
    void shouldCountEachPauseInItsRange() {
        CollectorPauses pauses = new CollectorPauses();
        PrometheusText text = new PrometheusText();

        LongStream.of(0, 1, 5, 6, 1238).forEach(pauses::add);
        pauses.write(text);

        assertEquals(List.of(2.0, 3.0, 4.0, 4.0, 4.0, 5.0), values(text, "_bucket"));
        assertEquals(List.of(1.25), values(text, "_sum"));
    }

    private static List<Double> values(PrometheusText text, String suffix) {
        return text.toString().lines().filter(line -> line.startsWith("starling_jvm_gc_pause_seconds" + suffix))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1))).toList();
    }
}
