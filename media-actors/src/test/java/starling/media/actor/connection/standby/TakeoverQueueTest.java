package starling.media.actor.connection.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import starling.media.actor.command.ConnectionCommand;

class TakeoverQueueTest {
    @Test
    void shouldBeginEachTakeoverOnceAndOnlyWhenAnotherHasEnded() {
        TakeoverQueue queue = new TakeoverQueue();
        List<TestInbox<ConnectionCommand>> standbys = IntStream.range(0, TakeoverQueue.MAX_RUNNING + 2)
                .mapToObj(i -> TestInbox.<ConnectionCommand>create("standby" + i)).toList();
        TestInbox<ConnectionCommand> expired = standbys.get(TakeoverQueue.MAX_RUNNING);
        standbys.forEach(standby -> queue.add(standby.getRef()));
        standbys.forEach(standby -> queue.add(standby.getRef()));
        queue.remove(expired.getRef());
        assertTrue(queue.hasBacklog());
        assertEquals(TakeoverQueue.MAX_RUNNING, standbys.stream().filter(TestInbox::hasMessages).count());

        queue.remove(standbys.get(0).getRef());

        assertFalse(queue.hasBacklog());
        standbys.forEach(standby -> assertEquals(standby.equals(expired) ? 0 : 1, standby.getAllReceived().size()));
    }
}
