package starling.media.tls;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.util.OptionalInt;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import tlschannel.NeedsTaskException;
import tlschannel.NeedsWriteException;
import tlschannel.ServerTlsChannel;
import tlschannel.TlsChannel;
import tlschannel.WouldBlockException;

/**
 * What a client says and hears on a connection whose TLS ends here. Reading does the handshake. Like a socket that does not block, but for
 * two things that no selector knows: it may hold what has come already, and what is still to go.
 */
public final class TlsBytes implements ByteChannel {
    private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

    private final ByteChannel network;
    private final TlsChannel tls;
    private final KeyUpdateLimit keyUpdates = new KeyUpdateLimit(System::nanoTime);
    private boolean established;
    private boolean unsent;
    /** The byte that {@link #peek} has taken, or -1. */
    private int peeked = -1;

    /**
     * @param network encrypted; does not block
     * @param context has the node's certificate
     */
    public TlsBytes(ByteChannel network, SSLContext context) {
        this.network = network;
        this.tls = ServerTlsChannel.newBuilder(network, context).withEngineFactory(TlsBytes::engine).withRunTasks(false)
                .withSessionInitCallback(session -> established = true)
                .withEncryptedBufferAllocator(TlsBuffers.OF_THREAD).build();
    }

    /** Over a socket that a selector watches: when 0 was read, it tells whether there is more. */
    public static TlsBytes of(SocketChannel socket, SSLContext context) throws IOException {
        // A flight of TLS 1.3 is several writes, and Nagle's algorithm would hold all but the first for a round trip.
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        return new TlsBytes(new PausingSocket(socket), context);
    }

    private static SSLEngine engine(SSLContext context) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(VERSIONS);
        return engine;
    }

    /** Whether something was written that the network has not taken yet: the next write, be it of nothing, sends it first. */
    public boolean hasUnsent() {
        return unsent;
    }

    /**
     * Returns the next byte, if it has come, and leaves it for {@link #read}.
     *
     * @throws EOFException if the client has closed the connection
     */
    public OptionalInt peek() throws IOException {
        ByteBuffer next = ByteBuffer.allocate(1);
        if (read(next) < 0) {
            throw new EOFException();
        }
        if (next.hasRemaining()) {
            return OptionalInt.empty();
        }
        peeked = Byte.toUnsignedInt(next.get(0));
        return OptionalInt.of(peeked);
    }

    /** @return 0: nothing more is in here */
    @Override
    public int read(ByteBuffer into) throws IOException {
        if (peeked >= 0 && into.hasRemaining()) {
            into.put((byte) peeked);
            peeked = -1;
            return 1;
        }
        for (;;) {
            try {
                return keyUpdates.read(tls, into);
            } catch (NeedsTaskException e) {
                // With TLS 1.2 clients may renegotiate at any time, which costs them less than us.
                if (established) {
                    throw new SSLHandshakeException("a client wants a second handshake");
                }
                e.getTask().run();
            } catch (WouldBlockException e) {
                unsent |= e instanceof NeedsWriteException;
                return 0;
            } catch (IllegalStateException e) {
                // This is how tls-channel takes a first record that is longer than any may be.
                throw new SSLException("a record that is too long", e);
            }
        }
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int before = from.position();
        try {
            tls.write(from);
            unsent = false;
        } catch (WouldBlockException e) {
            unsent = true;
        }
        return from.position() - before;
    }

    @Override
    public boolean isOpen() {
        return network.isOpen();
    }

    @Override
    public void close() throws IOException {
        try {
            tls.close();
        } finally {
            network.close();
        }
    }
}
