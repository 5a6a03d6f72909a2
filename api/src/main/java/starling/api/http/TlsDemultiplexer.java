package starling.api.http;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.util.ByteString;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.limit.SharedBudget;
import starling.core.settings.IpLiteral;
import starling.media.tls.InvalidProxyHeaderException;
import starling.media.tls.ProxyHeader;

/**
 * Takes the connections of a TLS port up to their first decrypted byte, which selects HTTP or TURN (ADR 74). It reads the PROXY header, if one
 * is due, and queues each step of the handshake for the {@link HandshakeThreads}. Thread safe.
 */
@NullMarked
final class TlsDemultiplexer implements Acceptor.Http {
    private static final Logger LOG = LoggerFactory.getLogger(TlsDemultiplexer.class);
    /** Every request and indication of STUN and TURN begins with this byte (RFC 8489 section 5), and no HTTP request does. */
    private static final int STUN_FIRST_BYTE = 0;
    /** Limits the work of one step. */
    private static final int READ_BYTES = 4096;
    /** As many as the join queue holds. They are bare sockets outside the budget of {@link Entrance}, with a share of the files. */
    private static final int MAX_NEW = (int) Math.min(10_000, Entrance.MAX_FILES / 8);
    /** Handshakes pause while this many connections wait for the signaling threads, which serve them in the order of arrival. */
    private static final int MAX_STARTING = 128;

    private final ActorSystem<?> system;
    private final Entrance entrance;
    private final Duration timeout;
    private final TlsPort port;
    private final Acceptor.Http http;
    /** Not that of HTTP: a selector refuses a socket again until it has dropped the cancelled key. */
    private final SocketPoller poller = new SocketPoller("tls-demultiplexer");
    private final HandshakeThreads<Handshake> threads = new HandshakeThreads<>(MAX_NEW);
    /** {@link #MAX_NEW} and the budget of {@link #entrance} limit these. */
    private final Set<Handshake> handshakes = ConcurrentHashMap.newKeySet();
    private final Semaphore starting = new Semaphore(MAX_STARTING);
    /** Used by the poller's thread. */
    private long nextWarningNanos = System.nanoTime();

    TlsDemultiplexer(ActorSystem<?> system, Entrance entrance, Duration timeout, TlsPort port, Acceptor.Http http)
            throws IOException {
        this.system = system;
        this.entrance = entrance;
        this.timeout = timeout;
        this.port = port;
        this.http = http;
    }

    @Override
    public boolean isEncrypted() {
        return true;
    }

    @Override
    public CompletionStage<Void> serve(SocketChannel socket, ByteString first, Exchange exchange) {
        new Handshake(socket, exchange).start();
        return CompletableFuture.completedStage(null);
    }

    @Override
    public void close() {
        threads.close();
        handshakes.forEach(Handshake::drop);
        poller.close();
        starting.release(HandshakeThreads.COUNT); // the signaling threads may have ended
    }

