package starling.media.engine.relay;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import starling.core.buffer.PacketBuffer;
import starling.core.id.ConnectionId;
import starling.core.relay.RelayKeys;
import starling.core.relay.RelayReceiver;
import starling.core.relay.RelaySender;
import starling.media.engine.LoopCounter;
import starling.media.engine.RelayEndpoint;
import starling.media.engine.RelayPeerStats.Reach;
import starling.media.engine.wire.Target;

/** Another node in one of its lives, as one loop of this node sees it. Used by the loop's thread alone. */
final class RelayPeer {
    private final RelayNode node;
    private final RelayHost host;
    private final RelayPeers peers;
    private final RelayEndpoint endpoint;
    private final byte[] secret;
    /** By the peer's loops; null where nothing has come or gone yet. */
    private final RelayLink[] links;
    private final RelayPath[] paths;
    /** What these fetch from this one; null: nothing so far. */
    private final RelaySinks[] sinks;
    final RelayTraffic traffic;
    /** Null: another loop has them, or the peer is gone. */
    private MessageLink messages;

    /** @throws IllegalArgumentException if nothing can be sent there */
    RelayPeer(RelayNode node, RelayHost host, RelayPeers peers, RelayEndpoint endpoint, RelayTraffic traffic) {
        this.node = node;
        this.host = host;
        this.peers = peers;
        this.endpoint = endpoint;
        this.traffic = traffic;
        this.secret = Base64.getDecoder().decode(endpoint.secret());
        if (secret.length != RelayKeys.SECRET_SIZE) {
            throw new IllegalArgumentException(
                    "secret: " + secret.length + " bytes (expected: " + RelayKeys.SECRET_SIZE + ")");
        }
        InetAddress own = host.port().local().getAddress();
        if (endpoint.address().getClass() != own.getClass()) {
            throw new IllegalArgumentException("address: " + endpoint.address().getHostAddress()
                    + " (expected: of the family of " + own.getHostAddress() + ")");
        }
        this.links = new RelayLink[endpoint.ports().size()];
        this.paths = new RelayPath[links.length];
        this.sinks = new RelaySinks[links.length];
    }

    RelayEndpoint endpoint() {
        return endpoint;
    }

    int key() {
        return endpoint.nodeKey();
    }

    /** Whether streams and messages between the two nodes may pass through others: both have a region. */
    boolean usesTree() {
        return !endpoint.region().isEmpty() && !node.settings().region().isEmpty();
    }

    /** The link with that loop of the peer; null if it has no such loop. */
    RelayLink link(int loop) {
        if (loop >= links.length) {
            return null;
        }
        if (links[loop] == null) {
            links[loop] = open(loop);
            paths[loop] = new RelayPath(host, peers, links[loop], key(), loop);
        }
        return links[loop];
    }

    /** The one along which a connection's media comes. */
    RelayLink link(ConnectionId connection) {
        return link(connection.spread(links.length));
    }

    /** Of a loop that has a link. */
    RelayPath path(int loop) {
        return paths[loop];
    }

    RelayPath path(ConnectionId connection) {
        return path(connection.spread(links.length));
    }

    /** The worst of all its links. */
    Reach reach() {
        Reach worst = Reach.DIRECT;
        for (RelayPath path : paths) {
            worst = path == null ? worst : worst.worse(path.reach());
        }
        return worst;
    }

    /**
     * The sender's counter begins with the nanoseconds since the start of the process: nobody sends so fast that a link of the same name
     * made later repeats one.
     */
    private RelayLink open(int loop) {
        int ownKey = node.settings().nodeKey();
        int index = host.index();
        return new RelayLink(host, Target.of(new InetSocketAddress(endpoint.address(), endpoint.ports().get(loop))),
                new RelaySender(RelayKeys.derive(secret, ownKey, node.life(), index, loop),
                        node.settings().encrypted(), ownKey, index, host.tools().nowNanos() - node.startNanos()),
                new RelayReceiver(RelayKeys.derive(node.secret(), key(), endpoint.life(), loop, index)), traffic);
    }

    /** What that loop of the peer, which has a link, fetches from this one. */
    RelaySinks sinks(int loop) {
        if (sinks[loop] == null) {
            sinks[loop] = new RelaySinks(host, links[loop]);
        }
        return sinks[loop];
    }

    /** It is there, for the first time or again. */
    void open() {
        if (node.messageLoop(key()) == host.index()) {
            messages = new MessageLink(host.tools(), host.messages(), node.messages(), endpoint, usesTree(),
                    link(RelayNode.messageLoop(node.settings().nodeKey(), links.length)));
        }
    }

    /** Part of what clients say to each other; true if the buffer is kept. */
    boolean onMessages(PacketBuffer packet, int body, int length) {
        if (messages == null) {
            host.tools().counters().increment(LoopCounter.RELAY_UNKNOWN_STREAM);
            return false;
        }
        packet.offset = body;
        packet.length = length;
        messages.onPacket(packet);
        return true;
    }

    /** Ends what is not wanted any more. */
    void expire() {
        for (RelaySinks fetched : sinks) {
            if (fetched != null) {
                fetched.expire();
            }
        }
    }

    /** The peer is gone. */
    void close() {
        for (RelayPath path : paths) {
            if (path != null) {
                path.reset();
            }
        }
        for (RelaySinks fetched : sinks) {
            if (fetched != null) {
                fetched.closeAll();
            }
        }
        if (messages != null) {
            messages.close();
            messages = null;
        }
    }
}
