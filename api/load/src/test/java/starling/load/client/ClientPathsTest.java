package starling.load.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.ice.IceCredentials;
import starling.core.ice.IcePath;
import starling.core.ice.IceTimers;
import starling.core.ice.ServerIceAgent;

class ClientPathsTest {
    private static final long TICK = 20_000_000L;
    private static final long SECOND = 1_000_000_000L;
    private static final byte[] MEDIA = {(byte) 0x80};
    private static final InetSocketAddress A = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final InetSocketAddress B = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);

    private final Random random = new Random(1);
    private final Queue<Runnable> network = new ArrayDeque<>();
    private final List<Server> servers = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private long now;
    private Server first;
    private ClientPaths paths;

    @BeforeEach
    void connect() throws IOException {
        first = new Server(A);
        paths = new ClientPaths(first.plan, new ClientPath.Means(this::open, random, new byte[2_048]), null,
                new Told(), now);
        pass(SECOND);
        assertEquals(List.of("connected"), told);
        told.clear();
    }

    @Test
    void shouldSendTheOldWayUntilItsOwnCheckIsAnswered() throws IOException {
        Server second = restart(B, false);
        paths.send(MEDIA, 0, 1);
        assertEquals(List.of(1, 0), List.of(first.media, second.media));
        assertNotNull(second.ice.selected(), "the new node's checks are answered");

        second.answers = true;
        pass(2 * SECOND);
        paths.send(MEDIA, 0, 1);

        assertEquals(List.of(1, 1), List.of(first.media, second.media));
        assertEquals(List.of("moved"), told);
    }

    @Test
    void shouldTakePacketsFromBothMeanwhileAndCloseTheOldSocketLater() throws IOException {
        Server second = restart(B, false);
        second.sendMedia();
        first.sendMedia();
        second.answers = true;
        pass(2 * SECOND);
        first.sendMedia();
        assertEquals(List.of("media", "media", "moved", "media"), told);

        pass(60 * SECOND);

        assertFalse(first.open);
        assertTrue(second.open);
        assertNull(paths.failure());
    }

    @Test
    void shouldGoBackWhenIceBeginsAnewOnceMore() throws IOException {
        Server second = restart(B, false);
        Server again = restart(A, true);
        paths.send(MEDIA, 0, 1);

        assertEquals(List.of("back"), told);
        assertEquals(List.of(0, 0, 1), List.of(first.media, second.media, again.media));
        assertFalse(second.open);
    }

    @Test
    void shouldTakeTheNodeThatAnswersOfThoseInOneOffer() throws IOException {
        Server second = new Server(B);
        Server again = new Server(A);
        second.answers = false;
        again.answers = false;
        paths.restart(List.of(second.plan, again.plan), now);
        pass(8 * SECOND);
        again.answers = true;
        pass(2 * SECOND);
        paths.send(MEDIA, 0, 1);

        assertEquals(List.of("back"), told);
        assertEquals(List.of(0, 0, 1), List.of(first.media, second.media, again.media));
        assertFalse(second.open);
    }

    @Test
    void shouldFailWhenNeitherNodeAnswers() throws IOException {
        Server second = restart(B, false);
        first.answers = false;
        pass(30 * SECOND);

        assertEquals("ICE: the server no longer answers", paths.failure());
        paths.close();
        assertFalse(first.open || second.open);
    }

    @Test
    void shouldAlsoSendToTheStandbyOnlyWhileItsNodeIsSilent() throws IOException {
        Server standby = standBy();
        first.sendMedia();
        first.open = false;
        pass(3 * SECOND);
        paths.send(MEDIA, 0, 1);
        assertEquals(0, standby.media);

        pass(SECOND);
        paths.send(MEDIA, 0, 1);
        first.sendMedia();
        pass(TICK);
        paths.send(MEDIA, 0, 1);

        assertEquals(List.of(3, 1), List.of(first.media, standby.media));
    }

    @Test
    void shouldStayWithAStandbyThatHasNominatedItsPath() throws IOException {
        Server standby = standBy();
        standby.ice.setRemote(standby.plan.local(), now);
        pass(30 * SECOND);
        paths.send(MEDIA, 0, 1);

        assertEquals(List.of("taken over"), told);
        assertEquals(List.of(0, 1), List.of(first.media, standby.media));
        assertTrue(first.open, "the former owner's checks are still answered");
    }

    @Test
    void shouldFollowEachPromotedStandbyWhileItsFormerNodeStillSends() throws IOException {
        for (Server former = first; told.size() < 6;) {
            Server standby = standBy();
            standby.ice.outrank(servers.size(), now);
            standby.ice.setRemote(standby.plan.local(), now);
            pass(5 * TICK);
            former.sendMedia();
            standby.sendMedia();
            int before = former.media;
            paths.send(MEDIA, 0, 1);

            assertEquals(List.of(before, 1), List.of(former.media, standby.media));
            former = standby;
        }
        assertEquals(List.of("taken over", "media", "media", "taken over", "media", "media"), told);
    }

    @Test
    void shouldCheckASilentNodeOnlyOnceASecondWhileItHasAStandby() throws IOException {
        standBy();
        first.open = false;
        pass(9 * SECOND);
        long before = first.ice.counters().receivedRequests;

        pass(3 * SECOND);

        assertEquals(3, first.ice.counters().receivedRequests - before);
    }

    @Test
    void shouldOutliveAStandbyAndReplaceIt() throws IOException {
        Server lost = standBy();
        lost.answers = false;
        pass(60 * SECOND);
        standBy();

        assertNull(paths.failure());
        assertFalse(lost.open);
    }

    private Server standBy() throws IOException {
        Server standby = new Server(B, false);
        paths.standBy(standby.plan, now);
        pass(9 * SECOND);
        assertEquals(4, standby.ice.counters().receivedRequests, "one check every 2.5 s");
        return standby;
    }

    private Server restart(InetSocketAddress candidate, boolean answers) throws IOException {
        Server server = new Server(candidate);
        server.answers = answers;
        paths.restart(List.of(server.plan), now);
        pass(SECOND);
        return server;
    }

    private ClientSockets.Socket open(InetSocketAddress to, ClientSockets.Receiver receiver) {
        Server server = servers.stream().filter(one -> one.client == null && one.plan.candidate().equals(to))
                .findFirst().orElseThrow();
        server.client = receiver;
        return server;
    }

    private void pass(long nanos) {
        for (long end = now + nanos; now < end; now += TICK) {
            paths.onTick(now);
            servers.forEach(server -> server.ice.onDeadline(now));
            while (!network.isEmpty()) {
                network.remove().run();
            }
        }
    }

    /** A node's end of one beginning of ICE, and the client's socket that leads there. */
    private final class Server implements ClientSockets.Socket, IcePath {
        final ClientPath.Plan plan;
        final ServerIceAgent ice;
        ClientSockets.Receiver client;
        /** A node that waits for a connection checks the client, and leaves the client's checks unanswered. */
        boolean answers = true;
        boolean open = true;
        int media;

        Server(InetSocketAddress candidate) {
            this(candidate, true);
        }

        /** @param checks false for a standby, which only answers */
        Server(InetSocketAddress candidate, boolean checks) {
            plan = new ClientPath.Plan(candidate, Optional.empty(), IceCredentials.random(random),
                    IceCredentials.random(random));
            ice = new ServerIceAgent(plan.remote(), IceTimers.DEFAULT, random, (path, b, off, len) -> {
                byte[] datagram = Arrays.copyOfRange(b, off, off + len);
                boolean response = datagram[0] == 1;
                if (open && (answers || !response)) {
                    network.add(() -> client.received(datagram, len, now));
                }
            });
            if (checks) {
                ice.setRemote(plan.local(), now);
            }
            servers.add(this);
        }

        void sendMedia() {
            client.received(MEDIA, 1, now);
        }

        @Override
        public void send(byte[] b, int off, int len) {
            byte[] datagram = Arrays.copyOfRange(b, off, off + len);
            if (datagram[0] == MEDIA[0]) {
                media++;
            } else {
                network.add(() -> ice.handle(this, plan.candidate(), datagram, 0, len, now));
            }
        }

        @Override
        public void close() {
            open = false;
        }
    }

    private final class Told implements ClientPaths.Events {
        @Override
        public void connected() {
            told.add("connected");
        }

        @Override
        public void takenOver() {
            told.add("taken over");
        }

        @Override
        public void followed(boolean elsewhere, long nowNanos) {
            told.add(elsewhere ? "moved" : "back");
        }

        @Override
        public void received(byte[] b, int off, int len, long nowNanos) {
            told.add("media");
        }

        @Override
        public boolean isMeasuring() {
            return false;
        }
    }
}
