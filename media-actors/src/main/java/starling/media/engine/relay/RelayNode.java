package starling.media.engine.relay;

import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import starling.core.id.ConnectionId;
import starling.core.relay.RelayKeys;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.RelayPeerStats;
import starling.media.engine.RelaySettings;

/**
 * What the loops of a node have in common for the exchange with other nodes: this process's identity, and which loop fetches what.
 * Thread safe once all loops were added.
 */
public final class RelayNode {
    private final RelaySettings settings;
    private final long life;
    private final long startNanos;
    private final byte[] secret = new byte[RelayKeys.SECRET_SIZE];
    private final List<RelayPeers> loops = new ArrayList<>();
    private final NodeMessages messages;
    private final Whereabouts whereabouts;

    /**
     * @param startNanos monotonic clock, not after any loop's first reading
     * @param maxWaitingBytes what clients have said and other nodes have not taken yet
     */
    public RelayNode(RelaySettings settings, SecureRandom random, long startNanos, long maxWaitingBytes) {
        this.settings = settings;
        this.whereabouts = new Whereabouts(settings.nodeKey());
        this.life = random.nextLong();
        this.startNanos = startNanos;
        this.messages = new NodeMessages(settings, life, maxWaitingBytes);
        random.nextBytes(secret);
    }

    /** Before any loop runs: the next one with a relay port. */
    void add(RelayPeers loop) {
        loops.add(loop);
    }

    public RelaySettings settings() {
        return settings;
    }

    long life() {
        return life;
    }

    long startNanos() {
        return startNanos;
    }

    public byte[] secret() {
        return secret;
    }

    /** What clients say to those of other nodes. */
    public NodeMessages messages() {
        return messages;
    }

    public Whereabouts whereabouts() {
        return whereabouts;
    }

    int nodeOf(ConnectionId connection) {
        return whereabouts.nodeOf(connection);
    }

    /** Whether the connection has begun on this node. */
    public boolean isOrigin(ConnectionId connection) {
        return connection.nodeKey() == settings.nodeKey();
    }

    /** Whether the connection lives on another node. */
    public boolean isRemote(ConnectionId connection) {
        return nodeOf(connection) != settings.nodeKey();
    }

    /** Number of the loop that fetches the tracks of a connection of another node, for all loops of this one. */
    public int homeOf(ConnectionId connection) {
        return connection.spread(loops.size());
    }

    /** Number of the loop that exchanges messages with the node of that key. */
    int messageLoop(int nodeKey) {
        return messageLoop(nodeKey, loops.size());
    }

    /** The same on a node with so many loops: both sides must find the same pair. */
    static int messageLoop(int nodeKey, int loops) {
        return nodeKey % loops;
    }

    public RelayEndpoint endpoint() {
        InetAddress address = loops.get(0).local().getAddress();
        return new RelayEndpoint(settings.nodeName(), settings.nodeKey(), life, address,
                loops.stream().map(loop -> loop.local().getPort()).toList(),
                Base64.getEncoder().encodeToString(secret), settings.region());
    }

    /** Any thread: from now on these are the other nodes; false if a loop could not be told. */
    public boolean peers(Collection<RelayEndpoint> endpoints) {
        List<RelayEndpoint> others = endpoints.stream().filter(peer -> peer.nodeKey() != settings.nodeKey()).toList();
        boolean told = true;
        for (RelayPeers loop : loops) {
            told &= loop.offer(others);
        }
        return told;
    }

    /** Any thread: by the names of the nodes. */
    public List<RelayPeerStats> stats() {
        Map<String, RelayPeerStats> sums = new TreeMap<>();
        for (RelayPeers loop : loops) {
            for (RelayTraffic traffic : loop.traffic()) {
                RelayPeerStats stats = traffic.published();
                sums.merge(stats.nodeName(), stats, RelayPeerStats::plus);
            }
        }
        return List.copyOf(sums.values());
    }
}
