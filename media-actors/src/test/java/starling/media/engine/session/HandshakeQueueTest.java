package starling.media.engine.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
    private static final long PATIENCE = 3_000;
    private static final int GLUTTON = 1;

    private final HandshakeQueue queue = new HandshakeQueue(4, 10, PATIENCE);

    /** Of a client that does not answer since time 0. */
    private record Silent(InetAddress client, int number) implements Handshake {
        @Override
        public long submittedNanos() {
            return 0;
        }

        @Override
        public void run() {}

        @Override
        public long waitedNanos(long nowNanos) {
            return nowNanos;
        }

        @Override
        public void giveWay() {}

        @Override
        public void refuse() {}
    }

    private static Handshake of(int host, int number) {
        try {
            return new Silent(InetAddress.getByAddress(new byte[]{10, 0, 0, (byte) host}), number);
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<Handshake> fill() {
        List<Handshake> running = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            assertNull(queue.add(of(GLUTTON, i)));
        }
        for (Handshake next = queue.next(); next != null; next = queue.next()) {
            running.add(next);
        }
        assertEquals(4, running.size());
        return running;
    }

    @Test
    void shouldGiveTheNextThreadToTheAddressThatHasFewest() {
        List<Handshake> running = fill();
        Handshake guest = of(2, 0);
        queue.add(guest);

        assertNull(queue.next());
        queue.ended(running.get(2));

        assertSame(guest, queue.next());
    }

    @Test
    void shouldEndOneThatLiesIdleForEachThatNeedsItsThread() {
        List<Handshake> running = fill();
        queue.add(of(2, 0));

        assertNull(queue.idle(PATIENCE - 1));
        assertSame(running.get(0), queue.idle(PATIENCE));
        assertNull(queue.idle(PATIENCE));
        queue.ended(running.get(0));
        queue.next();

        assertNull(queue.idle(PATIENCE));
    }

    @Test
    void shouldLetACrowdOfOneAddressTakeItsTime() {
        fill();

        assertNull(queue.idle(10 * PATIENCE));
    }

    @Test
    void shouldRefuseTheLatestOfTheAddressOfWhichMostWait() {
        fill();
        for (int host = 2; host < 8; host++) {
            assertNull(queue.add(of(host, 0)));
        }

        assertEquals(of(GLUTTON, 7), queue.add(of(9, 0)));
        assertEquals(of(GLUTTON, 8), queue.add(of(GLUTTON, 8)));
    }

    @Test
    void shouldForgetWhoDoesNotWaitAnyMore() {
        List<Handshake> running = fill();
        Handshake guest = of(2, 0);
        queue.add(guest);

        queue.withdraw(guest);
        queue.ended(running.get(0));

        assertEquals(of(GLUTTON, 4), queue.next());
        assertEquals(4, queue.running());
    }
}
