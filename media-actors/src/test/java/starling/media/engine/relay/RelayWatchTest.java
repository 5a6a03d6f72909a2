package starling.media.engine.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import starling.core.health.FlowSpace;
import starling.core.health.RelayLoss;
import starling.media.engine.RelayPeerStats;

class RelayWatchTest {
    private final List<RelayPeerStats> peers = new ArrayList<>();
    private final RelayWatch watch = new RelayWatch(() -> peers, new FlowSpace(600, 1_000));

    private void seconds(String node, int seconds, int recovered, int lost) {
        for (int i = 1; i <= seconds; i++) {
            peers.clear();
            peers.add(new RelayPeerStats(node, new RelayPeerStats.Sent(0, 0, 0, 0, 0),
                    new RelayPeerStats.Received(100L * i, 100_000L * i, (long) recovered * i, (long) lost * i, 0, 1),
                    RelayPeerStats.Reach.DIRECT));
            watch.look();
        }
    }

    private List<Integer> lost() {
        return RelayLoss.of(watch.history(), Instant.EPOCH).stream().map(RelayLoss::lostPercent).toList();
    }

    /** A sender's own losses come to no request either. */
    @Test
    void shouldNotTakeASendersLossesForItsOwn() {
        seconds("node-02", 20, 0, 100);

        assertEquals(List.of(), lost());
    }

    @Test
    void shouldAccuseNoNodeThatIsGone() {
        seconds("node-02", 20, 50, 0);
        assertEquals(List.of(50), lost());

        peers.clear();
        for (int i = 0; i < 7; i++) {
            watch.look();
        }

        assertEquals(List.of(), lost());
    }
}
