package starling.core.settings;

import java.util.List;
import java.util.Optional;

/**
 * The TURN server for clients whose network lets no UDP through.
 *
 * @param offered whether clients get its URL
 * @param listenPort where it listens
 * @param required whether the node does not start without that port
 * @param port in the URL: another one where something stands before the node
 * @param tls whether clients get an URL with TLS
 * @param tlsFqdn the host in that URL; it must be the certificate's
 * @param tlsPort in that URL; 0: {@code tlsListenPort}
 * @param tlsListenPort where the node ends TLS itself; empty: it ends in front of the node
 * @param proxies connections from there begin with a header that names the client (PROXY protocol)
 * @param sharesTlsPort whether {@code tlsListenPort} is the TLS port of signaling, which then accepts the TURN clients
 */
public record TurnTcpSettings(boolean offered, int listenPort, boolean required, int port, boolean tls,
        Optional<String> tlsFqdn, int tlsPort, Optional<Integer> tlsListenPort, List<AddressRange> proxies,
        boolean sharesTlsPort) {
    /** With TLS, if any, that ends in front of the node. */
    public TurnTcpSettings(boolean offered, int listenPort, boolean required, int port, boolean tls,
            Optional<String> tlsFqdn, int tlsPort) {
        this(offered, listenPort, required, port, tls, tlsFqdn, tlsPort, Optional.empty(), List.of(), false);
    }

    public TurnTcpSettings {
        proxies = List.copyOf(proxies);
    }

    /** Whether anybody may come. */
    public boolean listens() {
        return offered || tls;
    }

    /** Whether anybody may come without TLS, be it a proxy that has ended it. */
    public boolean listensPlainly() {
        return offered || tls && tlsListenPort.isEmpty();
    }
}
