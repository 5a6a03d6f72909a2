package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.ice.IceTimers;
import starling.core.id.ChannelId;
import starling.core.media.Codec;
import starling.core.media.NegotiatedMedia;
import starling.media.engine.EngineSettings;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.RelayPeerStats;
import starling.media.engine.RelaySettings;

/** Three running nodes of two loops each, in one JVM, over the machine's own network. */
@Tag("slow")
class RelayOverSocketsTest {
    private static final int[] KEYS = {1, 2, 3};
    private static final int PACKETS = 300;
    private static final ChannelId CHANNEL = new ChannelId("room");

    private final List<EventLoopMediaNode> nodes = new ArrayList<>();
    private final List<SocketClient> clients = new ArrayList<>();

    private void start(String host) throws IOException {
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        for (int key : KEYS) {
            nodes.add(EventLoopMediaNode.start(
                    new EngineSettings(loopback, loopback, 2, 0, true, "starling", IceTimers.DEFAULT,
                            TimeUnit.SECONDS.toNanos(30),
                            Optional.of(new RelaySettings("node-" + key, key, host, 0, 0, true))),
                    InstantSource.system()));
        }
        List<RelayEndpoint> endpoints = nodes.stream().map(node -> node.relayEndpoint().orElseThrow()).toList();
        nodes.forEach(node -> assertTrue(node.relayPeers(endpoints)));
    }

    @AfterEach
    void stop() {
        clients.forEach(SocketClient::close);
        nodes.forEach(EventLoopMediaNode::close);
    }

    private void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, () -> "not within a minute: " + what + "; received "
                    + clients.stream().map(client -> client.received.size()).toList());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private SocketClient join(int node) throws IOException {
        SocketClient client = new SocketClient(nodes.get(node), KEYS[node], CHANNEL);
        clients.add(client);
        await("transport", client::isSecured);
        return client;
    }

    private long relayed(int from, int to, java.util.function.ToLongFunction<RelayPeerStats> figure) {
        return nodes.get(from).totals().relay().stream().filter(peer -> peer.nodeName().equals("node-" + KEYS[to]))
                .mapToLong(figure).sum();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "[::1]"})
    void shouldCarryASourceToThreeNodes(String host) throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null, "no such address here");
        start(host);
        SocketClient sender = join(0);
        nodes.get(0).negotiate(sender.id, new NegotiatedMedia(List.of(Tracks.sent(Codec.VP8)), List.of()));
        List<SocketClient> receivers = new ArrayList<>();
        for (int node : new int[]{0, 1, 1, 1, 2, 2}) {
            SocketClient receiver = join(node);
            receivers.add(receiver);
            nodes.get(node).negotiate(receiver.id, new NegotiatedMedia(List.of(),
                    List.of(Tracks.received(sender.id, Codec.VP8, 1_000))));
        }
        await("fetched by B", () -> relayed(0, 1, stats -> stats.sent().streams()) == 1);
        await("fetched by C", () -> relayed(0, 2, stats -> stats.sent().streams()) == 1);

        for (int i = 0; i < PACKETS; i++) {
            sender.enqueue(Tracks.vp8(i, i % 100 == 0));
        }

        // A client's socket drops packets when a busy machine lets it wait; between the nodes none may be missing.
        for (SocketClient receiver : receivers) {
            await("media", () -> receiver.received.size() > PACKETS / 2);
        }
        for (int peer : new int[]{1, 2}) {
            await("counters", () -> relayed(peer, 0, stats -> stats.received().packets()) >= PACKETS
                    && relayed(0, peer, stats -> stats.sent().packets()) >= PACKETS);
        }
        for (int peer : new int[]{1, 2}) {
            assertEquals(PACKETS, relayed(0, peer, stats -> stats.sent().packets())
                    - relayed(0, peer, stats -> stats.sent().retransmitted()));
            assertEquals(0, relayed(peer, 0, stats -> stats.received().lost()));
            assertEquals(0, relayed(peer, 0, stats -> stats.received().rejected()));
            assertEquals(0, relayed(peer, 3 - peer, stats -> stats.received().packets()));
        }
    }
}
