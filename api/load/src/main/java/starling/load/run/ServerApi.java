package starling.load.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The server's HTTP API, with the token of the environment if there is one. Thread safe. */
public final class ServerApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final URI url;
    /** Follows the server's redirects to the node that a connection is on. */
    private final HttpClient http = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();

    public ServerApi(URI url) {
        this.url = url;
    }

    /** @param body empty: none is sent, as operations without parameters refuse any */
    public CompletableFuture<HttpResponse<String>> call(String target, ObjectNode body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url).timeout(TIMEOUT).header("x-sora-target", target)
                .POST(HttpRequest.BodyPublishers.ofString(body.isEmpty() ? "" : body.toString()));
        String token = System.getenv("STARLING_API_TOKEN");
        return http.sendAsync((token == null ? request : request.header("Authorization", "Bearer " + token)).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
