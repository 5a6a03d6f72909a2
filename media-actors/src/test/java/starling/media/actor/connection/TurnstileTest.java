package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import starling.core.limit.JoinPacer;
import starling.core.member.CloseReason;
import starling.core.signaling.Placement;
import starling.media.actor.connection.TestSocket;
import starling.media.port.Clocks;
import starling.media.port.JoinQueue;
import starling.media.port.SignalingSocket;

class TurnstileTest {
    private static final SignalingSocket SOCKET = new NoSocket(InetAddress.getLoopbackAddress());
    private static final Placement SOMEWHERE = new Placement.Refused(CloseReason.CONNECTION_LIMIT);

    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final Queue<Runnable> later = new ArrayDeque<>();
    private long nowNanos;
    private long handshakeDelayNanos;
    private final JoinQueue queue = new JoinQueue(() -> nowNanos);
    private final Turnstile turnstile = new Turnstile(queue, () -> handshakeDelayNanos, threads::add, later::add,
            new Clocks(() -> nowNanos, InstantSource.system()));
    private final List<String> begun = new ArrayList<>();

    private CompletableFuture<Placement> comes(String who, CompletableFuture<Placement> answer) {
        return turnstile.enter(SOCKET, () -> {
            begun.add(who);
            return answer;
        }).toCompletableFuture();
    }

    private CompletableFuture<Placement> comes(String who) {
        return comes(who, CompletableFuture.completedFuture(SOMEWHERE));
    }

    @Test
    void shouldLetOneBeginEachTimeTheThreadsHaveBeenAround() {
        assertEquals(SOMEWHERE, comes("a").join());
        CompletableFuture<Placement> second = comes("b");
        comes("c");
        assertEquals(List.of("a"), begun);

        threads.remove().run();

        assertEquals(List.of("a", "b"), begun);
        assertEquals(SOMEWHERE, second.join());
        threads.remove().run();
        threads.remove().run();
        assertEquals(List.of("a", "b", "c"), begun);
        assertTrue(threads.isEmpty(), "nothing turns while nobody comes");
        comes("d");
        assertEquals(List.of("a", "b", "c", "d"), begun);
    }

    private void runTimersAfter(long millis) {
        nowNanos += millis * 1_000_000;
        for (int due = later.size(); due > 0; due--) {
            later.remove().run();
        }
    }

    @Test
    void shouldWaitWhileHandshakesWaitForTheCpu() {
        handshakeDelayNanos = 500_000_000;
        comes("a");
        comes("b");
        runTimersAfter(10);
        assertEquals(List.of(), begun);

        handshakeDelayNanos = 0;
        runTimersAfter(10);

        assertEquals(List.of("a"), begun);
    }

    @Test
    void shouldWaitWhileTheActorsThreadsAreLate() {
        comes("a");
        comes("b");

        runTimersAfter(200);
        threads.remove().run();
        assertEquals(List.of("a"), begun);

        runTimersAfter(10);
        assertEquals(List.of("a", "b"), begun);
    }

    @Test
    void shouldForgetALatenessOfLongAgo() {
        comes("a");
        threads.remove().run();
        runTimersAfter(200);
        runTimersAfter(2000);

        comes("b");

        assertEquals(List.of("a", "b"), begun);
    }

    @Test
    void shouldPassOverWhoHasLeft() {
        comes("a");
        comes("b").cancel(false);
        CompletableFuture<Placement> placing = new CompletableFuture<>();
        CompletableFuture<Placement> third = comes("c", placing);

        threads.remove().run();

        assertEquals(List.of("a", "c"), begun);
        assertFalse(third.isDone());
        third.cancel(false);
        assertTrue(placing.isCancelled());
    }

    @Test
    void shouldHandOnAFailureAndLetTheNextOneIn() {
        assertTrue(comes("a", CompletableFuture.failedFuture(new IllegalStateException())).isCompletedExceptionally());
        comes("b");

        threads.remove().run();

        assertEquals(List.of("a", "b"), begun);
    }

    @Test
    void shouldGoOnAfterAQuestionThatThrows() {
        assertTrue(turnstile.enter(SOCKET, () -> {
            throw new IllegalStateException();
        }).toCompletableFuture().isCompletedExceptionally());
        comes("b");

        threads.remove().run();

        assertEquals(List.of("b"), begun);
    }

    @Test
    void shouldNotQueueAClientThatHasJustHadItsTurn() {
        TestSocket socket = new TestSocket();
        socket.ticket = Optional.of(queue.add(socket.client()));
        comes("waiting");

        var placed = turnstile.enter(socket, () -> CompletableFuture.completedFuture(SOMEWHERE));

        assertTrue(placed.toCompletableFuture().isDone());
        assertEquals(1, queue.waiting());
    }

    @Test
    void shouldCountTheWaitBeforeConnectTowardsTheDeadline() throws Exception {
        comes("a");
        TestSocket socket = new TestSocket();
        socket.ticket = Optional.of(queue.add(socket.client()));
        nowNanos += TimeUnit.SECONDS.toNanos(28);

        assertEquals(new Placement.Refused(CloseReason.CHANNEL_UNAVAILABLE),
                turnstile.enter(socket, CompletableFuture::new).toCompletableFuture().get(20, TimeUnit.SECONDS));
    }

    @Test
    void shouldRefuseWhenTooManyWait() {
        comes("a");
        for (int i = 0; i < JoinPacer.MAX_WAITING; i++) {
            assertFalse(comes("b").isDone());
        }

        assertEquals(new Placement.Refused(CloseReason.NODE_OVERLOADED), comes("c").join());
    }
}
