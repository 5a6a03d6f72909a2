package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import starling.core.ice.IceTimers;
import starling.core.id.ChannelId;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.media.NegotiatedMedia;
import starling.core.media.SourceKey;
import starling.core.media.TrackKey;
import starling.media.engine.EngineSettings;
import starling.media.engine.RelayPeerStats;
import starling.media.engine.RelaySettings;

/**
 * One sender whose node sends to 99 others, over the machine's own network: {@code -Drelay.seconds=10}. Prints the cost of the
 * loop that does it.
 */
@Tag("slow")
@EnabledIfSystemProperty(named = "relay.seconds", matches = "\\d+")
class RelayToManyTest {
    private static final int NODES = 99;
    private static final int SECONDS = Integer.getInteger("relay.seconds", 10);

    private final List<RelaySocket> others = new ArrayList<>();
    private EventLoopMediaNode node;
    private SocketClient sender;
    private int sequence;

    @BeforeEach
    void start() throws IOException {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        node = EventLoopMediaNode.start(
                new EngineSettings(loopback, loopback, 1, 0, true, "starling", IceTimers.DEFAULT,
                        TimeUnit.SECONDS.toNanos(30),
                        Optional.of(new RelaySettings("node-1", 1, "127.0.0.1", 0, 0, true))),
                InstantSource.system());
        for (int key = 2; key < 2 + NODES; key++) {
            others.add(new RelaySocket(key, node.relayEndpoint().orElseThrow()));
        }
        assertTrue(node.relayPeers(others.stream().map(RelaySocket::endpoint).toList()));
        sender = new SocketClient(node, 1, new ChannelId("room"));
        while (!sender.isSecured()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        node.negotiate(sender.id, new NegotiatedMedia(List.of(Tracks.sent(Codec.VP8)), List.of()));
    }

    @AfterEach
    void stop() {
        sender.close();
        node.close();
        others.forEach(RelaySocket::close);
    }

    @Test
    void shouldCarryASenderToNinetyNineNodes() throws IOException {
        send(170, 2 * SECONDS); // until its code is compiled
        for (int packetsPerSecond : new int[]{50, 170, 400}) {
            long cpu = loopNanos();
            long began = System.nanoTime();
            long before = sent();
            send(packetsPerSecond, SECONDS);
            double seconds = (System.nanoTime() - began) / 1e9;
            long sent = sent() - before;
            System.out.printf(
                    "RELAY %d packets a second to %d nodes: %.1f %% of a core, %.1f µs for each packet sent%n",
                    Math.round(sent / seconds / NODES), NODES, (loopNanos() - cpu) / seconds / 1e7,
                    (loopNanos() - cpu) / 1e3 / sent);
        }
        for (RelaySocket other : others) {
            assertEquals(others.get(0).received(), other.received(), sequence / 100.0);
        }
    }

    private void send(int packetsPerSecond, int seconds) throws IOException {
        long began = System.nanoTime();
        for (int i = 0; i < packetsPerSecond * seconds; i++) {
            if (i % Math.max(1, packetsPerSecond / 2) == 0) {
                for (RelaySocket other : others) {
                    other.subscribe(SourceKey.of(new TrackKey(sender.id, MediaKind.VIDEO)));
                }
            }
            byte[] packet = Tracks.vp8(sequence, sequence % 1000 == 0);
            sender.enqueue(Arrays.copyOf(packet, 1_000));
            sequence = sequence + 1 & 0xFFFF;
            others.get(i % NODES).drain();
            LockSupport.parkNanos(began + (i + 1) * TimeUnit.SECONDS.toNanos(1) / packetsPerSecond - System.nanoTime());
        }
        for (RelaySocket other : others) {
            other.drain();
        }
    }

    private long sent() {
        return node.totals().relay().stream().mapToLong((RelayPeerStats peer) -> peer.sent().packets()).sum();
    }

    private static long loopNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(thread -> thread != null && thread.getThreadName().startsWith("media-loop"))
                .mapToLong(ThreadInfo::getThreadId).map(threads::getThreadCpuTime).sum();
    }
}
