package starling.api.invite;

import com.nimbusds.jose.util.DefaultResourceRetriever;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import starling.api.outgoing.OutgoingProxy;
import starling.api.tls.ClientTls;
import starling.api.tls.PemFile;
import starling.core.settings.ProxySettings;

/** Downloads a JWK set, without redirects. Unlike {@code java.net.http}, Nimbus's client accepts hosts with an underscore. */
final class JwksClient extends DefaultResourceRetriever {
    private static final int TIMEOUT_MILLIS = 5000;
    private static final int MAX_BYTES = 256 * 1024;

    private final URI url;
    private final Optional<OutgoingProxy> proxy;

    /** @throws IOException if the CA file cannot be used; with one line for the operator */
    JwksClient(URI url, Optional<String> caFile, Optional<ProxySettings> proxy) throws IOException {
        super(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_BYTES, true, caFile.isEmpty()
                ? null
                : ClientTls.trusting(new PemFile("invitation_jwks_tls_verify_cacert_file", caFile.get()))
                        .getSocketFactory());
        this.url = url;
        this.proxy = proxy.filter(given -> given.appliesTo(url)).map(OutgoingProxy::new);
    }

    /** Runs on a thread of its own, because the client and the name lookup block. */
    CompletableFuture<InvitationKeys> download() {
        CompletableFuture<InvitationKeys> keys = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                keys.complete(new InvitationKeys(JwkKeys.parse(retrieveResource(url.toURL()).getContent(), true)));
            } catch (FileNotFoundException e) {
                keys.completeExceptionally(new IOException("HTTP 404 or 410", e));
            } catch (IOException | RuntimeException e) {
                keys.completeExceptionally(proxy.isPresent() ? proxy.get().explain(e) : e);
            }
        }, "invitation-jwks");
        thread.setDaemon(true);
        thread.start();
        return keys;
    }

    @Override
    protected HttpURLConnection openHTTPConnection(URL target) throws IOException {
        HttpURLConnection connection = proxy.isPresent()
                ? proxy.get().open(url)
                : (HttpURLConnection) target.openConnection(Proxy.NO_PROXY);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "application/jwk-set+json, application/json");
        return connection;
    }
}
