package starling.media.engine.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;
import starling.media.engine.LoopCounter;
import starling.media.tls.TlsBytes;

/** Where TURN clients come in over TCP: one port without TLS, one for those whose TLS ends here. */
final class TurnTcpPorts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TurnTcpPorts.class);

    /** Null: that port is not there. */
    private final @Nullable TurnTcpListener plain;
    private final TurnTcpListener tls;

    private TurnTcpPorts(@Nullable TurnTcpListener plain, TurnTcpListener tls) {
        this.plain = plain;
        this.tls = tls;
    }

    /**
     * Opens those that are wanted.
     *
     * @param certificates shows the node to the next client whose TLS ends here
     * @throws IOException naming the address that could not be bound
     */
    static TurnTcpPorts open(MediaLoop[] loops, EngineSettings settings, byte[] nonceKey,
            Supplier<SSLContext> certificates) throws IOException {
        TurnTcpListener plain = null;
        Optional<TurnTcpSettings> wanted = settings.turnTcp().filter(TurnTcpSettings::listensPlainly);
        if (wanted.isPresent()) {
            plain = listen(wanted.get(), loops, settings, nonceKey);
        }
        Optional<Integer> tlsPort = settings.turnTcp().flatMap(TurnTcpSettings::tlsListenPort);
        if (tlsPort.isEmpty()) {
            return new TurnTcpPorts(plain, null);
        }
        try {
            return new TurnTcpPorts(plain, settings.turnTcp().orElseThrow().sharesTlsPort()
                    ? TurnTcpListener.startShared(tlsPort.get(), loops, settings, nonceKey, certificates)
                    : TurnTcpListener.start(tlsPort.get(), loops, settings, nonceKey, certificates));
        } catch (IOException e) {
            if (plain != null) {
                plain.close();
            }
            throw e;
        }
    }

    private static TurnTcpListener listen(TurnTcpSettings wanted, MediaLoop[] loops, EngineSettings settings,
            byte[] nonceKey) throws IOException {
        try {
            return TurnTcpListener.start(wanted.listenPort(), loops, settings, nonceKey, null);
        } catch (IOException e) {
            if (wanted.required()) {
                throw e;
            }
            LOG.warn(
                    "TURN-TCP-OFF | {}; clients whose network lets no UDP through cannot take part. Free the port, or name"
                            + " another one: turn_tcp_listen_port",
                    e.getMessage());
            return null;
        }
    }

    /** 0: it is not there. */
    int plainPort() {
        return plain == null ? 0 : plain.port();
    }

    /** 0: it is not there. */
    int tlsPort() {
        return tls == null ? 0 : tls.port();
    }

    /** Any thread: clients come there, too, from now on. */
    void listen(InetAddress ipv6) {
        Stream.of(plain, tls).filter(Objects::nonNull).forEach(listener -> listener.listen(ipv6));
    }

    /** Requires a port with TLS. Any thread may call. */
    void adopt(SocketChannel socket, TlsBytes bytes, InetSocketAddress client) {
        tls.adopt(socket, bytes, client);
    }

    /** Those that are there. */
    List<Integer> bound() {
        return Stream.of(plainPort(), tlsPort()).filter(port -> port > 0).toList();
    }

    /** What they add to a counter of the loops. */
    long count(LoopCounter counter) {
        return (plain == null ? 0 : plain.count(counter)) + (tls == null ? 0 : tls.count(counter));
    }

    @Override
    public void close() {
        if (plain != null) {
            plain.close();
        }
        if (tls != null) {
            tls.close();
        }
    }
}
