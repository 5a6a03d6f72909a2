package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("trial")
@Tag("cluster")
@ExtendWith(Stage.Extension.class)
class FailoverTest {
    private static final Duration FRAMES = Duration.ofMinutes(1);
    /**
     * Ten until the others have missed the node and serve its channels, one attempt that was refused, and a set-up of up to four on busy cores,
     * once more for the second person. How soon a cluster serves again is measured without browsers.
     */
    private static final Duration SERVED_AGAIN = Duration.ofSeconds(30);
    /** Nothing is waited for, but the processors. */
    private static final double LONGEST_GAP_MILLISECONDS = 3_000;

    /** The SDK, given three URLs, comes back through the others; the node comes back by itself. */
    @Test
    void shouldServePeopleAgainWhenTheirNodeDies(Stage stage) throws Exception {
        try (Cluster cluster = Cluster.start("failover", "127.0.45.", "")) {
            String channel = stage.channel();
            Participant.Join options = Participant.options("sendrecv", channel, cluster.signalingUrls());
            Participant one = stage.participant().join(options);
            Participant other = stage.participant().join(options);
            one.untilSees(other, 10, FRAMES);
            String died = one.served();
            assertEquals(died, other.served());
            NodeProcess node = cluster.nodeOf(died);

            node.kill();
            Duration oneAway = one.rejoin(options, SERVED_AGAIN);
            Duration otherAway = other.rejoin(options, SERVED_AGAIN);

            assertTrue(oneAway.compareTo(SERVED_AGAIN) < 0, () -> "served again after " + oneAway);
            assertTrue(otherAway.compareTo(SERVED_AGAIN) < 0, () -> "served again after " + otherAway);
            assertNotEquals(died, one.served());
            one.untilSees(other, 10, FRAMES);
            other.untilHears(one, FRAMES);
            cluster.restart(node.address().number());
        }
    }

    /** Each is on a node of its own, and the one whose node dies was there first: the channel's bookkeeping, and its home, may go with it. */
    @Test
    void shouldKeepTheOthersTogetherWhenTheHomeOfTheirChannelDies(Stage stage) throws Exception {
        try (Cluster cluster = Cluster.start("home", "127.0.49.", "cluster_affinity = false\n")) {
            String channel = stage.channel();
            List<Participant> people = new ArrayList<>();
            for (String url : cluster.signalingUrls()) {
                people.add(stage.participant().join(Participant.options("sendrecv", channel, url)));
                assertEquals(url, people.get(people.size() - 1).served());
            }
            Participant one = people.get(1);
            Participant other = people.get(2);
            one.untilSees(people.get(0), 10, FRAMES);
            one.untilSees(other, 10, FRAMES);
            other.untilSees(one, 10, FRAMES);

            cluster.node(1).kill();
            Participant newcomer = stage.participant();
            Duration away = newcomer.rejoin(Participant.options("sendrecv", channel, cluster.signalingUrl(2)),
                    SERVED_AGAIN);
            newcomer.untilSees(one, 10, FRAMES);
            newcomer.untilHears(other, FRAMES);
            other.untilSees(newcomer, 10, FRAMES);
            one.untilSees(other, one.frames(other) + 10, FRAMES);
            other.untilSees(one, other.frames(one) + 10, FRAMES);

            double still = Math.max(one.longestGap(other), other.longestGap(one));
            System.out.printf("others still for %.0f ms, a newcomer served after %s%n", still, away);
            assertTrue(still < LONGEST_GAP_MILLISECONDS, () -> "still for " + still + " ms");
            cluster.restart(1);
        }
    }
}
