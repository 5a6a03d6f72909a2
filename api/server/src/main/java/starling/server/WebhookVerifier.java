package starling.server;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.server.model.AuthRequest;
import starling.server.model.WebhookEnvelope;

/**
 * Verifies and parses signed webhooks. Its methods take the raw body and a function that returns a request header by name, and throw
 * {@link WebhookException}. Thread-safe.
 */
@NullMarked
public final class WebhookVerifier {
    private static final long TOLERANCE_SECONDS = 300;

    private final List<byte[]> keys;

    /** @param secrets the value of {@code webhook_signing_secret}: one secret, or several with commas between */
    public WebhookVerifier(String secrets) {
        keys = Stream.of(String.valueOf(secrets).split(",", -1)).map(String::strip).map(secret -> {
            if (!secret.matches("whsec_[A-Za-z0-9+/]{32,}={0,2}")) {
                throw new IllegalArgumentException(
                        "secret: invalid (expected: whsec_ and Base64, as in webhook_signing_secret)");
            }
            return Base64.getDecoder().decode(secret.substring("whsec_".length()));
        }).toList();
    }

    /** For the event, session and stats webhooks. Returns the subclass for the event's type, if this version has one. */
    public WebhookEnvelope event(byte[] body, Function<String, @Nullable String> headers) {
        JsonNode json = verify(body, headers);
        if (!json.has("type")) {
            throw new WebhookException("BadBody", "no type (expected: an event; use auth() for auth_webhook_url)");
        }
        return convert(json, EventTypes.of(json.path("type").asText()));
    }

    /** For the auth webhook. Respond with an {@link starling.server.model.AuthReply}. */
    public AuthRequest auth(byte[] body, Function<String, @Nullable String> headers) {
        JsonNode json = verify(body, headers);
        if (!json.isObject() || json.has("type")) {
            throw new WebhookException("BadBody",
                    "no auth request (expected: a request to auth_webhook_url; use event() for the others)");
        }
        return convert(json, AuthRequest.class);
    }

    private JsonNode verify(byte[] body, Function<String, @Nullable String> headers) {
        String timestamp = header(headers, "webhook-timestamp");
        byte[] prefix = bytes(header(headers, "webhook-id") + "." + timestamp + ".");
        List<String> given = List.of(header(headers, "webhook-signature").split(" "));
        if (body.length == 0) {
            throw new WebhookException("BodyNotRaw",
                    "the body is empty (expected: its bytes; verify before a filter or JSON parser reads the request)");
        }
        if (keys.stream().map(key -> bytes("v1," + Base64.getEncoder().encodeToString(Hmac.of(key, prefix, body))))
                .noneMatch(ours -> given.stream().anyMatch(theirs -> MessageDigest.isEqual(ours, bytes(theirs))))) {
            throw new WebhookException("BadSignature",
                    "no signature matches (expected: the node's webhook_signing_secret,"
                            + " and a body that was not parsed and written again)");
        }
        long age = Instant.now().getEpochSecond() - (timestamp.matches("[0-9]{1,18}") ? Long.parseLong(timestamp) : 0);
        if (Math.abs(age) > TOLERANCE_SECONDS) {
            throw new WebhookException("BadTimestamp", "signed " + age + " s ago (expected: within " + TOLERANCE_SECONDS
                    + " s; synchronize the clocks, unless this is a replay)");
        }
        return Json.parse(body);
    }

    private static String header(Function<String, @Nullable String> headers, String name) {
        String value = headers.apply(name);
        if (value == null) {
            throw new WebhookException("MissingHeader",
                    name + " (expected: webhook_signing_secret in every node's sora.conf)");
        }
        return value;
    }

    private static <T> T convert(JsonNode json, Class<T> type) {
        try {
            return Json.MAPPER.convertValue(json, type);
        } catch (IllegalArgumentException e) {
            throw new WebhookException("BadBody", "a field has a wrong type (expected: " + type.getSimpleName() + ")");
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
