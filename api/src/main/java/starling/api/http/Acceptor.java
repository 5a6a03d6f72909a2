package starling.api.http;

import akka.util.ByteString;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.cluster.link.ContactThreads;

/**
 * Accepts the TCP connections of one port on a thread of its own, and refuses joining clients there while the join queue is full. Akka's
 * binding accepts only about 200 a second on a busy core. A refusal behind it costs a seventh of a join, so a crowd that retries would leave
 * no CPU for joins.
 */
final class Acceptor {
    private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);
    /** Connections whose first bytes are awaited. Beyond this number or time, the oldest goes to HTTP unread. */
    private static final int MAX_SILENT = 1024;
    private static final long SILENT_MILLIS = 500;
    /** Sockets that may wait for the signaling threads: enough to show as their delay, which slows set-ups down, and too few to swamp them. */
    private static final int MAX_PENDING = 128;
    /** The same while joins are refused. Refusals need no signaling thread, so they go on until other requests have used this up. */
    private static final int MAX_PENDING_WHILE_REFUSING = 512;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int HEAD_BYTES = 8192;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Silent(SelectionKey key, long sinceNanos) {}

    private final ServerSocketChannel server;
    private final InetSocketAddress address;
    private final int backlog;
    private final Selector selector;
    private final EarlyRefusal refusal;
    private final SocketStreams streams;
    private final Queue<Silent> silent = new ArrayDeque<>();
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile boolean closing;

    private Acceptor(ServerSocketChannel server, int backlog, EarlyRefusal refusal, SocketStreams streams)
            throws IOException {
        this.server = server;
        this.address = (InetSocketAddress) server.getLocalAddress();
        this.backlog = backlog;
        this.refusal = refusal;
        this.streams = streams;
        this.selector = Selector.open();
        server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    static Acceptor bind(InetSocketAddress address, int backlog, EarlyRefusal refusal, SocketStreams streams)
            throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            Acceptor acceptor = new Acceptor(server.bind(address, backlog), backlog, refusal, streams);
            ContactThreads.named("acceptor-" + acceptor.address.getPort()).newThread(acceptor::run).start();
            return acceptor;
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    InetSocketAddress address() {
        return address;
    }

    /** Closes the port; connections that HTTP has stay. Any thread may call. */
    CompletionStage<Void> unbind() {
        closing = true;
        selector.wakeup();
        return closed;
    }

    private void run() {
        try (server; selector) {
            while (!closing) {
                turn();
            }
            for (SelectionKey key : selector.keys().stream().filter(SelectionKey::isValid).toList()) {
                key.channel().close();
            }
        } catch (IOException e) {
            LOG.debug("port {} was not closed cleanly", address.getPort(), e);
        } finally {
            closed.complete(null);
        }
    }

    private void turn() {
        try {
            selector.select(silent.isEmpty() ? 0 : SILENT_MILLIS);
            selector.selectedKeys().removeIf(key -> key.channel() == server);
            for (SelectionKey key : selector.selectedKeys()) {
                examine(key);
            }
            selector.selectedKeys().clear();
            while (!silent.isEmpty() && (silent.size() >= MAX_SILENT
                    || TimeUnit.NANOSECONDS
                            .toMillis(System.nanoTime() - silent.element().sinceNanos()) >= SILENT_MILLIS)) {
                examine(silent.remove().key());
            }
            accept();
        } catch (IOException | RuntimeException e) {
            LOG.warn("ACCEPT-FAILED | port {}: {}; the node tries again. If too many files are open, raise ulimit -n",
                    address.getPort(), e.toString());
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    private void accept() throws IOException {
        boolean refusing = refusal.isActive(arriving());
        if (streams.pending() >= (refusing ? MAX_PENDING_WHILE_REFUSING : MAX_PENDING)) {
            LockSupport.parkNanos(PAUSE_NANOS);
            return;
        }
        SocketChannel socket = server.accept();
        if (socket == null) {
            return;
        }
        socket.configureBlocking(false);
        if (refusing) {
            silent.add(new Silent(socket.register(selector, SelectionKey.OP_READ), System.nanoTime()));
        } else {
            streams.adopt(socket, ByteString.emptyByteString());
        }
    }

    /** The clients on their way to the join queue. While no more can be accepted, the kernel's backlog is taken to be full of them. */
    private int arriving() {
        int pending = streams.pending();
        return pending < MAX_PENDING ? pending : pending + backlog;
    }

    /** Reads once, and refuses the connection or passes it on with what was read. */
    private void examine(SelectionKey key) throws IOException {
        if (!key.isValid()) {
            return;
        }
        key.cancel();
        SocketChannel socket = (SocketChannel) key.channel();
        try {
            if (socket.read(head.clear()) >= 0) {
                ByteString first = ByteString.fromByteBuffer(head.flip());
                if (!refusal.refuses(socket.socket().getInetAddress(), first, arriving())) {
                    streams.adopt(socket, first);
                    return;
                }
                socket.write(EarlyRefusal.RESPONSE.asByteBuffer());
            }
        } catch (IOException reset) {
            LOG.trace("a client has left before its request was read", reset);
        }
        socket.close();
    }
}
