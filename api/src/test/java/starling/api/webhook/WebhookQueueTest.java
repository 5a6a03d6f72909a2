package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.media.port.Clocks;

class WebhookQueueTest {
    private static final ChannelId ROOM = new ChannelId("room");
    private static final QueueLimit SMALL = new QueueLimit(4, 1000);

    /** A request that the test answers. */
    private record Posted(ObjectNode body, CompletableFuture<WebhookAnswer> answer) {}

    private final BlockingQueue<Posted> posted = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();
    private Runnable whenLeft = () -> {};
    private final WebhookQueue queue = WebhookQueue.inMemory(new WebhookQueue.Receiver() {
        @Override
        public CompletionStage<WebhookAnswer> post(ObjectNode body) {
            if (name(body).equals("throw")) {
                throw new IllegalArgumentException("a header that cannot be");
            }
            Posted request = new Posted(body, new CompletableFuture<>());
            posted.add(request);
            return request.answer();
        }

        @Override
        public void answered(ObjectNode body, WebhookAnswer answer) {
            outcomes.add(name(body) + " " + answer.status());
        }

        @Override
        public void failed(ObjectNode body, Throwable failure) {
            outcomes.add(name(body) + " failed");
        }

        @Override
        public void expired(ObjectNode body) {
            outcomes.add(name(body) + " expired");
        }

        @Override
        public void left(ObjectNode body) {
            outcomes.add(name(body) + " left");
            whenLeft.run();
        }

        @Override
        public void lost() {
            outcomes.add("lost");
        }
    }, 2, SMALL, Clocks.SYSTEM);

    @AfterEach
    void close() {
        queue.close();
    }

    @Test
    void shouldPostOneAfterTheOtherInOrderWhateverTheOutcome() throws Exception {
        assertTrue(queue.offer(ROOM, body("a"), false));
        assertTrue(queue.offer(ROOM, body("b"), false));
        assertTrue(queue.offer(ROOM, body("c"), false));

        Posted first = next("a");
        assertTrue(posted.isEmpty());
        first.answer().complete(new WebhookAnswer(500, new byte[0]));
        next("b").answer().completeExceptionally(new IllegalStateException("refused"));
        next("c").answer().complete(new WebhookAnswer(200, new byte[0]));

        assertEquals(List.of("a 500", "b failed", "c 200"), List.of(outcome(), outcome(), outcome()));
    }

    @Test
    void shouldGoOnWithOtherChannelsWhileOneWaits() throws Exception {
        queue.offer(ROOM, body("a"), false);
        next("a");

        queue.offer(other(), body("elsewhere"), false);

        next("elsewhere");
    }

    @Test
    void shouldDropWhatFindsTheQueueFullAndRepetitionsWhenHalfIsFull() throws Exception {
        queue.offer(ROOM, body("under way"), false);
        next("under way");

        assertTrue(queue.offer(ROOM, body("1"), true));
        assertTrue(queue.offer(ROOM, body("2"), false));
        assertFalse(queue.offer(ROOM, body("periodic"), true));
        assertFalse(queue.offer(ROOM, body("x".repeat(950)), false));
        assertTrue(queue.offer(ROOM, body("3"), false));
        assertTrue(queue.offer(ROOM, body("x".repeat(900)), false));
        assertFalse(queue.offer(ROOM, body("5"), false));
        assertEquals(4, queue.unstored());
        assertEquals(5, queue.undelivered());
        assertTrue(queue.offer(other(), body("x".repeat(900)), false), "each worker has its own limit");
    }

    @Test
    void shouldGiveBackWhatWaitsAndStillHearOfWhatWasSent() throws Exception {
        queue.offer(ROOM, body("a"), false);
        Posted sent = next("a");
        queue.offer(ROOM, body("b"), false);

        queue.hold();

        assertEquals("b left", outcome());
        assertFalse(queue.isIdle());
        assertFalse(queue.offer(ROOM, body("c"), false));
        sent.answer().complete(new WebhookAnswer(200, new byte[0]));
        assertEquals("a 200", outcome());
    }

    /** The next process sends in this order. */
    @Test
    void shouldRefuseNobodyBeforeAllThatWaitedIsGivenBack() throws Exception {
        queue.offer(ROOM, body("under way"), false);
        next("under way");
        queue.offer(ROOM, body("a"), false);
        queue.offer(ROOM, body("b"), false);
        Thread late = new Thread(() -> outcomes.add("c taken: " + queue.offer(ROOM, body("c"), false)));
        whenLeft = () -> {
            whenLeft = () -> {};
            late.start();
            while (late.getState() != Thread.State.BLOCKED && late.isAlive()) {
                Thread.onSpinWait();
            }
        };

        queue.hold();

        assertEquals(List.of("a left", "b left", "c taken: false"), List.of(outcome(), outcome(), outcome()));
    }

    @Test
    void shouldSurviveAMessageThatCannotBeSent() throws Exception {
        queue.offer(ROOM, body("throw"), false);
        queue.offer(ROOM, body("next"), false);

        assertEquals("throw failed", outcome());
        next("next");
    }

    /** A channel of the other worker. */
    private static ChannelId other() {
        List<ChannelId> all = new ArrayList<>();
        for (int i = 0; all.isEmpty(); i++) {
            if (Math.floorMod(("room" + i).hashCode(), 2) != Math.floorMod(ROOM.value().hashCode(), 2)) {
                all.add(new ChannelId("room" + i));
            }
        }
        return all.get(0);
    }

    private Posted next(String name) throws InterruptedException {
        Posted request = posted.poll(60, TimeUnit.SECONDS);
        assertEquals(name, name(request.body()));
        return request;
    }

    private String outcome() throws InterruptedException {
        return outcomes.poll(60, TimeUnit.SECONDS);
    }

    private static ObjectNode body(String name) {
        return JsonNodeFactory.instance.objectNode().put("name", name);
    }

    private static String name(ObjectNode body) {
        return body.path("name").asText();
    }
}
