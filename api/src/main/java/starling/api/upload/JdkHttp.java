package starling.api.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import starling.api.outgoing.HttpClients;
import starling.api.outgoing.LimitedBody;
import starling.api.outgoing.OutgoingProxy;
import starling.core.settings.ProxySettings;

/**
 * Sends the SDK's requests by the JDK's HTTP client. Its own blocking clients have no time limit for writing and none for the size of an answer:
 * a storage that stops reading would hold them for ever. Follows no redirect.
 */
final class JdkHttp implements SdkHttpClient {
    /** A list of a thousand parts is a third of it. */
    private static final int MAX_ANSWER_BYTES = 1 << 20;
    /** A request is given the time that it needs on a line of 256 kbit/s. */
    private static final int SLOWEST_BYTES_PER_MILLI = 32;
    private static final Set<String> SET_BY_THE_CLIENT = Set.of("connection", "content-length", "expect", "host");

    private final HttpClient client;
    private final int maxMbps;
    private final Duration patience;

    /** @param patience for a request without a body */
    JdkHttp(Optional<SSLContext> tls, Optional<ProxySettings> proxy, int maxMbps, Duration patience) {
        HttpClient.Builder builder = HttpClients.builder().version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(patience);
        proxy.map(OutgoingProxy::new).ifPresent(builder::proxy);
        this.client = tls.map(builder::sslContext).orElse(builder).build();
        this.maxMbps = maxMbps;
        this.patience = patience;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return exchange(request);
            }

            @Override
            public void abort() {
                // Only the SDK's own timers ask for it, and none is set.
            }
        };
    }

    private HttpExecuteResponse exchange(HttpExecuteRequest asked) throws IOException {
        SdkHttpRequest head = asked.httpRequest();
        long length = head.firstMatchingHeader("Content-Length").map(Long::parseLong).orElse(0L);
        HttpRequest.Builder request = HttpRequest.newBuilder(head.getUri()).method(head.method().name(),
                asked.contentStreamProvider().filter(content -> length > 0)
                        .map(content -> BodyPublishers.fromPublisher(
                                BodyPublishers.ofInputStream(() -> new PacedStream(content.newStream(), maxMbps)),
                                length))
                        .orElseGet(BodyPublishers::noBody));
        head.forEachHeader((name, values) -> {
            if (!SET_BY_THE_CLIENT.contains(name.toLowerCase(Locale.ROOT))) {
                values.forEach(value -> request.header(name, value));
            }
        });
        HttpResponse<byte[]> answer = await(
                OutgoingProxy.sendAsync(client, request, head.getUri(), any -> new LimitedBody(MAX_ANSWER_BYTES)),
                patience.plusMillis(length / SLOWEST_BYTES_PER_MILLI));
        return HttpExecuteResponse.builder()
                .response(SdkHttpResponse.builder().statusCode(answer.statusCode()).headers(answer.headers().map())
                        .build())
                .responseBody(AbortableInputStream.create(new ByteArrayInputStream(answer.body()))).build();
    }

    private static <T> T await(CompletableFuture<T> answer, Duration limit) throws IOException {
        try {
            return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + limit.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        } finally {
            answer.cancel(true); // closes the connection of one that is not over
        }
    }

    @Override
    public void close() {
        // The client's threads are daemons, and end when nobody knows it any more.
    }
}
