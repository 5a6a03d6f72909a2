package starling.api.outgoing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import starling.core.settings.IpLiteral;
import starling.core.settings.UrlHost;

/**
 * Makes the JDK's HTTP client reach every {@link UrlHost}. That client refuses names such as {@code shop_backend}, so their requests go to
 * the resolved address and carry the name in {@code Host}.
 */
public final class HttpClients {
    static {
        // The JDK reads these once, when the process first uses its client.
        System.getProperties().merge("jdk.httpclient.allowRestrictedHeaders", "host",
                (given, host) -> given + "," + host);
        // Idle connections close before common receivers close them (Node.js: 5 s), which would lose a request. The default is 20 min.
        System.getProperties().putIfAbsent("jdk.httpclient.keepalive.timeout", "2");
        // The default keeps outgoing_proxy_password out of CONNECT requests, so no https URL could be reached.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    private HttpClients() {}

    /** Every client of the process starts here, so that the first one finds the properties set. */
    public static HttpClient.Builder builder() {
        return HttpClient.newBuilder();
    }

    /** The header value of RFC 7617. */
    public static String basicAuthorization(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Sets the URL of a request. May block to resolve the name. */
    public static HttpRequest build(HttpRequest.Builder request, URI url) throws IOException {
        if (url.getHost() != null) {
            return request.uri(url).build();
        }
        UrlHost host = UrlHost.of(url).orElseThrow(() -> new IOException(url + " has no host"));
        return request.uri(host.replaceIn(url, IpLiteral.host(InetAddress.getByName(host.name()))))
                .version(HttpClient.Version.HTTP_1_1).setHeader("host", url.getRawAuthority()).build();
    }

    /** Like {@link HttpClient#sendAsync}: never blocks, and cancelling the result ends the exchange. The client needs an executor. */
    public static <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpClient client, HttpRequest.Builder request,
            URI url,
            HttpResponse.BodyHandler<T> body) {
        if (url.getHost() != null) {
            return client.sendAsync(request.uri(url).build(), body);
        }
        CompletableFuture<HttpResponse<T>> result = new CompletableFuture<>();
        try {
            client.executor().orElseThrow().execute(() -> {
                try {
                    HttpRequest resolved = build(request, url);
                    if (!result.isDone()) {
                        link(client.sendAsync(resolved, body), result);
                    }
                } catch (IOException | RuntimeException e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(e);
        }
        return result;
    }

    private static <T> void link(CompletableFuture<T> exchange, CompletableFuture<T> result) {
        exchange.whenComplete((response, failure) -> {
            if (failure == null) {
                result.complete(response);
            } else {
                result.completeExceptionally(failure);
            }
        });
        result.whenComplete((response, failure) -> exchange.cancel(true));
    }
}
