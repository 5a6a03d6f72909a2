package starling.core.signaling;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import starling.core.media.LocalTransport;
import starling.core.terms.ReachOverrides;

/** The node's transport as one client reaches it (items of the auth webhook's answer). */
final class ReachedTransport {
    /** RFC 7065. */
    private static final Pattern URL = Pattern.compile("(turns?:)(\\[[^]]*]|[^:?]*)(.*)");

    private final LocalTransport node;
    private final ReachOverrides reached;

    private ReachedTransport(LocalTransport node, ReachOverrides reached) {
        this.node = node;
        this.reached = reached;
    }

    static LocalTransport of(LocalTransport transport, ReachOverrides reached) {
        if (reached.equals(ReachOverrides.NONE)) {
            return transport;
        }
        ReachedTransport client = new ReachedTransport(transport, reached);
        return new LocalTransport(transport.iceUfrag(), transport.icePassword(), transport.fingerprint(),
                client.candidates(transport.candidates()), client.candidates(transport.tcpCandidates()), client.urls(),
                transport.turnUsername(), transport.turnPassword());
    }

    /** The other addresses stand beside the node's own: a client that comes through TURN still needs that one. */
    private List<InetSocketAddress> candidates(List<InetSocketAddress> ofNode) {
        List<InetSocketAddress> candidates = new ArrayList<>();
        Stream.of(reached.ipv4Address(), reached.ipv6Address())
                .flatMap(address -> address.flatMap(ReachOverrides::address).stream())
                .forEach(other -> ofNode
                        .forEach(own -> candidates.add(new InetSocketAddress(other, own.getPort()))));
        candidates.addAll(ofNode);
        return candidates.stream().distinct().toList();
    }

    /** Those of the wanted kind; all of them if the node has none. */
    private List<String> urls() {
        List<String> all = node.turnUrls().stream().flatMap(this::urls).distinct().toList();
        List<String> wanted = all.stream().filter(this::isWanted).toList();
        return wanted.isEmpty() ? all : wanted;
    }

    private boolean isWanted(String url) {
        boolean tls = url.startsWith("turns:");
        boolean tcp = !tls && url.endsWith("transport=tcp");
        boolean tcpOnly = reached.turnTcpOnly().orElse(false);
        boolean tlsOnly = reached.turnTlsOnly().orElse(false);
        return !tcpOnly && !tlsOnly || tcpOnly && tcp || tlsOnly && tls;
    }

    /** What becomes of one. */
    private Stream<String> urls(String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            return Stream.of(url);
        }
        return hosts(parts.group(1).equals("turns:"), parts.group(2))
                .map(host -> parts.group(1) + host + parts.group(3));
    }

    private Stream<String> hosts(boolean tls, String own) {
        if (tls) {
            // The one in a certificate, which neither an address nor another name is.
            return Stream.of(reached.turnTlsFqdn().orElse(own));
        }
        if (reached.turnFqdn().isPresent()) {
            return reached.turnFqdn().stream();
        }
        Optional<String> ipv6 = reached.ipv6Address().map(address -> "[" + address + "]");
        return own.startsWith("[")
                ? Stream.of(ipv6.orElse(own))
                : Stream.concat(Stream.of(reached.ipv4Address().orElse(own)), ipv6.stream());
    }
}
