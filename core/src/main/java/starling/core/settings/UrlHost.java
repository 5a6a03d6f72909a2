package starling.core.settings;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port of a URL. {@link URI#getHost} follows RFC 2396 and is null for names that resolvers accept, such as Docker Compose's
 * {@code shop_backend} or Swarm's {@code web.1}.
 *
 * @param name an IPv6 address keeps its brackets
 * @param port -1 if the URL has none
 */
public record UrlHost(String name, int port) {
    private static final int MAX_PORT = 65_535;
    /** Digits and dots alone are a mistyped address, not a name. */
    private static final Pattern AUTHORITY = Pattern
            .compile("(?=[0-9.]*[A-Za-z_-])((?:[\\w-]{1,63}\\.){0,126}[\\w-]{1,63}\\.?)(?::([0-9]{1,5}))?");

    /** Empty if the URL has no host, or a port above 65535. */
    public static Optional<UrlHost> of(URI url) {
        Matcher parts = AUTHORITY.matcher(url.getRawAuthority() == null ? "" : url.getRawAuthority());
        Optional<UrlHost> host = Optional.empty();
        if (url.getHost() != null) {
            host = Optional.of(new UrlHost(url.getHost(), url.getPort()));
        } else if (parts.matches()) {
            host = Optional
                    .of(new UrlHost(parts.group(1), parts.group(2) == null ? -1 : Integer.parseInt(parts.group(2))));
        }
        return host.filter(found -> found.port <= MAX_PORT);
    }

    /** The URL of this host with another name or address in its place. */
    public URI replaceIn(URI url, String replacement) {
        return URI.create(url.getScheme() + "://" + replacement + (port < 0 ? "" : ":" + port) + url.getRawPath()
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
    }

    /** Whether a Java client can connect to the URL: its TLS verifies no certificate against a name that {@link URI} rejects. */
    public static boolean isCallable(URI url) {
        return of(url).isPresent()
                && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()) && url.getHost() != null);
    }
}
