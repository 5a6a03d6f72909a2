package starling.server;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.NullMarked;
import starling.server.Failure.Outcome;

/** Sends a call to one node and follows its redirects within the cluster. Thread-safe. */
@NullMarked
final class Transport {
    private static final int MAX_REDIRECTS = 3;
    private static final Duration SLOW = Duration.ofSeconds(40);
    /** After these errors, a part of the cluster may have run the command. */
    private static final Set<String> UNDECIDED = Set.of("ClusterNodeUnreachable", "ClusterOutcomeUnknown",
            "ClusterJoinTimeout", "ClusterNoMajority", "ClusterNodeNotReady");

    final List<String> urls;
    private final String token;
    private final Duration timeout;
    private final int maxResponseBytes;
    private final HttpClient http;
    private volatile List<String> listed = List.of();

    Transport(List<String> urls, String token, Duration timeout, int maxResponseBytes) {
        if (urls.isEmpty() || !urls.stream().allMatch(Transport::isNodeUrl)) {
            throw new IllegalArgumentException("urls: invalid (expected: one or more like http://10.0.0.1:3000,"
                    + " without password, query or _ in the host)");
        }
        if (!token.matches("[!-~]*")) {
            throw new IllegalArgumentException("token: invalid (expected: the api_token, without spaces or line ends)");
        }
        if (timeout.toMillis() < 1) {
            throw new IllegalArgumentException("timeout: " + timeout + " (expected: at least 1 ms)");
        }
        if (maxResponseBytes < 1) {
            throw new IllegalArgumentException("maxResponseBytes: " + maxResponseBytes + " (expected: at least 1)");
        }
        this.maxResponseBytes = maxResponseBytes;
        this.urls = urls.stream().map(Transport::withSlash).toList();
        this.token = token;
        this.timeout = timeout;
        // The connect timeout expires first, and so proves that nothing was sent.
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(timeout.dividedBy(2)).build();
    }

    private static boolean isNodeUrl(String url) {
        try {
            return url.matches("https?://[^@?#]+") && URI.create(url).getHost() != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String withSlash(String url) {
        return url.endsWith("/") ? url : url + "/";
    }

    /** Skips a node that hangs before it gets a command, and one outside its cluster, which knows only its own clients. */
    void checkReady(String node) throws Failure {
        HttpResponse<byte[]> reply = send(HttpRequest.newBuilder(URI.create(node + "health")).build(), timeout,
                Outcome.UNSENT);
        String state = Json.parse(reply.body()).path("state").asText(Integer.toString(reply.statusCode()));
        if (!state.equals("ready")) {
            throw new Failure("NotReady", Outcome.UNSENT, reply.uri() + ": " + state + " (expected: the state ready)");
        }
    }

    <T> T call(String first, Operations.Operation operation, String body, TypeReference<T> type) throws Failure {
        String node = first;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            HttpResponse<byte[]> reply = send(post(node, operation.target(), body),
                    operation.slow() ? timeout.plus(SLOW) : timeout, Outcome.UNKNOWN);
            if (reply.statusCode() != 307) {
                return result(node, reply.statusCode(), Json.parse(reply.body()), type);
            }
            String next = withSlash(reply.headers().firstValue("location").orElse(""));
            if (!urls.contains(next) && !isListed(node, next)) {
                throw new Failure("BadRedirect", Outcome.UNSENT,
                        node + " redirects to " + (isNodeUrl(next) ? next : "an invalid URL")
                                + " (expected: one of this client's URLs, or the cluster_api_url of a connected node,"
                                + " and no change from https to http)");
            }
            node = next;
        }
        throw new Failure("BadRedirect", Outcome.UNSENT,
                node + ": a redirect loop (expected: each node's own URL in its cluster_api_url)");
    }

    boolean isListed(String from, String to) throws Failure {
        if (!isNodeUrl(to) || from.startsWith("https:") && !to.startsWith("https:")) {
            return false;
        }
        if (!listed.contains(to)) {
            listed = Json.parse(send(post(from, "Sora_20211215.ListClusterNodes", ""), timeout, Outcome.UNSENT).body())
                    .findValuesAsText("cluster_api_url").stream().map(Transport::withSlash).toList();
        }
        return listed.contains(to);
    }

    private HttpRequest post(String node, String target, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node)).header("x-sora-target", target)
                .header("content-type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
        return (token.isEmpty() ? request : request.header("authorization", "Bearer " + token)).build();
    }

    /** @param onceConnected the call's outcome if this request fails after it may have been sent */
    private HttpResponse<byte[]> send(HttpRequest request, Duration limit, Outcome onceConnected) throws Failure {
        // The timeout of HttpRequest would not cover the body of the response.
        CompletableFuture<HttpResponse<byte[]>> reply = http.sendAsync(request,
                head -> new BoundedBody(maxResponseBytes));
        try {
            return reply.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new Failure("Timeout", onceConnected,
                    request.uri() + ": no response within " + limit.toMillis() + " ms");
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof BoundedBody.TooLongException) {
                throw new Failure("BadResponse", onceConnected, request.uri() + ": a response of more than "
                        + maxResponseBytes
                        + " bytes (expected: a shorter one; check the URL, or raise maxResponseBytes)");
            }
            boolean late = cause instanceof HttpConnectTimeoutException;
            boolean unsent = late || cause instanceof ConnectException || cause instanceof SSLHandshakeException;
            throw new Failure(late ? "Timeout" : "Unreachable", unsent ? Outcome.UNSENT : onceConnected,
                    request.uri() + ": " + cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("Interrupted", onceConnected, request.uri().toString());
        } finally {
            reply.cancel(true);
        }
    }

    private static <T> T result(String node, int status, JsonNode json, TypeReference<T> type) throws Failure {
        if (status == 200 && !json.isMissingNode()) {
            try {
                return Json.MAPPER.convertValue(json, type);
            } catch (IllegalArgumentException e) {
                throw new Failure("BadResponse", Outcome.UNKNOWN,
                        node + ": other JSON (expected: " + type.getType() + ")");
            }
        }
        String code = json.path("error_type").asText();
        if (code.isEmpty()) {
            throw new Failure("BadResponse", Outcome.UNKNOWN,
                    node + ": status " + status + " (expected: JSON from a node's api_port)");
        }
        // The rest of a parameter error repeats the request, which may hold secrets.
        JsonNode reason = json.at(json.path("error_reason").isArray() ? "/error_reason/0" : "/error_reason");
        String detail = reason.has("path")
                ? reason.path("error").asText() + " " + reason.path("path")
                : reason.path("message").asText("status " + status);
        throw new Failure(code, status >= 500 || UNDECIDED.contains(code) ? Outcome.UNKNOWN : Outcome.REFUSED,
                node + ": " + detail);
    }
}
