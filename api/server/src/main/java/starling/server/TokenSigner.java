package starling.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import starling.server.model.Grant;

/** Signs invitations: the tokens with which clients join a channel. Thread-safe. */
@NullMarked
public final class TokenSigner {
    private static final int MAX_CHARACTERS = 8000;
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private final String algorithm;
    private final UnaryOperator<byte[]> signature;

    /** @param key the secret of an HS256 line in {@code invitation_keys_file}, or the private key in PEM for an ES256 line */
    public TokenSigner(String key) {
        String text = String.valueOf(key).strip();
        if (text.matches("\\S{32,}")) {
            algorithm = "HS256";
            signature = bytes -> Hmac.of(text.getBytes(StandardCharsets.UTF_8), bytes);
        } else {
            ECPrivateKey privateKey = privateKey(text).orElseThrow(() -> new IllegalArgumentException(
                    "key: invalid (expected: a secret of at least 32 characters without spaces, or a P-256 private key in PKCS #8 PEM)"));
            algorithm = "ES256";
            signature = bytes -> ecdsa(privateKey, bytes);
        }
    }

    /** @param valid how long a client can join with the token. Its call can last longer */
    public String sign(Grant grant, Duration valid) {
        ObjectNode claims = Json.MAPPER.valueToTree(grant);
        if (claims.path("channel_id").asText("").isEmpty()) {
            throw new IllegalArgumentException("channel_id: missing (expected: the channel that the token opens)");
        }
        if (valid.toSeconds() < 1) {
            throw new IllegalArgumentException("valid: " + valid + " (expected: at least 1 s)");
        }
        String text = encode(claims.objectNode().put("alg", algorithm)) + "."
                + encode(claims.put("exp", Instant.now().plus(valid).getEpochSecond()));
        String token = text + "." + BASE64.encodeToString(signature.apply(text.getBytes(StandardCharsets.UTF_8)));
        if (token.length() > MAX_CHARACTERS) {
            throw new IllegalArgumentException("token: " + token.length() + " characters (expected: <= "
                    + MAX_CHARACTERS + "; shorten the claims)");
        }
        return token;
    }

    private static String encode(ObjectNode json) {
        return BASE64.encodeToString(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<ECPrivateKey> privateKey(String pem) {
        try {
            byte[] der = Base64.getDecoder().decode(pem.replaceAll("-----[A-Z ]+-----|\\s", ""));
            return Optional
                    .of((ECPrivateKey) KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der)))
                    .filter(key -> key.getParams().getOrder().bitLength() == 256);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static byte[] ecdsa(ECPrivateKey key, byte[] bytes) {
        try {
            Signature signer = Signature.getInstance("SHA256withECDSAinP1363Format");
            signer.initSign(key);
            signer.update(bytes);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("key: cannot sign (expected: the curve P-256)", e);
        }
    }
}
