package starling.media.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The queue and its pacer in front of a model of a node, in virtual time. All times are milliseconds. */
class JoinQueueTest {
    private static final long MILLI = 1_000_000;

    private record Join(long came, long ready) {}

    private final Random random = new Random(59);
    private long now;
    private final JoinQueue queue = new JoinQueue(() -> now * MILLI);
    /** Handshakes a second. */
    private double capacity = 250;
    /** From the beginning of a set-up to its handshake: webhook and round trips. */
    private long deadTime;
    /** The share of clients that answer their offer. */
    private double answering = 1;
    private final Queue<Join> onTheWay = new ArrayDeque<>();
    private final Queue<Join> handshakes = new ArrayDeque<>();
    private double work;
    private long cpuDelay;
    private int clients;
    private int joined;
    private int refused;
    private long longestWait;
    private long longestSetUp;

    private static InetAddress address(int number) {
        try {
            return InetAddress.getByAddress(ByteBuffer.allocate(4).putInt(0x0a00_0000 + number).array());
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    private void come(int count) {
        for (int i = 0; i < count; i++) {
            InetAddress client = address(++clients);
            long came = now;
            CompletableFuture<Boolean> turn = queue.add(client).turn();
            turn.minimalCompletionStage().thenAccept(begins -> onTurn(begins, came));
        }
    }

    private void onTurn(boolean begins, long came) {
        longestWait = Math.max(longestWait, now - came);
        if (!begins) {
            refused++;
        } else if (random.nextDouble() < answering) {
            onTheWay.add(new Join(came, now + deadTime));
        }
    }

    /** Starts the figures anew, and lets clients come at random times. */
    private void offer(double perSecond, int seconds) {
        joined = 0;
        refused = 0;
        longestWait = 0;
        longestSetUp = 0;
        for (long end = now + seconds * 1000L; now < end; now++) {
            come(random.nextDouble() < perSecond / 1000 ? 1 : 0);
            queue.startNext(cpuDelay * MILLI);
            compute();
        }
    }

    /** How long a full queue takes, beyond its first second, at the lowest rate that these tests accept. */
    private double backlogMillis() {
        return Math.max(3000, 700 * 1000 / (0.85 * capacity / answering));
    }

    private void compute() {
        while (!onTheWay.isEmpty() && onTheWay.element().ready() <= now) {
            handshakes.add(onTheWay.remove());
        }
        for (work += capacity / 1000; work >= 1 && !handshakes.isEmpty(); work--) {
            Join done = handshakes.remove();
            cpuDelay = now - done.ready();
            longestSetUp = Math.max(longestSetUp, now - done.came());
            joined++;
            queue.onFinished();
        }
        if (handshakes.isEmpty()) {
            work = 0;
            cpuDelay = 0;
        }
    }

    @ParameterizedTest
    @CsvSource({"250, 10, 1", "250, 300, 1", "250, 1000, 1", "40, 300, 1", "100, 300, 0.3"})
    void shouldFinishJoinsAtThreeTimesTheCapacity(int perSecond, int millisToHandshake, double answeringShare) {
        capacity = perSecond;
        deadTime = millisToHandshake;
        answering = answeringShare;
        double offered = 3 * capacity / answering;
        offer(offered, 30);
        assertTrue(joined >= 0.8 * capacity * 30, "joined at first: " + joined);

        offer(offered, 60);

        assertTrue(joined >= 0.85 * capacity * 60, "joined: " + joined);
        assertTrue(refused > 0 && queue.isBacklogged());
        assertTrue(longestWait < backlogMillis() + 2000, "longest wait: " + longestWait);
        assertTrue(longestSetUp < backlogMillis() + deadTime + 4000, "longest set-up: " + longestSetUp);
    }

    @ParameterizedTest
    @CsvSource({"10, 1, 200", "1000, 1, 200", "8000, 1, 200", "10, 0.1, 900"})
    void shouldDelayNobodyBelowTheCapacity(int millisToHandshake, double answeringShare, int perSecond) {
        deadTime = millisToHandshake;
        answering = answeringShare;

        offer(perSecond, 30);

        assertEquals(0, refused);
        assertEquals(0, longestWait);
        assertFalse(queue.isBacklogged());
    }

    @ParameterizedTest
    @CsvSource({"25, 200", "250, 200", "250, 4000"})
    void shouldServeAllOfABurst(int perSecond, int burst) {
        capacity = perSecond;
        deadTime = 100;
        come(burst);
        assertEquals(0, refused);

        offer(0, 2 + burst * 11 / 10 / perSecond);

        assertEquals(burst, joined);
    }

    @Test
    void shouldRefuseNobodyOfAFewHundredThatReachAColdNodeSlowly() {
        capacity = 10;

        offer(30, 7);

        assertEquals(0, refused);
    }

    @Test
    void shouldKeepTheCpuBusyBehindASlowWebhook() {
        deadTime = 2000;

        offer(750, 90);

        assertTrue(joined >= 0.8 * capacity * 90, "joined: " + joined);
    }

    @Test
    void shouldRecoverWhenTheOverloadEnds() {
        deadTime = 300;
        offer(750, 30);
        offer(150, 12);

        offer(150, 10);

        assertEquals(0, refused);
        assertEquals(0, longestWait);
        assertFalse(queue.isBacklogged());
    }

    @Test
    void shouldFollowTheCapacityUpAndDown() {
        deadTime = 300;
        offer(750, 20);
        capacity = 80;
        offer(750, 20);
        offer(750, 10);
        assertTrue(longestSetUp < backlogMillis() + 4000, "longest set-up: " + longestSetUp);

        capacity = 250;
        offer(750, 10);
        offer(750, 10);

        assertTrue(joined >= 0.9 * capacity * 10, "joined: " + joined);
    }

    @Test
    void shouldRefuseTheNewestClientOfTheAddressThatFillsTheQueue() {
        offer(750, 20);
        offer(0, 1);
        CompletableFuture<Boolean> newest = new CompletableFuture<>();
        for (CompletableFuture<Boolean> next = queue.add(address(0)).turn(); !next.isDone(); next = queue
                .add(address(0)).turn()) {
            newest = next;
        }
        long before = queue.refused();

        assertFalse(queue.add(address(-1)).turn().isDone());

        assertFalse(newest.getNow(true));
        assertEquals(before + 1, queue.refused());
    }

    @Test
    void shouldNotGrowBeyondTheLimitByDisplacing() {
        offer(750, 20);
        offer(0, 1);
        for (int i = 0; i < 1000; i++) {
            queue.add(address(0));
        }
        int waiting = queue.waiting();

        come(100);

        assertEquals(waiting, queue.waiting());
    }

    @Test
    void shouldServeAnotherAddressBeforeMostOfACrowd() {
        for (int i = 0; i < 5000; i++) {
            queue.add(address(0));
        }
        JoinQueue.Ticket other = queue.add(address(1));

        for (int i = 0; i <= 101; i++) {
            assertFalse(other.turn().isDone());
            queue.startNext(0);
        }

        assertTrue(other.turn().getNow(false));
    }

    @Test
    void shouldNotStarveACrowdWhileOtherAddressesKeepComing() {
        for (int i = 0; i < 149; i++) {
            queue.add(address(0));
        }
        JoinQueue.Ticket last = queue.add(address(0));

        for (int i = 1; i <= 200; i++) {
            queue.add(address(i));
            queue.startNext(0);
        }

        assertTrue(last.turn().getNow(false));
    }

    @Test
    void shouldQueueALateConnectAgainForTheRestOfItsDeadline() {
        queue.disablePacing();
        JoinQueue.Ticket ticket = queue.add(address(1));
        now += 20_000;
        queue.startNext(0);
        now += 2999;
        assertTrue(queue.redeem(address(1), ticket).getNow(false));

        now++;
        CompletableFuture<Boolean> again = queue.redeem(address(1), ticket);
        assertEquals(1, queue.waiting());
        now += 2000;
        queue.startNext(0);

        assertFalse(again.getNow(true));
    }

    @Test
    void shouldPauseUntilTheSignalingThreadsHaveReachedTheAdmittedSockets() {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        come(200);
        while (queue.startNext(0)) {
            queue.onStarting(reached);
        }
        assertEquals(200 - 128, queue.waiting());

        reached.complete(null);

        assertTrue(queue.startNext(0));
    }

    @Test
    void shouldReportNoBacklogForOnePause() {
        come(1);
        assertFalse(queue.startNext(5000 * MILLI));
        assertFalse(queue.isBacklogged());

        now += 1000;
        assertFalse(queue.startNext(5000 * MILLI));

        assertTrue(queue.isBacklogged());
    }

    @Test
    void shouldRefuseAlthoughTheNodeIsTooBusyToStartAnybody() {
        for (; now < 5000; now += 2) {
            come(1);
        }

        assertTrue(refused > 0 && queue.isBacklogged());
    }

    @Test
    void shouldReportNoBacklogForShortDelays() {
        for (; now < 2000; now += 500) {
            come(1);
            assertFalse(queue.startNext(500 * MILLI));
            assertTrue(queue.startNext(0));
        }

        assertFalse(queue.isBacklogged());
    }

    @Test
    void shouldNeitherDelayNorRefuseWithoutPacing() {
        queue.disablePacing();

        offer(750, 20);
        come(5000);

        assertEquals(0, refused);
        assertEquals(0, longestWait);
    }

    @Test
    void shouldForgetAClientThatLeaves() {
        queue.add(address(1)).turn().cancel(false);

        assertEquals(0, queue.waiting());
        assertFalse(queue.startNext(0));
    }
}
