package starling.api.http;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import starling.api.disk.DiskRoom;
import starling.api.operation.ApiAnswer;
import starling.api.operation.TargetDispatcher;
import starling.api.schema.TypedDescription;
import starling.cluster.node.NodeStatus;

/**
 * What can be read on {@code api_port}: for load balancers {@code /health} and {@code /ready}, open to everybody; for tools
 * {@code /openapi.json}, for Prometheus {@code /metrics}, for people the {@link OperatorPages}. Any thread may call.
 */
final class ReadRoute {
    private static final Set<HttpMethod> METHODS = Set.of(HttpMethods.GET, HttpMethods.HEAD, HttpMethods.OPTIONS);
    private static final ContentType METRICS_TYPE = ContentTypes.parse("text/plain; version=0.0.4; charset=utf-8");

    private final TargetDispatcher dispatcher;
    private final Supplier<NodeStatus> status;
    private final Supplier<List<DiskRoom>> disks;
    private final Supplier<String> metrics;
    private final OperatorPages operatorPages;
    private final ClusterPage clusterPage;
    private final RecordingsPage recordings;
    private final ApiToken token;
    private final WebPages pages;

    ReadRoute(TargetDispatcher dispatcher, Supplier<NodeStatus> status, Supplier<List<DiskRoom>> disks,
            Supplier<String> metrics, OperatorPages operatorPages, ClusterPage clusterPage, RecordingsPage recordings,
            ApiToken token, WebPages pages) {
        this.dispatcher = dispatcher;
        this.status = status;
        this.disks = disks;
        this.metrics = metrics;
        this.operatorPages = operatorPages;
        this.clusterPage = clusterPage;
        this.recordings = recordings;
        this.token = token;
        this.pages = pages;
    }

    /** OPTIONS is answered like GET: load balancers ask by either. */
    CompletionStage<HttpResponse> answer(HttpRequest request) {
        if (!METHODS.contains(request.method())) {
            return done(SignalingRoute.notFound());
        }
        return switch (request.getUri().path()) {
            case "/health" -> done(JsonResponse.of(200, describe(request, status.get())));
            case "/ready" -> {
                NodeStatus now = status.get();
                yield done(JsonResponse.of(now.ready() ? 200 : 503, describe(request, now)));
            }
            case "/openapi.json", ClientDescription.PATH, TypedDescription.PATH -> inside(request);
            case "/metrics", ClusterPage.STATE_PATH -> inside(request);
            case RecordingsPage.CHANNELS_PATH, RecordingsPage.NEWEST_PATH, RecordingsPage.FILES_PATH -> inside(request);
            default -> request.getUri().path().startsWith(RecordingsPage.FILE_PATH)
                    ? recordings.file(request)
                    : done(operatorPages.answer(request.getUri().path()).orElseGet(SignalingRoute::notFound));
        };
    }

    /** With a token, for those who show it. Without one Prometheus may know the node by any name: nothing there is of people. */
    private CompletionStage<HttpResponse> inside(HttpRequest request) {
        if (!pages.mayAsk(request)) {
            return done(JsonResponse.of(ApiAnswer.foreignOrigin()));
        }
        if (!token.admits(request)) {
            return done(JsonResponse.unauthorized());
        }
        return switch (request.getUri().path()) {
            case "/openapi.json" -> done(JsonResponse.of(200, description(request)));
            case ClientDescription.PATH -> done(JsonResponse.of(200, ClientDescription.of(description(request))));
            case TypedDescription.PATH -> done(JsonResponse.of(200,
                    TypedDescription.of(ClientDescription.of(description(request)), dispatcher::extensions)));
            case "/metrics" -> done(HttpResponse.create().withEntity(
                    HttpEntities.create(METRICS_TYPE, metrics.get().getBytes(StandardCharsets.UTF_8))));
            default -> isInsider(request)
                    ? known(request).thenApply(known -> JsonResponse.of(200, known))
                    : done(JsonResponse.of(ApiAnswer.foreignHost()));
        };
    }

    /**
     * The API is where its description came from, whatever the caller had to go through. Who came straight is told the whole address: programs are
     * made from descriptions that were saved.
     */
    private ObjectNode description(HttpRequest request) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().setAll((ObjectNode) dispatcher.description());
        json.putArray("servers").addObject().put("url",
                Forwarded.isPassedOn(request) ? "." : request.getUri().path("").query(Query.EMPTY).toString());
        return json;
    }

    /** What a page for people asks for. */
    private CompletionStage<ObjectNode> known(HttpRequest request) {
        return request.getUri().path().equals(ClusterPage.STATE_PATH) ? clusterPage.state() : recordings.tell(request);
    }

    private boolean isInsider(HttpRequest request) {
        return token.admits(request) && (token.asked() || pages.namesThisNode(request));
    }

    private ObjectNode describe(HttpRequest request, NodeStatus status) {
        ObjectNode json = JsonNodeFactory.instance.objectNode()
                .put("status", status.ready() ? "ready" : "not_ready")
                .put("state", status.state().name().toLowerCase(Locale.ROOT))
                .put("mode", status.mode().text());
        if (!status.ready()) {
            json.put("reason", reason(status));
        }
        if (isInsider(request)) {
            json.put("node_name", status.nodeName())
                    .put("connections", status.connections())
                    .put("max_connections", status.maxConnections())
                    .put("channels", status.channels());
            status.fault().ifPresent(fault -> json.put("fault", fault));
            status.advice().ifPresent(advice -> json.put("advice", advice));
            disks.get().stream().filter(DiskRoom::scarce)
                    .forEach(disk -> json.withArray("disk_scarce").add(disk.directory().key()));
        }
        return json;
    }

    /** Why newcomers are not served; the state alone may say that they are. */
    private static String reason(NodeStatus status) {
        if (status.state() != NodeStatus.State.READY) {
            return "the state is " + status.state().name().toLowerCase(Locale.ROOT);
        }
        return status.fault().isPresent()
                ? "something is broken: see fault"
                : "the mode is " + status.mode().text() + ": who is there stays, newcomers are not taken";
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}
