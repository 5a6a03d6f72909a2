package starling.core.settings;

import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * One entry of {@code outgoing_proxy_exceptions}, in a form that {@code no_proxy} variables use.
 *
 * @param network matches only URLs with an IP address, because a node behind a proxy may have no name server
 * @param domain in lower case, and empty for a network. It includes its subdomains; {@code *.a} is only those, and {@code *} is all hosts
 * @param port 0 for any
 */
@NullMarked
public record ProxyBypass(Optional<AddressRange> network, String domain, int port) {
    private static final Pattern WITH_PORT = Pattern.compile("([^:]+|\\[.+]):([1-9][0-9]{0,4})");
    /** Digits and dots alone are a mistyped address. */
    private static final Pattern DOMAIN = Pattern
            .compile("(?=.{1,256}$)(?:(\\*\\.)|\\.)?(?![0-9.]+$)([\\w-]{1,63}(?:\\.[\\w-]{1,63})*)\\.?");
    private static final int MAX_PORT = 65_535;

    public static ProxyBypass of(AddressRange network) {
        return new ProxyBypass(Optional.of(network), "", 0);
    }

    /** Never asks a name server. */
    public static Optional<ProxyBypass> parse(String text) {
        Matcher parts = WITH_PORT.matcher(text);
        int port = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
        String host = (port == 0 ? text : parts.group(1)).toLowerCase(Locale.ROOT);
        Optional<AddressRange> network = AddressRange.parse(host.replaceFirst("^\\[(.*:.*)]", "$1"));
        Matcher name = DOMAIN.matcher(host);
        if (port > MAX_PORT || !(network.isPresent() || host.equals("*") || name.matches())) {
            return Optional.empty();
        }
        String domain = name.matches() ? name.replaceFirst("$1$2") : host;
        return Optional.of(new ProxyBypass(network, network.isPresent() ? "" : domain, port));
    }

    /** @param url has a host */
    boolean matches(URI url) {
        int defaultPort = "https".equalsIgnoreCase(url.getScheme()) ? 443 : 80;
        if (port != 0 && port != (url.getPort() < 0 ? defaultPort : url.getPort())) {
            return false;
        }
        if (domain.equals("*")) {
            return true;
        }
        Optional<InetAddress> address = IpLiteral.parseHost(url.getHost());
        if (network.isPresent() || address.isPresent()) {
            return network.isPresent() && address.filter(network.get()::contains).isPresent();
        }
        String name = url.getHost().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        return domain.startsWith("*.") ? name.endsWith(domain.substring(1)) : ("." + name).endsWith("." + domain);
    }
}
