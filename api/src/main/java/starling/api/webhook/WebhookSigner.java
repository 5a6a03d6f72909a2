package starling.api.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import org.jspecify.annotations.NullMarked;
import starling.core.cert.HmacSha256;
import starling.core.json.JsonText;
import starling.core.settings.SigningSecret;

/** Signs one delivery attempt by the Standard Webhooks specification. */
@NullMarked
record WebhookSigner(List<SigningSecret> secrets, InstantSource clock) {

    /** @param bytes the body as it is sent */
    Map<String, String> headers(JsonNode body, byte[] bytes) {
        if (secrets.isEmpty()) {
            return Map.of();
        }
        // Only the auth request has no id, and it is never retried.
        String id = body.has("id") ? JsonText.treeOf(body.get("id")).asText() : UUID.randomUUID().toString();
        String timestamp = Long.toString(clock.instant().getEpochSecond());
        return Map.of("webhook-id", id, "webhook-timestamp", timestamp, "webhook-signature", secrets.stream()
                .map(secret -> sign(secret, id + "." + timestamp + ".", bytes)).collect(Collectors.joining(" ")));
    }

    private static String sign(SigningSecret secret, String prefix, byte[] bytes) {
        Mac mac = HmacSha256.withKey(secret.key());
        mac.update(prefix.getBytes(StandardCharsets.UTF_8));
        return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(bytes));
    }
}
