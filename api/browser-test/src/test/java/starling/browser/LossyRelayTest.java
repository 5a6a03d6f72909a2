package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LossyRelayTest {
    private static final int PACKETS = 200;
    private static final int PACKET_BYTES = 16;
    private static final long SSRC = 0xCAFEBABEL;
    private static final Duration DELAY = Duration.ofMillis(50);
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @ParameterizedTest
    @EnumSource(LossyRelay.Direction.class)
    void shouldLoseAndDelayInOneDirectionOnly(LossyRelay.Direction direction) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket node = new DatagramSocket(0, loopback);
                DatagramSocket client = new DatagramSocket(0, loopback);
                LossyRelay relay = new LossyRelay(List.of((InetSocketAddress) node.getLocalSocketAddress()),
                        new LossyRelay.Impairment(direction, 0.1, DELAY.toNanos()), 7)) {
            boolean up = direction == LossyRelay.Direction.UP;

            long start = System.nanoTime();
            List<Integer> arrivedUp = exchange(relay, client, front(relay), node);
            long tookUp = System.nanoTime() - start;
            List<Integer> arrivedDown = exchange(relay, node, lastSource, client);

            List<Integer> impaired = up ? arrivedUp : arrivedDown;
            assertEquals(PACKETS, (up ? arrivedDown : arrivedUp).size());
            assertEquals(impaired.stream().sorted().toList(), impaired, "in order");
            assertEquals(PACKETS - impaired.size(), relay.lost(SSRC));
            assertTrue(impaired.size() > PACKETS * 0.85 && impaired.size() < PACKETS * 0.95, impaired::toString);
            assertTrue(!up || tookUp >= DELAY.toNanos(), () -> "took " + tookUp);
        }
    }

    @Test
    void shouldLoseBurstsAndReorderInBothDirections() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket node = new DatagramSocket(0, loopback);
                DatagramSocket client = new DatagramSocket(0, loopback);
                LossyRelay relay = new LossyRelay(List.of((InetSocketAddress) node.getLocalSocketAddress()),
                        LossyRelay.Impairment.bothWays(0.2, 3, 0).withJitter(DELAY.toNanos()), 7)) {
            List<Integer> up = exchange(relay, client, front(relay), node);
            List<Integer> down = exchange(relay, node, lastSource, client);

            for (List<Integer> arrived : List.of(up, down)) {
                List<Integer> sorted = arrived.stream().sorted().toList();
                assertNotEquals(sorted, arrived);
                assertTrue(
                        IntStream.range(1, sorted.size())
                                .allMatch(i -> (sorted.get(i) - sorted.get(i - 1) - 1) % 3 == 0),
                        sorted::toString);
                assertEquals(0.2, 1 - (double) arrived.size() / PACKETS, 0.1);
            }
        }
    }

    @Test
    void shouldCarryNoMoreThanTheLineTakes() throws Exception {
        int kbps = 4; // so little that a pause of this machine does not let everything through
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket node = new DatagramSocket(0, loopback);
                DatagramSocket client = new DatagramSocket(0, loopback);
                LossyRelay relay = new LossyRelay(List.of((InetSocketAddress) node.getLocalSocketAddress()),
                        new LossyRelay.Impairment(LossyRelay.Direction.DOWN, 0, 0), 7)) {
            long start = System.nanoTime(); // the relay may take what comes for as old as its last turn
            assertEquals(PACKETS, exchange(relay, client, front(relay), node).size());

            relay.carry(LossyRelay.Direction.DOWN, kbps);
            List<Integer> arrived = exchange(relay, node, lastSource, client);
            long bits = (System.nanoTime() - start) * kbps / 1_000_000;

            assertTrue(arrived.size() * PACKET_BYTES * 8 <= bits, () -> arrived + " in the time of " + bits + " bits");
            assertTrue(arrived.size() * PACKET_BYTES * 8 >= LossyRelay.QUEUE.toMillis() * kbps, arrived::toString);
            assertEquals(PACKETS - arrived.size(), relay.lost(SSRC));
            assertTrue(relay.lost(SSRC) > 0);
        }
    }

    private static InetSocketAddress front(LossyRelay relay) {
        String[] address = relay.addresses().values().iterator().next().split(":");
        return new InetSocketAddress(address[0], Integer.parseInt(address[1]));
    }

    private InetSocketAddress lastSource;

    /** Sends numbered RTP packets as channel data, one after the other, and returns the numbers of those that came once no other can. */
    private List<Integer> exchange(LossyRelay relay, DatagramSocket from, InetSocketAddress to, DatagramSocket at)
            throws IOException {
        int lostBefore = relay.lost(SSRC);
        long end = System.nanoTime() + LIMIT.toNanos();
        at.setSoTimeout(50);
        for (int i = 0; i < PACKETS; i++) {
            byte[] packet = ByteBuffer.allocate(PACKET_BYTES).putInt(0x4000_000C).putInt(0x8060_0000 | i).putInt(0)
                    .putInt((int) SSRC).array();
            from.send(new DatagramPacket(packet, packet.length, to));
        }
        List<Integer> arrived = new ArrayList<>();
        DatagramPacket in = new DatagramPacket(new byte[64], 64);
        while (arrived.size() + relay.lost(SSRC) - lostBefore < PACKETS) {
            try {
                at.receive(in);
                lastSource = (InetSocketAddress) in.getSocketAddress();
                arrived.add(ByteBuffer.wrap(in.getData()).getInt(4) & 0xFFFF);
            } catch (SocketTimeoutException e) {
                assertTrue(System.nanoTime() - end < 0, () -> "neither here nor lost: others than " + arrived);
            }
        }
        return arrived;
    }
}
