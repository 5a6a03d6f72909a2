package starling.api.outgoing;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import starling.core.settings.ProxySettings;
import starling.media.port.Threads;

/** Sends requests through {@code outgoing_proxy_url}. Thread safe. */
@NullMarked
public final class OutgoingProxy extends ProxySelector {
    private static final int MAX_ATTEMPTS = 5;

    private final ProxySettings settings;

    public OutgoingProxy(ProxySettings settings) {
        this.settings = settings;
    }

    public boolean appliesTo(URI url) {
        return settings.appliesTo(url);
    }

    @Override
    public List<Proxy> select(URI url) {
        return List.of(appliesTo(url) ? new Proxy(Proxy.Type.HTTP, settings.address()) : Proxy.NO_PROXY);
    }

    @Override
    public void connectFailed(URI url, SocketAddress proxy, IOException failure) {
        // The request fails: there is no second proxy, and no fallback to a direct connection.
    }

    /** Like {@link HttpClients#sendAsync}, but through the client's proxy if that is an {@code OutgoingProxy} and applies to the URL. */
    public static <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpClient client, HttpRequest.Builder request,
            URI url, HttpResponse.BodyHandler<T> body) {
        return client.proxy().orElse(null) instanceof OutgoingProxy proxy && proxy.appliesTo(url)
                ? proxy.sendProxied(client, request.uri(url), body)
                : HttpClients.sendAsync(client, request, url, body);
    }

    private <T> CompletableFuture<HttpResponse<T>> sendProxied(HttpClient client, HttpRequest.Builder request,
            HttpResponse.BodyHandler<T> body) {
        // With an Authenticator, older JDKs would remove the request's own Authorization header.
        settings.credentials().ifPresent(own -> request.header("proxy-authorization",
                HttpClients.basicAuthorization(own.user(), own.password())));
        CompletableFuture<HttpResponse<T>> result = new CompletableFuture<>();
        send(client, request.build(), body, result, 1);
        return result;
    }

    private <T> void send(HttpClient client, HttpRequest request, HttpResponse.BodyHandler<T> body,
            CompletableFuture<HttpResponse<T>> result, int attempt) {
        AtomicBoolean answered = new AtomicBoolean();
        CompletableFuture<HttpResponse<T>> exchange = client.sendAsync(request, head -> {
            answered.set(true);
            return body.apply(head);
        });
        var unusedCancel = result.whenComplete((response, failure) -> exchange.cancel(true));
        var unused = exchange.whenComplete((response, failure) -> {
            if (failure != null && !answered.get() && !result.isDone() && attempt < MAX_ATTEMPTS
                    && wasStale(request, Threads.unwrap(failure))) {
                send(client, request, body, result, attempt + 1);
            } else if (failure != null) {
                result.completeExceptionally(explain(Threads.unwrap(failure)));
            } else if (response.statusCode() == HttpURLConnection.HTTP_PROXY_AUTH) {
                result.completeExceptionally(explain(new IOException("HTTP 407")));
            } else {
                result.complete(response);
            }
        });
    }

    /**
     * Tinyproxy closes a connection after each response without saying so, and the JDK may reuse it. Outside a tunnel, a proxy reports a
     * failed target with a status, so a request without any response was not forwarded. Uploads have their own retries.
     */
    private static boolean wasStale(HttpRequest request, Throwable failure) {
        return request.method().equals("POST") && "http".equalsIgnoreCase(request.uri().getScheme())
                && failure instanceof IOException
                && !(failure instanceof ConnectException || failure instanceof HttpTimeoutException);
    }

    /** Adds the proxy and the remedy to the failure of a request that used it. */
    private IOException explain(Throwable failure) {
        return new IOException(
                failure + " through outgoing_proxy_url = http://" + settings.address().getHostString() + ":"
                        + settings.address().getPort() + " (check the proxy, its password and its rules)",
                failure);
    }
}
