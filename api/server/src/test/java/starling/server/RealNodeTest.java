package starling.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import starling.server.junit.StarlingNode;
import starling.server.model.AuthReply;
import starling.server.model.ConnectionDestroyedEvent;
import starling.server.model.GetModerationRequest;
import starling.server.model.Grant;
import starling.server.model.Model;
import starling.server.model.RemoveClientRequest;
import starling.server.model.Rights;
import starling.server.model.Session;
import starling.server.model.SessionReply;

/** All three libraries against a node of the JUnit extension. The libraries of Standard Webhooks verify its signatures, too. */
@Tag("slow")
class RealNodeTest {
    private static final List<String> SECRETS = List.of("whsec_" + "Abcd".repeat(8),
            "whsec_" + "E+/h".repeat(10) + "AQ==");
    private static final WebhookVerifier VERIFIER = new WebhookVerifier(SECRETS.get(1));
    private static final Duration VALID = Duration.ofMinutes(10);

    record Delivery(String kind, String body, Map<String, String> headers) {}

    @TempDir
    static Path dir;
    @RegisterExtension
    final StarlingNode node = new StarlingNode().setting("agents", true).setting("webhook_response_timeout", "60 s")
            .setting("webhook_signing_secret", String.join(", ", SECRETS));

    private final HttpServer backend = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final List<Delivery> deliveries = new CopyOnWriteArrayList<>();
    private final CompletableFuture<ConnectionDestroyedEvent> destroyed = new CompletableFuture<>();
    private final String privateKey;

    RealNodeTest() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair pair = generator.generateKeyPair();
        privateKey = pem("PRIVATE", pair.getPrivate());
        String url = "http://127.0.0.1:" + backend.getAddress().getPort();
        node.setting("auth_webhook_url", url + "/auth").setting("event_webhook_url", url + "/event")
                .setting("session_webhook_url", url + "/event")
                .setting("invitation_keys_file", Files.writeString(dir.resolve("keys"),
                        "a HS256 " + node.invitationSecret() + "\nb ES256 " + pem("PUBLIC", pair.getPublic())));
        backend.createContext("/", this::receive);
        backend.start();
    }

    private static String pem(String kind, Key key) {
        return "-----BEGIN %1$s KEY-----\n%2$s\n-----END %1$s KEY-----\n".formatted(kind,
                Base64.getMimeEncoder().encodeToString(key.getEncoded()));
    }

    private void receive(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String kind = exchange.getRequestURI().getPath().substring(1);
        Map<String, String> headers = new HashMap<>();
        exchange.getRequestHeaders()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
        deliveries.add(new Delivery(kind, new String(body, StandardCharsets.UTF_8), headers));
        Model reply = new SessionReply().sessionMetadata("agenda");
        if (kind.equals("auth")) {
            reply = new AuthReply(true).eventMetadata(VERIFIER.auth(body, headers::get).invitation().get("plan"));
        } else if (VERIFIER.event(body, headers::get) instanceof ConnectionDestroyedEvent event) {
            destroyed.complete(event);
        }
        exchange.getResponseHeaders().add("connection", "close");
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(reply.toJson().getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    @AfterEach
    void stop() {
        backend.stop(0);
    }

    @Test
    void shouldServeABackendInEachLanguage() throws Exception {
        admitAndKick();
        for (Delivery delivery : deliveries) {
            Map<String, List<String>> headers = new HashMap<>();
            delivery.headers().forEach((name, value) -> headers.put(name, List.of(value)));
            for (String secret : SECRETS) {
                new Webhook(secret).verify(delivery.body(), HttpHeaders.of(headers, (name, value) -> true));
            }
        }
        runOtherLibraries();
    }

    private void admitAndKick() throws Exception {
        Grant grant = new Grant("room").sub("ada").name("エイダ").rights(new Rights().moderate(true));
        grant.otherField("plan", "gold");
        Agent ada = Agent.join(node, new TokenSigner(node.invitationSecret()).sign(grant, VALID));
        Agent.join(node, new TokenSigner(privateKey).sign(grant.sub("bob"), VALID));
        sendSignalsOfLogRotation();
        StarlingApi api = node.api();

        Session session = api.listSessions().get(0);
        assertEquals("agenda エイダ", session.sessionMetadata() + " " + session.connections().get(0).name());
        assertEquals(Map.of(), api.getStatsReport().otherFields());
        api.removeClient(new RemoveClientRequest("room", "ada").mayReturn(false));

        ada.await("close REMOVED");
        assertEquals("gold", destroyed.get(1, TimeUnit.MINUTES).eventMetadata());
        assertFalse(api.getModeration(new GetModerationRequest("room")).clients().get(0).rights().enter());
    }

    /** The calls must go on. If the tests run in a terminal, SIGHUP means that it has closed. */
    private void sendSignalsOfLogRotation() throws Exception {
        Commands.run(node.directory(), "sh", "-ec",
                "read -r pid <pid; kill -USR1 $pid; kill -USR2 $pid; (: </dev/tty) || kill -HUP $pid");
    }

    private void runOtherLibraries() throws Exception {
        Commands.buildNpmPackage();
        Commands.run(Commands.NPM_PACKAGE, "node", "test/unit.mjs");
        Commands.run(Commands.NPM_PACKAGE, "node", "test/vectors.mjs");
        Path input = dir.resolve("input.json");
        Json.MAPPER.writeValue(input.toFile(),
                Map.of("urls", node.apiUrl(), "token", node.apiToken(), "secrets", SECRETS,
                        "keys", List.of(node.invitationSecret(), privateKey), "deliveries", deliveries));
        String tokens = Commands.run(Commands.NPM_PACKAGE, "node", "test/live.mjs", input);
        Optional<String> python = Commands.python();
        if (python.isPresent()) {
            tokens += Commands.run(Path.of("python"), python.get(), "-m", "tests.live", input);
        }
        for (String token : tokens.split("\n")) {
            Agent.join(node, token);
        }
    }
}
