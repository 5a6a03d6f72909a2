package starling.cluster.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;

class DismissalsTest {
    @Test
    void shouldSendAllInBatchesAndForgetTheOldest() {
        List<Dismissals.Dismissal> sent = new ArrayList<>();
        List<Runnable> delayed = new ArrayList<>();
        Dismissals dismissals = new Dismissals(sent::addAll, delayed::add);
        ChannelId channel = new ChannelId("room");
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i <= Dismissals.CAPACITY; i++) {
            dismissals.publish(new Dismissals.Dismissal(channel, new ClientId("c" + i), ConnectionId.random(random, 1),
                    "REMOVED", i));
        }
        delayed.forEach(Runnable::run);

        assertEquals(Dismissals.CAPACITY + 1, sent.size());
        assertEquals(Optional.empty(), dismissals.reason(channel, sent.get(0).connection()));
        assertEquals(Optional.of("REMOVED"), dismissals.reason(channel, sent.get(1).connection()));
        assertEquals(Dismissals.CAPACITY,
                sent.stream().filter(each -> dismissals.hasSince(channel, each.client(), 0)).count());
    }
}
