package starling.api.invite;

import com.nimbusds.jose.util.DefaultResourceRetriever;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import starling.api.outgoing.HttpClients;
import starling.api.outgoing.LimitedBody;
import starling.api.outgoing.OutgoingProxy;
import starling.api.tls.ClientTls;
import starling.api.tls.PemFile;
import starling.core.settings.ProxySettings;

/**
 * Downloads a JWK set, without redirects. Direct downloads use Nimbus's client, which accepts hosts with an underscore. The others use the
 * same client as webhooks and uploads, so that the proxy sees the same credentials.
 */
final class JwksClient extends DefaultResourceRetriever {
    private static final int TIMEOUT_MILLIS = 5000;
    private static final int MAX_BYTES = 256 * 1024;
    private static final String ACCEPT = "application/jwk-set+json, application/json";

    private final URI url;
    private final Optional<HttpClient> proxied;

    /** @throws IOException if the CA file cannot be used; with one line for the operator */
    JwksClient(URI url, Optional<String> caFile, Optional<ProxySettings> proxy) throws IOException {
        this(caFile.isEmpty()
                ? Optional.empty()
                : Optional.of(ClientTls.trusting(new PemFile("invitation_jwks_tls_verify_cacert_file", caFile.get()))),
                url, proxy);
    }

    private JwksClient(Optional<SSLContext> tls, URI url, Optional<ProxySettings> proxy) {
        super(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_BYTES, true, tls.map(SSLContext::getSocketFactory).orElse(null));
        this.url = url;
        proxied = proxy.filter(given -> given.appliesTo(url)).map(given -> {
            HttpClient.Builder builder = HttpClients.builder().version(HttpClient.Version.HTTP_1_1)
                    .proxy(new OutgoingProxy(given));
            return tls.map(builder::sslContext).orElse(builder).build();
        });
    }

    /** Runs on a thread of its own, because the client and the name lookup block. */
    CompletableFuture<InvitationKeys> download() {
        CompletableFuture<InvitationKeys> keys = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                String text = proxied.isPresent()
                        ? throughProxy(proxied.get())
                        : retrieveResource(url.toURL()).getContent();
                keys.complete(new InvitationKeys(JwkKeys.parse(text, true)));
            } catch (FileNotFoundException e) {
                keys.completeExceptionally(new IOException("HTTP 404 or 410", e));
            } catch (ExecutionException e) {
                keys.completeExceptionally(e.getCause());
            } catch (IOException | InterruptedException | TimeoutException | RuntimeException e) {
                keys.completeExceptionally(e);
            }
        }, "invitation-jwks");
        thread.setDaemon(true);
        thread.start();
        return keys;
    }

    private String throughProxy(HttpClient client)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        CompletableFuture<HttpResponse<byte[]>> exchange = OutgoingProxy.sendAsync(client,
                HttpRequest.newBuilder().header("accept", ACCEPT), url, head -> new LimitedBody(MAX_BYTES));
        try {
            // As long as a direct download has to connect and to read.
            HttpResponse<byte[]> response = exchange.get(2L * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            if (response.statusCode() / 100 != 2) {
                throw new IOException("HTTP " + response.statusCode() + " through outgoing_proxy_url");
            }
            return new String(response.body(), StandardCharsets.UTF_8);
        } finally {
            exchange.cancel(true);
        }
    }

    @Override
    protected HttpURLConnection openHTTPConnection(URL target) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) target.openConnection(Proxy.NO_PROXY);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", ACCEPT);
        return connection;
    }
}
