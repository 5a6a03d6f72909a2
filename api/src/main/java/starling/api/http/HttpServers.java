package starling.api.http;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.settings.ServerSettings;
import akka.stream.Materializer;
import akka.stream.SystemMaterializer;
import com.typesafe.config.ConfigFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import starling.api.disk.DiskRoom;
import starling.api.jobs.ClusterJobs;
import starling.api.jobs.Job;
import starling.api.log.LogCounts;
import starling.api.metrics.NodeMetricsText;
import starling.api.operation.RpcDispatcher;
import starling.api.operation.TargetDispatcher;
import starling.api.tls.CertificatePeriod;
import starling.api.upload.UploadQueue;
import starling.api.webhook.WebhookCounters;
import starling.api.whip.WhipRoute;
import starling.cluster.StarlingNode;
import starling.core.settings.NetworkSettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.TurnTcpSettings;

/** The listening ports of a node for HTTP: signaling, without TLS and with it, and the API. Any thread may call. */
public final class HttpServers {
    private static final Duration BODY_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration IDLE = Duration.ofSeconds(75);
    private static final Duration CLOSE_DEADLINE = Duration.ofSeconds(1);
    /** Long enough for a network that loses packets and for a node that is busy. */
    private static final Duration HEAD_TIMEOUT = Duration.ofSeconds(20);
    /** A read of 128 KiB may bring some of the body together with the head, if there is any. */
    private static final int SIGNALING_HEAD_BYTES = 160 * 1024;
    /** Part of the body comes together with the head: two reads of 128 KiB. */
    private static final ConnectionGuard.Limits API_LIMITS = new ConnectionGuard.Limits(HEAD_TIMEOUT, 256 * 1024, IDLE);

    private final List<HttpPort> ports;

    private HttpServers(List<HttpPort> ports) {
        this.ports = ports;
    }

    /**
     * Listens on all ports; completes with {@link PortInUseException} if one cannot be had.
     *
     * @param tls shows the node to the next client of {@code signaling_tls_port}
     */
    public static CompletionStage<HttpServers> bind(StarlingNode node, NodeSettings settings, String version,
            WebhookCounters counters, Supplier<LogCounts> logs, Supplier<List<DiskRoom>> disks,
            UploadQueue uploads, Supplier<Map<Job.State, Long>> jobs, Supplier<SSLContext> tls,
            Supplier<List<CertificatePeriod>> certificates) {
        ActorSystem<?> system = node.system();
        Materializer materializer = SystemMaterializer.get(system).materializer();
        Duration ping = settings.signaling().keepAlive().pingInterval();
        ClientAddresses addresses = ClientAddresses.believing(settings.network().trustedProxies());
        Entrance entrance = Entrance.create(addresses, node.joins());
        Forwarded forwarded = new Forwarded(addresses);
        SignalingRoute signalingRoute = new SignalingRoute(node::accept, entrance,
                new ClientPages(settings.devtools(), settings.callPage(), node.cluster()::listNodes));
        WebPages pages = new WebPages(settings.network().apiCorsOrigins(), OwnNames.of(settings), forwarded);
        TargetDispatcher dispatcher = TargetDispatcher.create(node.cluster(), node.channels(), node.control(),
                counters, uploads);
        ApiToken token = new ApiToken(settings.network().apiToken(), settings.apiReading().networks(),
                dispatcher::reads);
        node.answerCalls(new RpcDispatcher(dispatcher));
        ApiRoute apiRoute = new ApiRoute(
                new PassedCalls(dispatcher, settings.nodeName(), node.cluster()::listNodes, system),
                new ReadRoute(dispatcher, node::status, disks,
                        () -> NodeMetricsText.of(node, counters, logs.get(), disks.get(), entrance.counts(),
                                uploads.counts(), jobs.get(), certificates.get()),
                        new OperatorPages(settings), new ClusterPage(node, InstantSource.system()),
                        new RecordingsPage(node, InstantSource.system()), token, pages),
                pages, new CrossOrigin(settings.network().apiCorsOrigins(), token.asked()), token, BODY_TIMEOUT,
                materializer);
        // A WebSocket is never idle for two pings of the server; whoever is, opened a connection and says nothing.
        Duration idle = ping.multipliedBy(2).compareTo(IDLE) > 0 ? ping.multipliedBy(2) : IDLE;
        ConnectionGuard.Limits signalingLimits = new ConnectionGuard.Limits(HEAD_TIMEOUT, SIGNALING_HEAD_BYTES, idle);
        ServerSettings http = ServerSettings.create(
                ConfigFactory.parseString(config(version)).withFallback(system.settings().config()));
        ServerSettings signalingHttp = http.withTransparentHeadRequests(false); // WHEP tells HEAD from GET
        VideoRoute videos = new VideoRoute(new ClusterJobs(node.control().calls()));
        WhipRoute whip = new WhipRoute(node::accept, node.channels().members()::ask, materializer);
        akka.japi.function.Function<HttpRequest, CompletionStage<HttpResponse>> signaling = request -> {
            if (WhipRoute.serves(request, settings.signaling().connect())) {
                return whip.answer(request, () -> signalingRoute.enqueue(request),
                        request.getAttribute(Exchange.ATTRIBUTE).orElseThrow().left())
                        .thenApply(response -> forwarded.locate(request, response));
            }
            request.discardEntityBytes(materializer);
            return settings.callPage() && VideoRoute.serves(request)
                    ? videos.answer(request)
                    : CompletableFuture.completedStage(signalingRoute.answer(request));
        };
        NetworkSettings network = settings.network();
        boolean shared = settings.media().turnTcp().filter(TurnTcpSettings::sharesTlsPort).isPresent();
        List<Door> doors = new ArrayList<>();
        doors.add(new Door("signaling_port", network.signalingAddress(), network.signalingPort(),
                at -> HttpPort.bind(system, at, signalingHttp, signalingLimits, entrance, null, signaling)));
        settings.tls().signalingPort().ifPresent(port -> doors.add(new Door("signaling_tls_port",
                network.listenAddress(), port,
                at -> HttpPort.bind(system, at, signalingHttp, signalingLimits, entrance,
                        new TlsPort(tls, settings.tls().proxyProtocol(), shared ? node::acceptTurn : null),
                        signaling))));
        doors.add(new Door("api_port", network.apiAddress(), network.apiPort(),
                at -> HttpPort.bind(system, at, http, API_LIMITS, entrance, null, apiRoute::answer)));
        return open(doors, List.of()).thenApply(HttpServers::new);
    }

