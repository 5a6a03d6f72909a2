package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.core.settings.WebhookTlsSettings;

/** Posts to a host whose name {@link URI} rejects, from a JVM with its own hosts file. */
@Tag("slow")
class ContainerNameTest {
    @Test
    void shouldPostToAHostWithAnUnderscoreAndReportAnUnknownOne(@TempDir Path dir) throws Exception {
        Path hosts = Files.writeString(dir.resolve("hosts"), "127.0.0.1 shop_backend\n");
        try (WebhookReceiver receiver = new WebhookReceiver()) {
            String authority = "shop_backend:" + receiver.url().getPort();
            Process client = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts, "-cp",
                    System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                    ContainerNameTest.class.getName(), "http://" + authority + "/hook", "http://other_backend/")
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();

            assertEquals("200\nUNREACHABLE\n",
                    new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            assertEquals(authority, receiver.next().headers().getFirst("host"));
        }
    }

    public static void main(String[] urls) throws Exception {
        try (WebhookClient client = new WebhookClient(
                WebhookClientTest.settings(Duration.ofMinutes(1), WebhookTlsSettings.SYSTEM))) {
            for (String url : urls) {
                System.out.println(client.post(URI.create(url), Map.of(), JsonNodeFactory.instance.objectNode())
                        .handle((answer, failure) -> failure instanceof WebhookException refused
                                ? refused.kind().name()
                                : Integer.toString(answer.status()))
                        .get());
            }
        }
    }
}
