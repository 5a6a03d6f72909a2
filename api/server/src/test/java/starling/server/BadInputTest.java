package starling.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.standardwebhooks.Webhook;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import starling.server.model.Grant;
import starling.server.model.WebhookEnvelope;

class BadInputTest {
    private static final String SECRET = "whsec_" + "SECRET00".repeat(4);
    private static final String BODY = "{\"type\": \"later.event\", \"future\": 1}";
    private static final WebhookVerifier VERIFIER = new WebhookVerifier(SECRET + "AAEC, " + SECRET);

    private static Function<String, String> signed(int ageSeconds) throws Exception {
        long at = Instant.now().getEpochSecond() - ageSeconds;
        return Map.of("webhook-id", "id", "webhook-timestamp", Long.toString(at), "webhook-signature",
                "v2,other " + new Webhook(SECRET).sign("id", at, BODY))::get;
    }

    private static WebhookEnvelope event(String body, Function<String, String> headers) {
        return VERIFIER.event(body.getBytes(StandardCharsets.UTF_8), headers);
    }

    private static String code(Executable verification) {
        return assertThrows(WebhookException.class, verification).code();
    }

    @Test
    void shouldPassUnknownEventsAndFields() throws Exception {
        WebhookEnvelope event = event(BODY, signed(0));
        assertEquals("later.event {future=1}", event.type() + " " + event.otherFields());
    }

    @Test
    void shouldNameWhyAWebhookIsInvalid() {
        assertEquals("MissingHeader", code(() -> event(BODY, name -> null)));
        assertEquals("BodyNotRaw", code(() -> event("", signed(0))));
        assertEquals("BadSignature", code(() -> event(BODY.replace(" ", ""), signed(0))));
        assertEquals("BadTimestamp", code(() -> event(BODY, signed(400))));
        assertEquals("BadTimestamp", code(() -> event(BODY, signed(-400))));
        assertEquals("BadBody", code(() -> VERIFIER.auth(BODY.getBytes(StandardCharsets.UTF_8), signed(0))));
    }

    @Test
    void shouldRefuseNullForAClaimThatRestrictsTheToken() {
        Grant grant = new Grant("room");
        Map.<String, Executable>of("sub", () -> grant.sub(null), "role", () -> grant.role(null))
                .forEach((claim, set) -> assertTrue(
                        assertThrows(IllegalArgumentException.class, set).getMessage().startsWith(claim + ": null")));

        assertEquals("{\"channel_id\":\"room\"}", grant.name(null).rights(null).toJson());
    }

    @Test
    void shouldRefuseBadArgumentsAndShowNoSecret() {
        TokenSigner signer = new TokenSigner(SECRET);
        for (Executable wrong : List.<Executable>of(() -> new StarlingApi(List.of("http://a:SECRET@127.0.0.1"), null),
                () -> new StarlingApi(List.of("http://127.0.0.1"), "SECRET\n"),
                () -> new WebhookVerifier("SECRET"),
                () -> new TokenSigner("SECRET"),
                () -> signer.sign(new Grant(""), Duration.ofHours(1)),
                () -> signer.sign(new Grant("room"), Duration.ZERO),
                () -> signer.sign(new Grant("room").name("x".repeat(8000)), Duration.ofHours(1)))) {
            String message = assertThrows(IllegalArgumentException.class, wrong).getMessage();
            assertTrue(message.contains("expected") && !message.contains("SECRET"), message);
        }
    }
}