    /** One after the other; if one cannot be had, those before are closed again. */
    private static CompletionStage<List<HttpPort>> open(List<Door> doors, List<HttpPort> opened) {
        if (opened.size() == doors.size()) {
            return CompletableFuture.completedStage(opened);
        }
        return doors.get(opened.size()).open().handle((port, failure) -> {
            if (failure != null) {
                return all(opened, HttpPort::unbind)
                        .thenCompose(done -> CompletableFuture.<List<HttpPort>>failedStage(failure));
            }
            List<HttpPort> more = new ArrayList<>(opened);
            more.add(port);
            return open(doors, more);
        }).thenCompose(stage -> stage);
    }

    private static CompletionStage<Void> all(List<HttpPort> ports, Function<HttpPort, CompletionStage<Void>> action) {
        return CompletableFuture.allOf(ports.stream().map(port -> action.apply(port).toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }

    /** Takes no more connections; those there are stay. */
    public CompletionStage<Void> stopAccepting() {
        return all(ports, HttpPort::unbind);
    }

    /** Ends what is still connected, within a second or so. */
    public CompletionStage<Void> close() {
        return all(ports, port -> port.terminate(CLOSE_DEADLINE));
    }

    /** A port to be opened; if it cannot be had, the operator is told the setting. */
    private record Door(String key, InetAddress address, int port,
            Function<InetSocketAddress, CompletionStage<HttpPort>> bind) {
        CompletionStage<HttpPort> open() {
            InetSocketAddress at = new InetSocketAddress(address, port);
            return bind.apply(at).handle((bound, failure) -> {
                if (failure != null) {
                    throw new CompletionException(new PortInUseException(key, at, failure));
                }
                return bound;
            });
        }
    }

    /**
     * Addresses are read leniently: people type {@code {"a":1}} into them, and browsers leave the brackets as they are. Load balancers speak
     * HTTP/1.0, which knows no Host header: Akka refuses who has none unless it is given a name for him, and nobody has this one (RFC 2606).
     */
    private static String config(String version) {
        return String.format(Locale.ROOT, """
                akka.http.server {
                  server-header = "Starling/%s"
                  backlog = 1024
                  default-host-header = "unnamed.invalid"
                  request-timeout = 60 s
                  linger-timeout = 5 s
                  transparent-head-requests = on
                  parsing.uri-parsing-mode = relaxed
                  parsing.max-content-length = %d
                  # Browsers send all cookies of the domain, and a proxy may put each on its own line.
                  parsing.max-header-count = 256
                  parsing.max-header-value-length = 32k
                  # A redirected WHIP request has its token in the URL.
                  parsing.max-uri-length = 10k
                  parsing.illegal-header-warnings = off
                  parsing.error-logging-verbosity = off
                  parsing.illegal-response-header-value-processing-mode = ignore
                }
                """, version, ApiRoute.MAX_BODY_BYTES);
    }
}
