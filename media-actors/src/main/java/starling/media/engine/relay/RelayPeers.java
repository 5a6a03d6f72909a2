package starling.media.engine.relay;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.loop.TimerWheel;

/** The other nodes that one loop knows. Used by the loop's thread alone, but for what says otherwise. */
final class RelayPeers implements TimerWheel.Expiry {
    private static final Logger LOG = LoggerFactory.getLogger(RelayPeers.class);
    private static final int MAX_FORMER = 1000;
    private static final long SWEEP_NANOS = 1_000_000_000L;

    private final RelayNode node;
    private final RelayHost host;
    private final TimerWheel.Timer sweep = new TimerWheel.Timer(this);
    private final Map<String, RelayTraffic> trafficByName = new HashMap<>();
    /** Peers that were there before: one that comes back in the same life goes on with its counters and replay windows. */
    private final Map<RelayEndpoint, RelayPeer> former = new LinkedHashMap<>();
    private volatile List<RelayTraffic> traffic = List.of();
    private RelayPeer[] peers = {};
    private int[] keys = {};

    RelayPeers(RelayNode node, RelayHost host) {
        this.node = node;
        this.host = host;
    }

    /** Any thread: where they send to. */
    InetSocketAddress local() {
        return host.port().local();
    }

    /** Any thread. */
    List<RelayTraffic> traffic() {
        return traffic;
    }

    /** The array must not be modified. */
    RelayPeer[] all() {
        return peers;
    }

    /** Another node by its key, or null. */
    RelayPeer get(int key) {
        for (int i = 0; i < keys.length; i++) {
            if (keys[i] == key) {
                return peers[i];
            }
        }
        return null;
    }

    /** Any thread: these are the other nodes from now on; false if the loop could not be told. */
    boolean offer(List<RelayEndpoint> endpoints) {
        return host.tools().commands().offer(() -> set(endpoints));
    }

    /** One that is the same as before keeps its state. */
    private void set(List<RelayEndpoint> endpoints) {
        List<RelayPeer> kept = new ArrayList<>();
        for (RelayEndpoint endpoint : endpoints) {
            RelayPeer known = get(endpoint.nodeKey());
            if (known != null && known.endpoint().equals(endpoint)) {
                kept.add(known);
            } else {
                open(endpoint, kept);
            }
        }
        for (RelayPeer peer : peers) {
            if (!kept.contains(peer)) {
                peer.close();
                former.put(peer.endpoint(), peer);
            }
        }
        former.keySet().removeAll(endpoints);
        for (var eldest = former.keySet().iterator(); former.size() > MAX_FORMER;) {
            eldest.next();
            eldest.remove();
        }
        peers = kept.toArray(RelayPeer[]::new);
        keys = kept.stream().mapToInt(RelayPeer::key).toArray();
        traffic = List.copyOf(trafficByName.values());
        host.tools().timers().schedule(sweep, host.tools().nowNanos() + SWEEP_NANOS);
    }

    private void open(RelayEndpoint endpoint, List<RelayPeer> to) {
        RelayPeer back = former.get(endpoint);
        try {
            RelayPeer peer = back == null ? new RelayPeer(node, host, this, endpoint, traffic(endpoint)) : back;
            peer.open();
            to.add(peer);
        } catch (IllegalArgumentException e) {
            LOG.warn("no media can be exchanged with node {}: {}", endpoint.nodeName(), e.getMessage());
        }
    }

    private RelayTraffic traffic(RelayEndpoint endpoint) {
        return trafficByName.computeIfAbsent(endpoint.nodeName(), RelayTraffic::new);
    }

    @Override
    public void onTimer(long nowNanos) {
        for (RelayPeer peer : peers) {
            peer.expire();
        }
        host.tools().timers().schedule(sweep, nowNanos + SWEEP_NANOS);
    }
}
