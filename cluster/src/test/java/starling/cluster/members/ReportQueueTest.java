package starling.cluster.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportQueueTest {
    private boolean paused = true;

    @Test
    void shouldHoldALimitedNumberOfReportsAndThenSendThemInBatches() {
        List<Integer> sent = new ArrayList<>();
        ReportQueue<Integer> queue = new ReportQueue<>(() -> paused, sent::add);
        IntStream.rangeClosed(0, ReportQueue.CAPACITY).forEach(queue::add);
        queue.flush();
        assertEquals(0, sent.size());

        paused = false;
        queue.flush();
        assertEquals(ReportQueue.BATCH, sent.size());

        IntStream.range(0, ReportQueue.CAPACITY).forEach(turn -> queue.flush());
        assertEquals(IntStream.range(0, ReportQueue.CAPACITY).boxed().toList(), sent);
    }
}
