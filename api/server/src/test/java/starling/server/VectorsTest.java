package starling.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;
import starling.server.model.GetModerationRequest;
import starling.server.model.Grant;
import starling.server.model.Model;
import starling.server.model.PushChannelRequest;

/** The cases of {@code vectors.json}, which all three libraries share. */
class VectorsTest {
    private final JsonNode vectors = Json.MAPPER.readTree(new File("vectors.json"));

    VectorsTest() throws IOException {}

    private Stream<DynamicTest> each(String kind, ThrowingConsumer<JsonNode> test) {
        return DynamicTest.stream(StreamSupport.stream(vectors.get(kind).spliterator(), false),
                vector -> vector.get("name").asText(), test);
    }

    private static <T extends Exception> T refusal(Class<T> type, Supplier<?> action) {
        T thrown = assertThrows(type, action::get);
        assertFalse(thrown.getMessage().contains("SECRET"), thrown.getMessage());
        return thrown;
    }

    @TestFactory
    Stream<DynamicTest> shouldSignTokens() {
        return each("tokens", vector -> {
            String key = vector.get("key").asText();
            long seconds = vector.get("seconds").asLong();
            Supplier<String> sign = () -> new TokenSigner(key)
                    .sign(Json.MAPPER.convertValue(vector.get("grant"), Grant.class), Duration.ofSeconds(seconds));
            if (vector.has("invalid")) {
                refusal(IllegalArgumentException.class, sign);
                return;
            }
            long before = Instant.now().getEpochSecond();
            String[] parts = sign.get().split("\\.");
            Base64.Decoder base64 = Base64.getUrlDecoder();
            ObjectNode claims = (ObjectNode) Json.MAPPER.readTree(base64.decode(parts[1]));
            long signed = claims.remove("exp").asLong() - seconds;
            assertTrue(before <= signed && signed <= Instant.now().getEpochSecond());
            assertEquals("{\"alg\":\"HS256\"}", new String(base64.decode(parts[0]), UTF_8));
            assertEquals(vector.get("grant"), claims);
            assertArrayEquals(Hmac.of(key.strip().getBytes(UTF_8), (parts[0] + "." + parts[1]).getBytes(UTF_8)),
                    base64.decode(parts[2]));
        });
    }

    @TestFactory
    Stream<DynamicTest> shouldVerifyWebhooks() {
        String secrets = vectors.get("secrets").asText();
        WebhookVerifier verifier = new WebhookVerifier(secrets);
        return each("webhooks", vector -> {
            String body = vector.get("body").asText();
            long at = Instant.now().getEpochSecond() - vector.path("age").asLong();
            Map<String, String> headers = new HashMap<>(
                    Map.of("webhook-id", "id", "webhook-timestamp", vector.path("timestamp").asText("" + at)));
            headers.put("webhook-signature", vector.has("signature")
                    ? vector.get("signature").textValue()
                    : new Webhook(secrets.split(" ")[1]).sign("id", at, body));
            Supplier<Model> verify = () -> vector.get("kind").asText().equals("auth")
                    ? verifier.auth(body.getBytes(UTF_8), headers::get)
                    : verifier.event(body.getBytes(UTF_8), headers::get);
            if (vector.has("code")) {
                assertEquals(vector.get("code").asText(), refusal(WebhookException.class, verify).code());
                return;
            }
            JsonNode parsed = Json.MAPPER.valueToTree(verify.get());
            Json.MAPPER.readTree(body).properties()
                    .forEach(field -> assertEquals(field.getValue(), parsed.get(field.getKey())));
        });
    }

    @TestFactory
    Stream<DynamicTest> shouldCallTheApi() {
        return each("calls", vector -> {
            List<HttpServer> servers = new ArrayList<>();
            List<String> urls = new CopyOnWriteArrayList<>();
            List<AtomicInteger> counts = new ArrayList<>();
            try {
                for (JsonNode script : vector.get("nodes")) {
                    AtomicInteger count = new AtomicInteger();
                    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
                    server.createContext("/", exchange -> answer(exchange, script, urls, count));
                    server.start();
                    servers.add(server);
                    counts.add(count);
                    urls.add("http://127.0.0.1:" + server.getAddress().getPort());
                }
                call(vector, new StarlingApi(urls.stream().limit(vector.path("urls").asInt(urls.size())).toList(),
                        "SECRET", Duration.ofMinutes(1), 100));
                assertEquals(vector.get("calls"), Json.MAPPER.valueToTree(counts));
            } finally {
                servers.forEach(server -> server.stop(0));
            }
        });
    }

    private static void call(JsonNode vector, StarlingApi api) {
        Supplier<?> call = () -> vector.has("read")
                ? api.getModeration(new GetModerationRequest("room"))
                : api.pushChannel(new PushChannelRequest("room", Map.of()));
        if (!vector.has("code")) {
            assertNotNull(call.get());
            return;
        }
        ApiException thrown = refusal(ApiException.class, call);
        assertEquals(vector.get("code").asText() + " " + vector.has("mayHaveRun"),
                thrown.code() + " " + thrown.mayHaveRun());
    }

    private static void answer(HttpExchange exchange, JsonNode script, List<String> urls, AtomicInteger count)
            throws IOException {
        exchange.getRequestBody().readAllBytes();
        int status = 200;
        String body = script.path("body").asText();
        if (exchange.getRequestMethod().equals("GET")) {
            body = script.path("health").asText("{\"state\":\"ready\"}");
        } else if (exchange.getRequestHeaders().getFirst("x-sora-target").endsWith("ListClusterNodes")) {
            body = script.has("lists")
                    ? "[{\"cluster_api_url\":\"" + urls.get(script.get("lists").asInt()) + "\"}]"
                    : "[{}]";
        } else {
            count.addAndGet("Bearer SECRET".equals(exchange.getRequestHeaders().getFirst("authorization")) ? 1 : 0);
            status = script.path("status").asInt(307);
            exchange.getResponseHeaders().add("location", urls.get(script.path("redirect").asInt()));
        }
        if (status != 0) {
            exchange.getResponseHeaders().add("connection", "close");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
        exchange.close();
    }
}
