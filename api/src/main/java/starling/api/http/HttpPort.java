package starling.api.http;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.Connection;
import akka.http.javadsl.settings.ServerSettings;
import akka.japi.function.Function;
import akka.stream.Materializer;
import akka.stream.SystemMaterializer;
import akka.stream.TLSProtocol.SslTlsInbound;
import akka.stream.TLSProtocol.SslTlsOutbound;
import akka.stream.javadsl.BidiFlow;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.TLSPlacebo;
import akka.util.ByteString;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import starling.api.websocket.SocketLoan;

/**
 * One listening port that speaks HTTP. Akka HTTP's own binding knows neither a deadline for request heads nor who holds its
 * connections, and accepts nobody any more once there are enough of them; so this one takes every connection and puts a
 * {@link ConnectionGuard} before it. Any thread may call.
 */
final class HttpPort {
    private final ConnectionGuard.Limits limits;
    private final Entrance entrance;
    private final Function<HttpRequest, CompletionStage<HttpResponse>> route;
    private final BidiFlow<HttpResponse, ByteString, ByteString, HttpRequest, NotUsed> http;
    private final Materializer materializer;
    private final Set<ConnectionGuard> connections = ConcurrentHashMap.newKeySet();
    @SuppressWarnings("NullAway.Init") // set by bind before anybody gets the port
    private volatile Acceptor binding;
    /** How long a request may still take; null until {@link #terminate}. */
    private volatile @Nullable Duration gracePeriod;

    private HttpPort(ActorSystem<?> system, ServerSettings settings, ConnectionGuard.Limits limits, Entrance entrance,
            Function<HttpRequest, CompletionStage<HttpResponse>> route) {
        this.limits = limits;
        this.entrance = entrance;
        this.route = route;
        this.materializer = SystemMaterializer.get(system).materializer();
        this.http = Http.get(system).serverLayer(settings, Optional.empty()).atop(plain());
    }

    /** TLS is nearer to the network, if there is any. What the JDK calls session bytes are inbound ones, which Java's generics do not know. */
    @SuppressWarnings("unchecked")
    private static BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed> plain() {
        return (BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed>) (Object) TLSPlacebo
                .getInstance();
    }

    /**
     * Listens; fails if the port cannot be had.
     *
     * @param tls null: without TLS
     */
    static CompletionStage<HttpPort> bind(ActorSystem<?> system, InetSocketAddress address, ServerSettings settings,
            ConnectionGuard.Limits limits, Entrance entrance, @Nullable TlsPort tls,
            Function<HttpRequest, CompletionStage<HttpResponse>> route) {
        HttpPort port = new HttpPort(system, settings, limits, entrance, route);
        try {
            SocketPoller poller = new SocketPoller("sockets-" + address.getPort());
            system.getWhenTerminated().thenRun(poller::close);
            Acceptor.Http server = (socket, first, exchange) -> port.serve(socket,
                    new SocketStage(socket, first, poller, limits.idle()), exchange);
            port.binding = Acceptor.bind(address, settings.getBacklog(), entrance,
                    tls == null ? server : new TlsDemultiplexer(system, entrance, limits.headTimeout(), tls, server));
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
        system.getWhenTerminated().thenRun(port::unbind);
        return CompletableFuture.completedStage(port);
    }

    InetSocketAddress address() {
        return binding.address();
    }

    /** Completes only when the stream runs: until then the socket must count as waiting, or a crowd would pass the acceptor's limits. */
    private CompletionStage<Void> serve(SocketChannel socket, SocketStage tcp, Exchange exchange) {
        return CompletableFuture.runAsync(() -> accept(socket, tcp, exchange), materializer.executionContext())
                .thenCompose(materialized -> tcp.started()).exceptionally(failure -> {
                    SocketStage.reset(socket);
                    materializer.executionContext().reportFailure(failure);
                    return null;
                });
    }

    private void accept(SocketChannel socket, SocketStage tcp, Exchange exchange) {
        InetSocketAddress remote = exchange.remote(socket);
        ConnectionGuard guard = new ConnectionGuard(remote.getAddress(), exchange, limits,
                entrance);
        BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> bytes = BidiFlow.fromGraph(guard);
        TlsConnection tls = exchange.tls();
        TlsStage encryption = tls == null ? null : new TlsStage(tls, tcp);
        SocketLoan loan = encryption == null ? tcp : encryption;
        if (encryption != null) {
            bytes = bytes.atop(BidiFlow.fromGraph(encryption))
                    // TLS waits with its goodbye for who reads nothing, when the guard has long ended: only Akka's own timeout ends that.
                    .atop(BidiFlow.<ByteString, ByteString>bidirectionalIdleTimeout(limits.idle()));
        }
        RemoteAddress peer = RemoteAddress.create(remote);
        Flow<ByteString, ByteString, NotUsed> server = Flow.of(HttpRequest.class)
                .mapAsync(1, request -> answer(request.addAttribute(AttributeKeys.remoteAddress, peer)
                        .addAttribute(Exchange.ATTRIBUTE, exchange).addAttribute(SocketLoan.ATTRIBUTE, loan), exchange))
                .join(http);
        Flow.fromGraph(tcp).join(server.join(bytes)).run(materializer);
        // Only a guard that runs will ever end.
        connections.add(guard);
        var unused = guard.ended().thenRun(() -> connections.remove(guard));
        // terminate may have missed this connection, which may already have a request in progress.
        Duration grace = gracePeriod;
        if (grace != null) {
            guard.end(grace);
        }
    }

    private CompletionStage<HttpResponse> answer(HttpRequest request, Exchange exchange) throws Exception {
        exchange.requested();
        return route.apply(request).thenApply(response -> {
            exchange.responded(response.status().equals(StatusCodes.SWITCHING_PROTOCOLS));
            return gracePeriod != null ? response.addHeader(Connection.create("close")) : response;
        });
    }

    /** Takes no more connections; those there are stay. */
    CompletionStage<Void> unbind() {
        return binding.unbind();
    }

    /** Ends all connections: at once where nobody waits for an answer, the others after this time at the latest. */
    CompletionStage<Void> terminate(Duration atLatest) {
        gracePeriod = atLatest;
        return unbind().thenCompose(done -> CompletableFuture.allOf(connections.stream()
                .map(guard -> guard.end(atLatest).toCompletableFuture()).toArray(CompletableFuture[]::new)));
    }
}
