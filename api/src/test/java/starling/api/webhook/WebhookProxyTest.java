package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.api.outgoing.ProxyCase;
import starling.core.json.Json;
import starling.core.settings.ProxySettings;
import starling.core.settings.WebhookSettings;
import starling.core.settings.WebhookTlsSettings;

class WebhookProxyTest extends ProxyCase {
    @Override
    protected void call(Optional<ProxySettings> proxy) throws Exception {
        post(target.url(), caFile(), proxy, 1);
    }

    @Override
    protected String authorization() {
        return "Basic";
    }

    /** Tinyproxy closes the connection after each response, without saying so. */
    @Test
    void shouldPostManyInARow() throws Exception {
        listen(false);

        assertDoesNotThrow(() -> post(target.url(), caFile(), proxy(port, "secret", List.of()), 300));
    }

    /** Maven allows basic authentication for tunnels in the JVM of the tests. */
    @Test
    @Tag("slow")
    void shouldAuthenticateATunnelInAJvmWithoutOptions() throws Exception {
        listen(true);
        Process client = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                WebhookProxyTest.class.getName(), target.url().toString(), caFile().orElseThrow(),
                Integer.toString(port)).redirectErrorStream(true).start();

        String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, client.waitFor(), output);
    }

    public static void main(String[] args) throws Exception {
        post(URI.create(args[0]), Optional.of(args[1]), proxy(Integer.parseInt(args[2]), "secret", List.of()), 1);
    }

    private static void post(URI url, Optional<String> caFile, Optional<ProxySettings> proxy, int requests)
            throws Exception {
        try (WebhookClient client = new WebhookClient(new WebhookSettings("label", Optional.empty(), false,
                Optional.empty(), Optional.empty(), Optional.empty(), false, Duration.ofMinutes(1),
                Optional.of(new WebhookSettings.BasicAuthentication("sora", "own")),
                new WebhookTlsSettings(caFile, Optional.empty(), Optional.empty()), List.of(), proxy))) {
            for (int i = 0; i < requests; i++) {
                int status = client.post(url, Map.of(), Json.object()).get().status();
                if (status != 200) {
                    throw new IOException("HTTP " + status);
                }
            }
        }
    }
}
