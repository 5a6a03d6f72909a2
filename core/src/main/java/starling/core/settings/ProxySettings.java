package starling.core.settings;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The HTTP proxy for webhooks, JWKS downloads and uploads.
 *
 * @param address unresolved
 * @param directDomains in lower case; each also covers its subdomains
 * @param directNetworks apply only to URLs with an IP address, because a node behind a proxy may have no name server
 */
@NullMarked
public record ProxySettings(InetSocketAddress address, Optional<Credentials> credentials, List<String> directDomains,
        List<AddressRange> directNetworks) {
    public record Credentials(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    /** A container name such as {@code shop_backend} is always direct, because the node has to resolve it itself. */
    public boolean appliesTo(URI url) {
        if (url.getHost() == null) {
            return false;
        }
        String name = "." + url.getHost().toLowerCase(Locale.ROOT) + (url.getHost().endsWith(".") ? "" : ".");
        return IpLiteral.parseHost(url.getHost())
                .map(ip -> directNetworks.stream().noneMatch(network -> network.contains(ip)))
                .orElseGet(() -> directDomains.stream().noneMatch(domain -> name.endsWith("." + domain + ".")));
    }
}
