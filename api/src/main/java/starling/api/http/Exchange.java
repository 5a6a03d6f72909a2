package starling.api.http;

import akka.http.javadsl.model.AttributeKey;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import starling.api.websocket.Visitor;
import starling.core.limit.SharedBudget;

/**
 * How far the requests of one connection have come. Written on their way to the route and back, one request at a time; read by the
 * {@link ConnectionGuard}, which sees only bytes.
 */
final class Exchange {
    static final AttributeKey<Exchange> ATTRIBUTE = AttributeKey.create("exchange", Exchange.class);

    private final CompletableFuture<Void> left = new CompletableFuture<>();
    private volatile int requests;
    private volatile int responses;
    private volatile boolean upgraded;
    private volatile SharedBudget.Share share;
    private volatile Optional<Visitor> joining = Optional.empty();
    private volatile @Nullable TlsConnection tls;
    private volatile @Nullable InetSocketAddress client;
    private volatile Duration handshakeTime = Duration.ZERO;

    /** On a TLS port, the handshake is done before HTTP gets the connection. */
    void established(TlsConnection connection, InetSocketAddress from, Duration took) {
        tls = connection;
        client = from;
        handshakeTime = took;
    }

    /** Null on a port without TLS. */
    @Nullable
    TlsConnection tls() {
        return tls;
    }

    /** The socket's peer, or the client that its PROXY header has named. */
    InetSocketAddress remote(SocketChannel socket) {
        InetSocketAddress named = client;
        return named == null ? (InetSocketAddress) socket.socket().getRemoteSocketAddress() : named;
    }

    /** The part of the timeout that is left for the first request head. */
    Duration remaining(Duration timeout) {
        return timeout.minus(handshakeTime);
    }

    /** Queues the sender of the current request, once. It leaves the join queue with a response that is no upgrade, or the end of the connection. */
    Visitor joining(Supplier<Visitor> enqueue) {
        Visitor visitor = joining.orElseGet(enqueue);
        joining = Optional.of(visitor);
        return visitor;
    }

    private void leaveQueue() {
        joining.ifPresent(visitor -> visitor.ticket().turn().cancel(false));
    }

    /** What the connection counts for as long as it speaks HTTP. */
    void hold(SharedBudget.Share opened) {
        share = opened;
        opened.hold(Entrance.SOCKET_BYTES);
    }

    /** A whole request head has come. */
    void requested() {
        requests = requests + 1;
    }

    /** The response is about to be written; after an upgrade what follows is no HTTP. */
    void responded(boolean upgrade) {
        if (upgrade) {
            upgraded = true;
            share.close(); // before the WebSocket opens its own: nobody counts twice
        } else {
            leaveQueue();
            joining = Optional.empty();
        }
        responses = responses + 1;
    }

    /** Nothing more comes from the client. */
    void leave() {
        leaveQueue();
        left.complete(null);
    }

    /** Completes when the client has closed the connection, on its side at least: then it waits for nothing. */
    CompletionStage<Void> left() {
        return left;
    }

    int requests() {
        return requests;
    }

    int responses() {
        return responses;
    }

    boolean upgraded() {
        return upgraded;
    }
}
