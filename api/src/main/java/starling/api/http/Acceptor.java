package starling.api.http;

import akka.util.ByteString;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.websocket.Visitor;
import starling.cluster.link.ContactThreads;
import starling.core.member.CloseReason;

/**
 * Accepts the TCP connections of one port on a thread of its own, because Akka's binding accepts only about 200 a second on a busy core.
 * While the node is busy, a join that can be read here waits for its turn as a bare socket. A refusal by Akka HTTP costs a seventh of a
 * join, so a crowd that retries would leave no CPU for joins.
 */
final class Acceptor {
    static final String REASON = CloseReason.NODE_OVERLOADED.text();
    static final String RETRY_SECONDS = "5";
    private static final ByteString REFUSAL = ByteString.fromString(String.join("\r\n",
            "HTTP/1.1 503 Service Unavailable", "Retry-After: " + RETRY_SECONDS, "Connection: close",
            "Content-Type: text/plain; charset=UTF-8", "Content-Length: " + REASON.length(), "", REASON));
    private static final Pattern JOIN = Pattern.compile("GET /signaling[ ?]");
    private static final Pattern FORWARDED_FOR = Pattern.compile("(?i)\r\nx-forwarded-for:([^\r]*)");
    private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);
    /** Connections whose first bytes are awaited. Beyond this number or time, the oldest goes to HTTP unread. */
    private static final int MAX_SILENT = 1024;
    private static final long SILENT_MILLIS = 500;
    /** The node is busy if this many sockets wait for their turn or for the signaling threads. */
    static final int BUSY_WAITING = 400;
    /** The port pauses while this many wait for the signaling threads. */
    private static final int MAX_PENDING = 512;
    private static final long PAUSE_MILLIS = 5;
    private static final int HEAD_BYTES = 8192;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Silent(SelectionKey key, long sinceNanos) {}

    /** Attached to the key of a bare socket. Whoever completes or cancels the turn takes the socket. */
    private record Queued(ByteString request, CompletableFuture<Boolean> turn) {}

    interface Http {
        /** Serves a socket from which {@code first} was read. Completes when the signaling threads have reached it. */
        CompletionStage<Void> serve(SocketChannel socket, ByteString first, Exchange exchange);

        /** If so, the acceptor reads nothing from a socket, because it could not recognize a join. */
        default boolean isEncrypted() {
            return false;
        }

        /** The port has closed, or could not be opened. */
        default void close() {}
    }

    private final ServerSocketChannel server;
    private final InetSocketAddress address;

    private final Selector selector;
    private final Entrance entrance;
    private final Http http;
    private final Queue<Silent> silent = new ArrayDeque<>();
    private final AtomicInteger pending = new AtomicInteger();
    private final ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile boolean closing;

    private Acceptor(ServerSocketChannel server, Entrance entrance, Http http) throws IOException {
        this.server = server;
        this.address = (InetSocketAddress) server.getLocalAddress();

        this.entrance = entrance;
        this.http = http;
        this.selector = Selector.open();
        server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    static Acceptor bind(InetSocketAddress address, int backlog, Entrance entrance, Http http) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            Acceptor acceptor = new Acceptor(server.bind(address, backlog), entrance, http);
            ContactThreads.named("acceptor-" + acceptor.address.getPort()).newThread(acceptor::run).start();
            return acceptor;
        } catch (IOException | RuntimeException e) {
            http.close();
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
            for (SelectionKey key : selector.keys().stream().filter(Acceptor::reclaim).toList()) {
                key.channel().close();
            }
        } catch (IOException e) {
            LOG.debug("port {} was not closed cleanly", address.getPort(), e);
        } finally {
            http.close();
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
                SelectionKey key = silent.remove().key();
                if (key.attachment() == null) {
                    examine(key);
                }
            }
            accept();
        } catch (IOException | RuntimeException e) {
            LOG.warn("ACCEPT-FAILED | port {}: {}; the node tries again. If too many files are open, raise ulimit -n",
                    address.getPort(), e.toString());
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    private void accept() throws IOException {
        if (pending.get() >= MAX_PENDING) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            return;
        }
        SocketChannel socket = server.accept();
        if (socket == null) {
            return;
        }
        socket.configureBlocking(false);
        if (http.isEncrypted() || entrance.joins().waiting() + pending.get() < BUSY_WAITING) {
            serve(socket, ByteString.emptyByteString(), new Exchange());
        } else {
            silent.add(new Silent(socket.register(selector, SelectionKey.OP_READ), System.nanoTime()));
        }
    }

    /** Reads once, and closes the connection, queues it, or passes it on with what was read. */
    private void examine(SelectionKey key) throws IOException {
        if (!reclaim(key)) {
            return;
        }
        SocketChannel socket = (SocketChannel) key.channel();
        try {
            if (socket.read(head.clear()) >= 0) {
                ByteString read = ByteString.fromByteBuffer(head.flip());
                decide(key, key.attachment() instanceof Queued queued ? queued.request().concat(read) : read);
                return;
            }
        } catch (IOException reset) {
            LOG.trace("a client has left before its request was read", reset);
        }
        socket.close();
    }

    /** Takes a socket out of the join queue, if it is there. Returns false if it has been passed on or refused. */
    private static boolean reclaim(SelectionKey key) {
        return key.isValid() && (!(key.attachment() instanceof Queued queued) || queued.turn().cancel(false));
    }

    private void decide(SelectionKey key, ByteString first) {
        SocketChannel socket = (SocketChannel) key.channel();
        Exchange exchange = new Exchange();
        String text = first.decodeString(StandardCharsets.ISO_8859_1);
        if (JOIN.matcher(text).lookingAt() && text.indexOf("\r\n\r\n") == text.length() - 4) {
            List<String> forwardedFor = FORWARDED_FOR.matcher(text).results().map(line -> line.group(1).strip())
                    .toList();
            Visitor visitor = exchange.joining(() -> entrance.enqueue(socket.socket().getInetAddress(), forwardedFor));
            CompletableFuture<Boolean> turn = visitor.ticket().turn();
            // Bare sockets are outside the budget of Entrance. Beyond their share of the files, clients wait in HTTP.
            if (turn.isDone() || selector.keys().size() < Entrance.MAX_FILES / 4) {
                key.attach(new Queued(first, turn));
                var unused = turn.thenAccept(admitted -> onTurn(key, admitted, first, exchange));
                return;
            }
        }
        key.cancel();
        serve(socket, first, exchange);
    }

    /** Runs on any thread. */
    private void onTurn(SelectionKey key, boolean admitted, ByteString request, Exchange exchange) {
        SocketChannel socket = (SocketChannel) key.channel();
        key.cancel();
        selector.wakeup(); // a socket closes only after the selector has dropped its key
        if (admitted) {
            entrance.joins().onStarting(serve(socket, request, exchange));
            return;
        }
        try (socket) {
            socket.write(REFUSAL.asByteBuffer());
        } catch (IOException reset) {
            LOG.trace("a client has left before it was refused", reset);
        }
    }

    private CompletionStage<Void> serve(SocketChannel socket, ByteString first, Exchange exchange) {
        pending.incrementAndGet();
        return http.serve(socket, first, exchange).thenRun(pending::decrementAndGet);
    }
}
