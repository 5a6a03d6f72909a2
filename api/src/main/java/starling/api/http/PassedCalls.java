package starling.api.http;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.headers.RawHeader;
import akka.japi.Pair;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import starling.api.operation.ApiAnswer;
import starling.api.operation.TargetDispatcher;
import starling.cluster.ClusterNode;

/**
 * Operations that the operator's page calls at {@value #PATH} and that are another node's to answer: this node asks that one, with the
 * caller's token. A browser follows no redirect to another origin with it, and often reaches only one node. Any thread may call.
 *
 * @param self the name of this node
 * @param nodes of the cluster, as known now: nobody else is asked
 */
record PassedCalls(TargetDispatcher dispatcher, String self, Supplier<List<ClusterNode>> nodes, ActorSystem<?> system) {
    static final String PATH = "/cluster/call";

    /** Which node is meant, where the operation itself does not tell. */
    private static final String NODE = "node";
    private static final String PASSED = "passed";
    /** A connection that has moved is found by way of the node where it began. */
    private static final int MOST_REDIRECTS = 2;
    private static final long PATIENCE_MILLIS = 15_000;
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    CompletionStage<HttpResponse> call(HttpRequest request, String target, Optional<byte[]> body, String caller) {
        Query query = request.getUri().query();
        String meant = query.getOrElse(NODE, self);
        HttpRequest call = HttpRequest.POST("/").addHeader(RawHeader.create("x-sora-target", target))
                .addHeaders(request.getHeader("authorization").stream().toList())
                .withEntity(ContentTypes.APPLICATION_JSON, body.orElse(new byte[0]));
        if (meant.equals(self)) {
            return dispatcher.call(target, body, caller)
                    .thenCompose(answer -> follow(JsonResponse.of(answer), call, MOST_REDIRECTS));
        }
        // Other operations find their node by themselves, and some write down who has called.
        if (!target.endsWith("Drain")) {
            return unreachable(NODE + ": with " + target, "only with the operations of a drain");
        }
        // It says whom it means: two nodes may have been given one URL, and the wrong one must not be drained.
        if (query.get(PASSED).isPresent()) {
            return unreachable("cluster_api_url of " + meant + " leads to " + self, "a URL of its own for each node");
        }
        Query naming = Query.create(Pair.create(NODE, meant), Pair.create(PASSED, "1"));
        return apiUrls().filter(node -> node.getKey().equals(meant)).findFirst()
                .map(node -> send(call.withUri(Uri.create(node.getValue().replaceFirst("/?$", PATH)).query(naming))))
                .orElseGet(() -> unreachable("the node is not connected, or has no cluster_api_url",
                        "a node that ListClusterNodes tells with one"));
    }

    private CompletionStage<HttpResponse> follow(HttpResponse answer, HttpRequest call, int redirects) {
        if (answer.status().intValue() != 307) {
            return CompletableFuture.completedStage(answer);
        }
        String location = answer.getHeader("location").map(header -> header.value()).orElse("");
        return redirects > 0 && apiUrls().anyMatch(node -> node.getValue().equals(location))
                ? send(call.withUri(location)).thenCompose(next -> follow(next, call, redirects - 1))
                : unreachable(location + " does not answer for it", "a cluster_api_url of its own for each node");
    }

    private CompletionStage<HttpResponse> send(HttpRequest call) {
        String url = call.getUri().query(Query.EMPTY).toString();
        return Http.get(system).singleRequest(call)
                .thenCompose(answer -> answer.toStrict(PATIENCE_MILLIS, MAX_ANSWER_BYTES, system)).toCompletableFuture()
                .orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .thenApply(answer -> switch (answer.status().intValue()) {
                    case 200, 400 -> HttpResponse.create().withStatus(answer.status()).withEntity(answer.entity());
                    case 307 -> answer;
                    default -> refusal(url + " answers " + answer.status(),
                            "a node of this version with the same api_token; else ask on its own page");
                }).exceptionally(failure -> refusal(url + " has not answered this node",
                        "a cluster_api_url that the other nodes reach; else ask on that node's own page"));
    }

    private Stream<Map.Entry<String, String>> apiUrls() {
        return nodes.get().stream().filter(ClusterNode::connected)
                .flatMap(node -> node.details().stream()
                        .map(details -> Map.entry(node.nodeName(), details.urls().clusterApiUrl())))
                .filter(node -> !node.getValue().isEmpty());
    }

    private static CompletionStage<HttpResponse> unreachable(String what, String expected) {
        return CompletableFuture.completedStage(refusal(what, expected));
    }

    private static HttpResponse refusal(String what, String expected) {
        return JsonResponse.of(ApiAnswer.unreachable(what + " (expected: " + expected + ")"));
    }
}
