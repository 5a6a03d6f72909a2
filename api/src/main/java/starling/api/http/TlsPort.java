package starling.api.http;

import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.media.tls.TlsBytes;

/**
 * How a port terminates TLS.
 *
 * @param certificates supplies the current certificate for each handshake
 * @param proxyProtocol whether trusted proxies begin each connection with a PROXY protocol header
 * @param turn null if the port serves only HTTP
 */
@NullMarked
record TlsPort(Supplier<SSLContext> certificates, boolean proxyProtocol, @Nullable Turn turn) {
    /** Takes over a TURN client after its handshake. */
    interface Turn {
        void accept(SocketChannel socket, TlsBytes bytes, InetSocketAddress client);
    }
}
