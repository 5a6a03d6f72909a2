package starling.media.engine.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.media.MediaKind;
import starling.core.media.SentEncodings;

/** A source whose packets come from another upstream than before. */
class MovedSourceTest {
    private final ConnectedLoops loops = new ConnectedLoops(1);
    private final SourceTable table = loops.sources(0);
    private final Source source = loops.publish(0, MediaKind.VIDEO);
    private final Taken taken = new Taken();

    private void send(long... sequences) {
        for (long sequence : sequences) {
            loops.send(0, source, sequence);
        }
        loops.turn();
    }

    private void move(Upstream next, long highest) {
        table.resume(source.key(), next, "sender", highest).onMoved(loops.tools(0).nowNanos());
    }

    @Test
    void shouldTakeOfWhatWasBeforeOnlyWhatItMisses() {
        source.add(taken);
        send(1_000, 1_002, 1_003);

        move(now -> {}, 1_003);
        send(10, 999, 1_000, 1_001, 1_001, 1_002, 1_003, 1_004);

        assertEquals(List.of(1_000L, 1_002L, 1_003L, 1_001L, 1_004L), taken.sequences);
    }

    @Test
    void shouldTakeAnyNumberOnceItsSenderHasBegunAnew() {
        send(1_000);
        move(now -> {}, 1_000);
        source.add(taken);

        source.restart(loops.tools(0).nowNanos());
        send(999);

        assertEquals(List.of(999L), taken.sequences);
    }

    @Test
    void shouldAskTheNextUpstreamForAKeyFrameThatIsStillAwaited() {
        source.add(taken);
        source.requestKeyFrame(loops.tools(0).nowNanos());
        table.unpublish(source, source.upstream());
        long later = loops.tools(0).nowNanos() + 1_000_000_000L;
        loops.tools(0).begin(later);
        loops.tools(0).timers().advance(later);
        List<Long> asked = new ArrayList<>();

        move(asked::add, 1_000);

        assertEquals(List.of(later), asked);
    }

    @Test
    void shouldTellTheNextUpstreamWhatTheLinesCarry() {
        source.add(taken);
        source.onFeedback(taken, 300);
        List<Integer> told = new ArrayList<>();

        move(new Upstream() {
            @Override
            public void requestKeyFrame(long nowNanos) {}

            @Override
            public void onFeedback(int kbps, long nowNanos) {
                told.add(kbps);
            }
        }, 1_000);

        assertEquals(List.of(300), told);
    }

    private static final class Taken extends Sink {
        private final List<Long> sequences = new ArrayList<>();

        @Override
        protected void forward(PacketBuffer packet) {
            sequences.add(packet.sequence);
        }

        @Override
        protected void flush() {}

        @Override
        protected void onClock(SenderClock clock) {}

        @Override
        protected void onEncodings(SentEncodings encodings) {}

        @Override
        protected void onRates(int[] kbps) {}
    }
}
