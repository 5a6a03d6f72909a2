package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntBinaryOperator;
import java.util.function.Predicate;
import starling.core.media.Codec;
import starling.core.relay.RelayKeys;
import starling.core.relay.RelaySender;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.RelayPeerStats;
import starling.media.engine.RelaySettings;
import starling.media.engine.session.DtlsPool;

/** Nodes whose relay ports are joined by a network in memory that may lose, keep and repeat datagrams; virtual time. */
final class SimulatedRelayNetwork implements AutoCloseable {
    private static final int PORT = 49_010;

    private final Map<InetSocketAddress, SimulatedPort> ports = new HashMap<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private Predicate<byte[]> loss = datagram -> false;
    private List<byte[]> recorded;
    /** Of the nodes that are added from now on. */
    String region = "";
    private final Map<InetSocketAddress, Integer> keys = new HashMap<>();
    private IntBinaryOperator delay = (from, to) -> 0;
    /** By the millisecond of their arrival. */
    private final Map<Long, List<Runnable>> delayed = new HashMap<>();
    private long nowMillis;

    /** A new node; the others do not know it before {@link #introduce}. */
    SimulatedNode node(int nodeKey, boolean onItsOwn) throws IOException {
        return node(nodeKey, onItsOwn, true);
    }

    SimulatedNode node(int nodeKey, boolean onItsOwn, boolean encrypted) throws IOException {
        return node(nodeKey, onItsOwn, encrypted, SimulatedNode.idlePool());
    }

    SimulatedNode node(int nodeKey, boolean onItsOwn, boolean encrypted, DtlsPool dtlsPool) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName("127.0.0." + (10 + nodes.size())),
                PORT);
        SimulatedPort port = new SimulatedPort(address, (to, datagram) -> carry(nodeKey, to, datagram));
        ports.put(address, port);
        keys.put(address, nodeKey);
        String host = address.getHostString();
        RelaySettings settings = new RelaySettings("node-" + nodeKey + "@" + host, nodeKey, host, PORT, PORT,
                encrypted, region);
        SimulatedNode node = new SimulatedNode(settings, port, onItsOwn, dtlsPool);
        nodes.add(node);
        return node;
    }

    /** Tells every node of all of them. */
    void introduce() {
        List<RelayEndpoint> endpoints = nodes.stream().map(node -> node.relay().endpoint()).toList();
        nodes.forEach(node -> node.relay().peers(endpoints));
        settle();
    }

    /** Until the next call, datagrams for which this says true are lost. */
    void lose(Predicate<byte[]> which) {
        loss = which;
    }

    /** @param millis by the keys of sender and receiver; negative: the datagram is lost */
    void delay(IntBinaryOperator millis) {
        delay = millis;
    }

    /** From now on datagrams are kept and not delivered. */
    List<byte[]> hold() {
        recorded = new ArrayList<>();
        return recorded;
    }

    /** From now on datagrams vanish. */
    void countOnly() {
        ports.values().forEach(SimulatedPort::countOnly);
    }

    void deliver(SimulatedNode to, byte[] datagram) {
        deliver(to.relayLoop().relay().port().local(), datagram);
    }

    private void deliver(InetSocketAddress to, byte[] datagram) {
        ports.get(to).deliver(to, datagram); // nobody asks where it came from
    }

    private void carry(int from, InetSocketAddress to, byte[] datagram) {
        if (recorded != null) {
            recorded.add(datagram);
        } else if (!loss.test(datagram) && ports.containsKey(to)) {
            int millis = delay.applyAsInt(from, keys.get(to));
            if (millis == 0) {
                deliver(to, datagram);
            } else if (millis > 0) {
                delayed.computeIfAbsent(nowMillis + millis, at -> new ArrayList<>()).add(() -> deliver(to, datagram));
            }
        }
    }

    /** What protects datagrams from the first loop of the one to that of the other, numbered after all that were sent. */
    static RelaySender forger(SimulatedNode from, SimulatedNode to) {
        RelayEndpoint sender = from.relay().endpoint();
        return new RelaySender(RelayKeys.derive(to.relay().secret(), sender.nodeKey(), sender.life(), 0, 0), true,
                sender.nodeKey(), 0, Long.MAX_VALUE / 2);
    }

    /** What a node has exchanged with the one of that key. */
    static RelayPeerStats traffic(SimulatedNode node, int peerKey) {
        node.relayLoop().relay().publish();
        return node.relay().stats().stream().filter(peer -> peer.nodeName().startsWith("node-" + peerKey + "@"))
                .findFirst().orElseThrow();
    }

    /** Packets of one sender, one each 5 ms; video begins a key frame with each hundredth. */
    void send(SimulatedClient sender, Codec codec, int from, int to) {
        for (int sequence = from; sequence < to; sequence++) {
            sender.sendMedia(Tracks.packet(codec, sequence, sequence % 100 == 0, Tracks.SSRC, 600));
            run(5);
        }
    }

    void run(int millis) {
        for (int i = 0; i < millis; i++) {
            List<Runnable> arrivals = delayed.remove(++nowMillis);
            if (arrivals != null) {
                arrivals.forEach(Runnable::run);
            }
            nodes.forEach(node -> node.run(1));
            settle();
        }
    }

    /** Until every datagram has arrived, and what it caused. */
    void settle() {
        do {
            nodes.forEach(SimulatedNode::turn);
        } while (nodes.stream()
                .anyMatch(node -> !node.frozen && !ports.get(node.relayLoop().relay().port().local()).isEmpty()));
        assertTrue(ports.values().stream().noneMatch(SimulatedPort::holdsBack),
                "a loop would sleep before it has sent everything");
    }

    @Override
    public void close() throws IOException {
        for (SimulatedNode node : nodes) {
            node.close();
        }
    }
}
