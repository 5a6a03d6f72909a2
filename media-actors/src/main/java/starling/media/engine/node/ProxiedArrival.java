package starling.media.engine.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;
import starling.media.tls.InvalidProxyHeaderException;
import starling.media.tls.ProxyHeader;

/** A connection by a proxy that says first who its client is. */
final class ProxiedArrival implements TcpArrival {
    private final SocketChannel socket;
    private final long deadlineNanos;
    private final ProxyHeader header;
    private boolean invalid;

    ProxiedArrival(SocketChannel socket, InetSocketAddress proxy, long deadlineNanos) {
        this.socket = socket;
        this.deadlineNanos = deadlineNanos;
        this.header = new ProxyHeader(proxy);
    }

    /**
     * Reads the header and nothing behind it, which may be TLS.
     *
     * @return the client; null: not all has come
     * @throws IOException if the proxy has gone, or says something else
     */
    @Nullable
    InetSocketAddress client() throws IOException {
        try {
            return header.read(socket);
        } catch (InvalidProxyHeaderException e) {
            invalid = true;
            throw e;
        }
    }

    @Override
    public SocketChannel socket() {
        return socket;
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public boolean isInvalid() {
        return invalid;
    }
}
