package starling.api.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import starling.api.outgoing.HttpClients;
import starling.api.outgoing.LimitedBody;
import starling.api.outgoing.OutgoingProxy;
import starling.api.tls.ClientTls;
import starling.core.json.Json;
import starling.core.settings.WebhookSettings;
import starling.core.settings.WebhookTlsSettings;
import starling.media.port.Threads;

/**
 * Posts JSON to URLs of the configuration, HTTP/1.1, no redirects. Only {@link OutgoingProxy} repeats a request, after a stale
 * connection. Any thread may call; nothing blocks. Never more than a fixed number of requests wait for their answers.
 */
public final class WebhookClient implements AutoCloseable {
    /** No answer of an application comes near. */
    public static final int MAX_ANSWER_BYTES = 1 << 20;
    /** 500 requests per second against a receiver that hangs for 8 s. Each may hold a socket. */
    static final int MAX_OUTSTANDING = 4096;
    private static final int THREADS = 4;

    private final HttpClient.Builder builder;
    /** A direct and a proxied one, each made for its first request: it has a thread of its own and takes a while, and many nodes have no webhook. */
    private final Map<ProxySelector, HttpClient> clients = new HashMap<>();
    private final Optional<OutgoingProxy> proxy;
    private final ThreadPoolExecutor threads;
    private final int maxOutstanding;
    private final Semaphore places;
    private final Duration timeout;
    private final Optional<String> authorization;
    private final WebhookSigner signer;
    private final Map<Object, CompletableFuture<WebhookAnswer>> waiting = new ConcurrentHashMap<>();

    /** @throws IOException if a file of the settings cannot be used; the message is one line for the operator */
    public WebhookClient(WebhookSettings settings) throws IOException {
        this(settings, MAX_OUTSTANDING);
    }

    /** @param maxOutstanding requests that may wait for their answers at the same time */
    public WebhookClient(WebhookSettings settings, int maxOutstanding) throws IOException {
        this.maxOutstanding = maxOutstanding;
        places = new Semaphore(maxOutstanding);
        timeout = settings.responseTimeout();
        signer = new WebhookSigner(settings.signingSecrets(), InstantSource.system());
        authorization = settings.basic().map(basic -> HttpClients.basicAuthorization(basic.userId(), basic.password()));
        proxy = settings.proxy().map(OutgoingProxy::new);
        // The queue holds a few tasks for each outstanding request at most.
        threads = new ThreadPoolExecutor(THREADS, THREADS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                Threads.daemon("webhook"));
        threads.allowCoreThreadTimeOut(true);
        builder = HttpClients.builder().version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER).executor(threads);
        new ClientTls(ClientTls.WEBHOOKS, settings.tls()).context().ifPresent(builder::sslContext);
    }

    /** A single client would select the proxy by the resolved address of a name such as {@code shop_backend}. */
    private synchronized HttpClient client(URI url) {
        ProxySelector route = proxy.isPresent() && proxy.get().appliesTo(url)
                ? proxy.get()
                : HttpClient.Builder.NO_PROXY;
        return clients.computeIfAbsent(route, selector -> builder.proxy(selector).build());
    }

    /** Every mistake in the files that the settings name, a line each for the operator; empty: they can be used. */
    public static List<String> problems(WebhookTlsSettings settings) {
        return new ClientTls(ClientTls.WEBHOOKS, settings).problems();
    }

    /** Requests that may wait for their answers at the same time, of all who ask. */
    int maxOutstanding() {
        return maxOutstanding;
    }

    /**
     * Sends a body and completes with the whole answer, on a thread that must not be blocked. Fails with
     * {@link WebhookException}; a status other than 2xx is an answer, too. Who does not want the answer any more completes the
     * future himself.
     */
    public CompletableFuture<WebhookAnswer> post(URI url, Map<String, String> headers, ObjectNode body) {
        byte[] bytes = Json.bytes(body);
        HttpRequest.Builder request = HttpRequest.newBuilder().header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(bytes));
        headers.forEach(request::header);
        signer.headers(body, bytes).forEach(request::header);
        authorization.ifPresent(value -> request.header("authorization", value));
        HttpClient sender;
        try {
            sender = client(url);
        } catch (UncheckedIOException e) { // no file descriptor is left, for example; the next request tries again
            return CompletableFuture.failedFuture(exception(e));
        }
        if (!places.tryAcquire()) {
            return CompletableFuture.failedFuture(new WebhookException(WebhookException.Kind.OVERLOADED,
                    "too many requests wait for their answers"));
        }
        CompletableFuture<HttpResponse<byte[]>> exchange = OutgoingProxy.sendAsync(sender, request, url,
                response -> new LimitedBody(MAX_ANSWER_BYTES));
        CompletableFuture<WebhookAnswer> timed = exchange
                .thenApply(response -> new WebhookAnswer(response.statusCode(), response.body()))
                .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
        CompletableFuture<WebhookAnswer> result = new CompletableFuture<>();
        Object place = new Object();
        waiting.put(place, result);
        timed.whenComplete((answer, failure) -> {
            waiting.remove(place);
            places.release();
            if (failure == null) {
                result.complete(answer);
                return;
            }
            exchange.cancel(true);
            result.completeExceptionally(exception(failure));
        });
        result.whenComplete((answer, failure) -> timed.cancel(true));
        return result;
    }

    private WebhookException exception(Throwable failure) {
        Throwable cause = Threads.unwrap(failure);
        if (cause instanceof TimeoutException) {
            return new WebhookException(WebhookException.Kind.TIMEOUT,
                    "no answer within " + timeout.toMillis() + " ms");
        }
        for (Throwable part = cause; part != null; part = part.getCause()) {
            if (part instanceof LimitedBody.TooLargeException) {
                return new WebhookException(WebhookException.Kind.TOO_LARGE, part.getMessage());
            }
            if (part instanceof SSLException) {
                return new WebhookException(WebhookException.Kind.TLS, part.getMessage());
            }
        }
        return new WebhookException(WebhookException.Kind.UNREACHABLE, cause.toString());
    }

    /** Who still waits for an answer gets none. */
    @Override
    public void close() {
        waiting.values().forEach(result -> result.completeExceptionally(WebhookException.stopped()));
        threads.shutdownNow();
    }
}
