package starling.core.settings;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The HTTP proxy for webhooks, JWKS downloads and uploads.
 *
 * @param address unresolved
 */
@NullMarked
public record ProxySettings(InetSocketAddress address, Optional<Credentials> credentials,
        List<ProxyBypass> exceptions) {
    public record Credentials(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    /** A container name such as {@code shop_backend} is always direct, because the node has to resolve it itself. */
    public boolean appliesTo(URI url) {
        return url.getHost() != null && exceptions.stream().noneMatch(exception -> exception.matches(url));
    }
}
