package starling.media.engine.node;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import starling.core.settings.IpLiteral;
import starling.core.settings.MediaIpv6;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.MachineAddresses;

/** Where clients are told that this node is: its candidates, and the URLs of its TURN server (RFC 7065). */
final class OfferedAddresses {
    private final EngineSettings settings;
    private final InetAddress ipv4;
    private final Optional<InetAddress> ipv6;
    private final List<String> turnHosts;
    private final Optional<TurnTcpSettings> turnTcp;
    private final int tcpPort;
    private final int tlsPort;
    /** By the loop's port: every client holds them for as long as it stays. */
    private final Map<Integer, List<String>> turnUrls = new ConcurrentHashMap<>();

    /**
     * @param tcpPort where the TURN server listens over TCP; 0: nowhere
     * @param tlsPort where it listens for those whose TLS ends here; 0: nowhere
     */
    OfferedAddresses(EngineSettings settings, int tcpPort, int tlsPort) {
        this.settings = settings;
        this.ipv4 = settings.advertisedAddress();
        this.ipv6 = settings.ipv6().map(MediaIpv6::advertised);
        this.turnHosts = settings.turnFqdn().map(List::of).orElseGet(this::literals);
        this.turnTcp = settings.turnTcp().filter(wanted -> tcpPort + tlsPort > 0);
        this.tcpPort = tcpPort;
        this.tlsPort = tlsPort;
    }

    /** The same after the machine has got other addresses; without any, clients are told the last one. */
    OfferedAddresses at(MachineAddresses now) {
        return new OfferedAddresses(settings.at(now.ipv4().orElse(ipv4), now.ipv6()), tcpPort, tlsPort);
    }

    /** Without the IPv4 address of a node that has none but loopback: clients elsewhere would look for it at home. */
    private List<String> literals() {
        List<String> hosts = new ArrayList<>();
        if (!ipv4.isLoopbackAddress() || ipv6.filter(address -> !address.isLoopbackAddress()).isEmpty()) {
            hosts.add(IpLiteral.host(ipv4));
        }
        ipv6.map(IpLiteral::host).ifPresent(hosts::add);
        return hosts;
    }

    /**
     * IPv4 in any case: relayed addresses are of that family, whichever the client came by, and ICE pairs them with their like.
     *
     * @param port UDP, of the client's loop
     */
    List<InetSocketAddress> candidates(int port) {
        List<InetSocketAddress> candidates = new ArrayList<>();
        candidates.add(new InetSocketAddress(ipv4, port));
        ipv6.ifPresent(address -> candidates.add(new InetSocketAddress(address, port)));
        return candidates;
    }

    /** For a client whose TURN server is another node: ICE over TCP, where TURN over TCP is offered. The same for all loops. */
    List<InetSocketAddress> tcpCandidates() {
        int port = toldTcpPort();
        return port == 0 || !settings.hostCandidate() ? List.of() : candidates(port);
    }

    /** 0: clients are told of none. */
    private int toldTcpPort() {
        return turnTcp.filter(tcp -> tcp.offered() && tcpPort > 0).map(tcp -> tcp.port() == 0 ? tcpPort : tcp.port())
                .orElse(0);
    }

    /** Clients try all at once and take the first that works. No more than five, or browsers complain. */
    List<String> turnUrls(int port) {
        return turnUrls.computeIfAbsent(port, loop -> List.copyOf(makeTurnUrls(loop)));
    }

    private List<String> makeTurnUrls(int port) {
        List<String> urls = new ArrayList<>();
        turnHosts.forEach(host -> urls.add("turn:" + host + ":" + port + "?transport=udp"));
        if (turnTcp.isEmpty()) {
            return urls;
        }
        TurnTcpSettings tcp = turnTcp.get();
        int plain = toldTcpPort();
        if (plain > 0) {
            turnHosts.forEach(host -> urls.add("turn:" + host + ":" + plain + "?transport=tcp"));
        }
        if (tcp.tls()) {
            int told = tcp.tlsPort() == 0 ? tlsPort : tcp.tlsPort();
            urls.add("turns:" + tcp.tlsFqdn().orElse(turnHosts.get(0)) + ":" + told + "?transport=tcp");
        }
        return urls;
    }
}
