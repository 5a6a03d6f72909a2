package starling.api.http;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.util.ByteString;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.limit.SharedBudget;
import starling.media.tls.TlsBytes;

/**
 * Shares one TLS port between HTTP and TURN (ADR 74). It does the handshake, and passes the connection on by its first decrypted byte.
 * Until then a connection has the threads, the budget and the deadline that it would have on a port for HTTP alone. Thread safe.
 */
@NullMarked
final class TlsDemultiplexer implements Acceptor.Http {
    private static final Logger LOG = LoggerFactory.getLogger(TlsDemultiplexer.class);
    /** Every request and indication of STUN and TURN begins with this byte (RFC 8489 section 5), and no HTTP request does. */
    private static final int STUN_FIRST_BYTE = 0;
    /** Limits the work of one step, and the bytes that wait for a signaling thread. */
    private static final int READ_BYTES = 4096;

    private final ActorSystem<?> system;
    private final Entrance entrance;
    private final Duration timeout;
    private final Supplier<SSLContext> certificates;
    private final Acceptor.Http http;
    private final BiConsumer<SocketChannel, TlsBytes> turn;
    /** Not that of HTTP: a selector refuses a socket again until it has dropped the cancelled key. */
    private final SocketPoller poller = new SocketPoller("tls-demultiplexer");
    /** The budget of {@link #entrance} limits these. */
    private final Set<Handshake> handshakes = ConcurrentHashMap.newKeySet();
    private final AtomicInteger starting = new AtomicInteger();

    TlsDemultiplexer(ActorSystem<?> system, Entrance entrance, Duration timeout, Supplier<SSLContext> certificates,
            Acceptor.Http http, BiConsumer<SocketChannel, TlsBytes> turn) throws IOException {
        this.system = system;
        this.entrance = entrance;
        this.timeout = timeout;
        this.certificates = certificates;
        this.http = http;
        this.turn = turn;
    }

    @Override
    public CompletionStage<Void> serve(SocketChannel socket, ByteString first, Exchange exchange) {
        Handshake handshake = new Handshake(socket, exchange);
        handshakes.add(handshake);
        handshake.share.hold(Entrance.SOCKET_BYTES);
        return CompletableFuture.runAsync(() -> handshake.advance(first), system.executionContext());
    }

    @Override
    public int starting() {
        return starting.get();
    }

    @Override
    public void close() {
        handshakes.forEach(Handshake::drop);
        poller.close();
    }

    /** One connection whose protocol is not known yet. */
    private final class Handshake implements SocketPoller.Listener {
        private final SocketChannel socket;
        private final Exchange exchange;
        private final SharedBudget.Share share;
        private final long startNanos = System.nanoTime();
        private @Nullable Cancellable deadline;
        private @Nullable SelectionKey key;
        private @Nullable TlsConnection tls;

        Handshake(SocketChannel socket, Exchange exchange) {
            this.socket = socket;
            this.exchange = exchange;
            this.share = entrance.open(socket.socket().getInetAddress(),
                    () -> system.executionContext().execute(this::drop));
        }

        @Override
        public void onReady(SelectionKey ready, ByteBuffer buffer) {
            ready.interestOps(0);
            try {
                if (socket.read(buffer.limit(READ_BYTES)) >= 0) {
                    ByteString received = ByteString.fromByteBuffer(buffer.flip());
                    system.executionContext().execute(() -> advance(received));
                    return;
                }
            } catch (IOException reset) {
                LOG.trace("a client has left before its first request", reset);
            }
            drop();
        }

        synchronized void advance(ByteString received) {
            if (!handshakes.contains(this)) {
                return;
            }
            try {
                if (tls == null || key == null) {
                    deadline = system.scheduler().scheduleOnce(timeout, this::onTimeout, system.executionContext());
                    key = poller.register(socket.setOption(StandardSocketOptions.TCP_NODELAY, true), this);
                    tls = TlsConnection.open(certificates.get());
                }
                tls.encrypted().received(received);
                OptionalInt first = tls.plain().peek();
                send(tls.encrypted().take());
                if (first.isPresent()) {
                    passOn(tls, first.getAsInt());
                } else {
                    key.interestOps(SelectionKey.OP_READ).selector().wakeup();
                }
            } catch (IOException e) {
                LOG.trace("a TLS handshake has failed", e);
                drop();
            } catch (RuntimeException e) {
                drop();
                system.executionContext().reportFailure(e);
            }
        }

        /** The send buffer of a new socket has room for a whole handshake. */
        private void send(ByteString bytes) throws IOException {
            if (!bytes.isEmpty() && socket.write(bytes.asByteBuffer()) < bytes.size()) {
                throw new IOException("the client does not read the handshake");
            }
        }

        private void passOn(TlsConnection established, int firstByte) {
            release();
            if (firstByte == STUN_FIRST_BYTE) {
                established.encrypted().bypass(socket);
                turn.accept(socket, established.plain());
            } else {
                exchange.established(established, Duration.ofNanos(System.nanoTime() - startNanos));
                starting.incrementAndGet();
                http.serve(socket, ByteString.emptyByteString(), exchange).thenRun(starting::decrementAndGet);
            }
        }

        private synchronized void onTimeout() {
            if (handshakes.contains(this)) {
                entrance.late();
                drop();
            }
        }

        /** Closes the connection, unless it has been passed on. */
        synchronized void drop() {
            if (handshakes.contains(this)) {
                try (socket) {
                    release();
                    exchange.leave();
                } catch (IOException e) {
                    LOG.trace("a socket was not closed cleanly", e);
                }
            }
        }

        private void release() {
            handshakes.remove(this);
            share.close();
            if (deadline != null) {
                deadline.cancel();
            }
            if (key != null) {
                key.cancel();
                key.selector().wakeup(); // a socket closes only after the selector has dropped its key
            }
        }
    }
}
