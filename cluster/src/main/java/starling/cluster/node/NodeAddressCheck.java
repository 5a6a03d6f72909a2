package starling.cluster.node;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import starling.core.settings.IpLiteral;

/**
 * Explains to the operator why the address in a node name does not work. A node listens where its name resolves on its own machine, and
 * other nodes connect to where it resolves on theirs. All methods may block on a name server.
 *
 * @param resolver returns the address of a host on this machine; empty if the host is unknown
 */
public record NodeAddressCheck(Function<String, Optional<InetAddress>> resolver) {
    public static final NodeAddressCheck SYSTEM = new NodeAddressCheck(host -> {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    });

    /** A warning if this node's host name resolves to loopback. A literal address and {@code localhost} are taken as intended. */
    public Optional<String> loopbackWarning(NodeName self) {
        return Optional.of(self).filter(NodeAddressCheck::hasMachineName)
                .flatMap(name -> resolver.apply(name.address()))
                .filter(InetAddress::isLoopbackAddress).map(own -> listensOnLoopback(self, own));
    }

    /**
     * The likely cause of a peer's silence, and the remedy.
     *
     * @param own where this node listens; all nodes use the same port
     */
    public String unreachable(NodeName self, InetSocketAddress own, NodeName peer) {
        Optional<InetAddress> resolved = resolver.apply(peer.address());
        if (resolved.isEmpty()) {
            return peer.address() + " does not resolve on " + self
                    + ": add it to DNS or /etc/hosts, or use an IP address in node_name";
        }
        boolean ownLoopback = own.getAddress().isLoopbackAddress();
        boolean peerLoopback = resolved.get().isLoopbackAddress();
        String tried = self + " tried " + IpLiteral.text(new InetSocketAddress(resolved.get(), own.getPort()));
        if (ownLoopback && (!peerLoopback || hasMachineName(self))) {
            return tried + ". " + listensOnLoopback(self, own.getAddress());
        }
        if (peerLoopback && !ownLoopback) {
            return tried
                    + ", a loopback address, which leads to no other machine: correct /etc/hosts here, or node_name there";
        }
        if (hasMachineName(self) || hasMachineName(peer)) {
            return tried + " from " + IpLiteral.host(own.getAddress())
                    + ". A node's host name must resolve to that node's network address on every node, but /etc/hosts often maps"
                    + " a machine's own name to 127.0.1.1: run starling check-config on both nodes, or use IP addresses in node_name";
        }
        return tried + " from " + IpLiteral.host(own.getAddress());
    }

    /** A warning if a peer receives relayed media at another address than its host name has here, as it does behind NAT. */
    public Optional<String> relayWarning(NodeName peer, InetAddress announced) {
        return Optional.of(peer).filter(NodeAddressCheck::hasMachineName)
                .flatMap(name -> resolver.apply(name.address()))
                .filter(here -> !here.equals(announced))
                .map(here -> peer.address() + " is " + IpLiteral.host(here) + " here, but " + IpLiteral.host(announced)
                        + " on its own machine, and relayed media is sent there. If that address cannot be reached from here,"
                        + " put one into its node_name that can, or set cluster_relay = false");
    }

    private static String listensOnLoopback(NodeName self, InetAddress own) {
        String problem = "node_name = " + self + " makes the node listen on the loopback address " + IpLiteral.host(own)
                + ", which other machines cannot reach: use this machine's network address in node_name";
        return hasMachineName(self) ? problem + ", or map " + self.address() + " to it in /etc/hosts" : problem;
    }

    private static boolean hasMachineName(NodeName name) {
        return IpLiteral.parseHost(name.address()).isEmpty()
                && !name.address().toLowerCase(Locale.ROOT).contains("localhost");
    }
}