    private void warnOfMissingHeader(InetSocketAddress proxy) {
        if (System.nanoTime() - nextWarningNanos >= 0) {
            nextWarningNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            LOG.warn("PROXY-HEADER-MISSING | remote={} is a trusted proxy, but sent no valid PROXY protocol header to"
                    + " signaling_tls_port; enable it in the proxy, or set signaling_tls_proxy_protocol = false",
                    IpLiteral.text(proxy));
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /** One connection whose protocol is not known yet. It waits either for input or for its turn, never for both. */
    private final class Handshake implements SocketPoller.Listener, Runnable {
        private final SocketChannel socket;
        private final Exchange exchange;
        private InetSocketAddress client;
        private SharedBudget.Share share;
        private long deadlineNanos = System.nanoTime() + timeout.toNanos();
        private long queuedNanos;
        private Cancellable deadline = Cancellable.alreadyCancelled();
        private @Nullable SelectionKey key;
        /** Null if none is due, or it has been read. */
        private @Nullable ProxyHeader header;
        /** Null before the first turn. */
        private @Nullable TlsConnection tls;

        Handshake(SocketChannel socket, Exchange exchange) {
            this.socket = socket;
            this.exchange = exchange;
            this.client = (InetSocketAddress) socket.socket().getRemoteSocketAddress();
            this.share = openShare(client.getAddress());
            this.header = port.proxyProtocol() && entrance.isProxy(client.getAddress())
                    ? new ProxyHeader(client)
                    : null;
        }

        void start() {
            handshakes.add(this);
            attempt(() -> {
                share.hold(Entrance.SOCKET_BYTES);
                scheduleDeadline();
                key = poller.register(socket.setOption(StandardSocketOptions.TCP_NODELAY, true), this);
                awaitInput();
            });
        }

        @Override
        public void onReady(SelectionKey ready, ByteBuffer buffer) {
            ready.interestOps(0);
            attempt(() -> {
                if (header != null) {
                    readHeader(header);
                } else if (tls != null) {
                    threads.addInProgress(address(), this);
                } else {
                    queueFirstStep();
                }
            });
        }

        @Override
        public void run() {
            starting.acquireUninterruptibly();
            starting.release();
            attempt(this::advance);
        }

        private void readHeader(ProxyHeader due) throws IOException {
            InetSocketAddress named = due.read(socket);
            if (named != null) {
                header = null;
                client = named;
                share.close();
                share = openShare(named.getAddress());
                share.hold(Entrance.SOCKET_BYTES);
            }
            awaitInput();
        }

        private void queueFirstStep() {
            queuedNanos = System.nanoTime();
            share.hold(0); // or a burst would evict the clients that are further along
            Handshake refused = threads.addNew(address(), this);
            if (refused != null) {
                entrance.onHandshakeRefused();
                refused.drop();
            }
        }

        private void advance() throws IOException {
            ByteBuffer received = ByteBuffer.allocate(READ_BYTES);
            if (socket.read(received) < 0) {
                throw new EOFException();
            }
            if (tls == null) {
                if (socket.read(received) < 0) { // it has given up while it waited, so spare the cryptography
                    throw new EOFException();
                }
                // Under overload, every handshake would otherwise begin just before its deadline, and none would finish.
                deadlineNanos += System.nanoTime() - queuedNanos;
                scheduleDeadline();
                share.hold(Entrance.SOCKET_BYTES);
                tls = TlsConnection.open(port.certificates().get());
            }
            tls.encrypted().received(ByteString.fromByteBuffer(received.flip()));
            OptionalInt first = tls.plain().peek();
            send(tls.encrypted().take());
            if (first.isPresent()) {
                passOn(tls, first.getAsInt());
            } else {
                awaitInput();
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
            TlsPort.Turn turn = port.turn();
            if (turn != null && firstByte == STUN_FIRST_BYTE) {
                established.encrypted().bypass(socket);
                turn.accept(socket, established.plain(), client);
            } else {
                exchange.established(established, client, timeout.minus(remaining()));
                boolean counted = starting.tryAcquire();
                http.serve(socket, ByteString.emptyByteString(), exchange)
                        .thenRun(() -> starting.release(counted ? 1 : 0));
            }
        }

        /** Runs the step unless the connection has been closed or passed on, and closes it if the step fails. */
        private synchronized void attempt(Step step) {
            try {
                if (handshakes.contains(this)) {
                    step.run();
                }
            } catch (InvalidProxyHeaderException e) {
                warnOfMissingHeader(client);
                drop();
            } catch (IOException e) {
                LOG.trace("a TLS handshake has failed", e);
                drop();
            } catch (RuntimeException e) {
                drop();
                system.executionContext().reportFailure(e);
            }
        }

        private void awaitInput() {
            if (key != null) {
                key.interestOps(SelectionKey.OP_READ).selector().wakeup();
            }
        }

        private InetAddress address() {
            return entrance.client(client.getAddress());
        }

        private SharedBudget.Share openShare(InetAddress address) {
            return entrance.open(address, () -> poller.execute(this::drop));
        }

        private Duration remaining() {
            return Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime()));
        }

        private void scheduleDeadline() {
            deadline.cancel();
            deadline = system.scheduler().scheduleOnce(remaining(), () -> attempt(() -> {
                entrance.late();
                drop();
            }), system.executionContext());
        }

        /** Closes the connection, unless it has been passed on. */
        synchronized void drop() {
            if (handshakes.contains(this)) {
                try (socket) {
                    threads.remove(address(), this);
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
            deadline.cancel();
            if (key != null) {
                key.cancel();
                key.selector().wakeup(); // a socket closes only after the selector has dropped its key
            }
        }
    }
}
