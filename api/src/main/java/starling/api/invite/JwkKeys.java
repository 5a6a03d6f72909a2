package starling.api.invite;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import java.io.IOException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import starling.core.json.Json;

/** Parses a JWK or a JWK set (RFC 7517). Keys for encryption and for unsupported algorithms are skipped. */
final class JwkKeys {
    static final int MAX_KEYS = 64;
    /** The algorithm of a key without {@code alg}, by its curve or type. Entra publishes such RSA keys. */
    private static final Map<String, String> DEFAULT_ALGORITHMS = Map.of("RSA", "RS256", "oct", "HS256", "P-256",
            "ES256",
            "P-384", "ES384", "P-521", "ES512");

    private JwkKeys() {}

    /**
     * @param published the text comes from a URL. Then a secret in it is known to everybody and is skipped. So is a broken key, which the
     *     operator cannot correct.
     * @throws IOException with a message that quotes no key
     */
    static List<InvitationKey> parse(String text, boolean published) throws IOException {
        JsonNode json = Json.readObject(text).orElseGet(Json::object);
        if (!json.path("keys").isArray() && !json.has("kty")) {
            throw new IOException(
                    "no JWK set (expected: valid JSON with the member keys, as served at an identity service's jwks_uri)");
        }
        if (json.path("keys").size() > MAX_KEYS) {
            throw new IOException(json.path("keys").size() + " keys (expected: at most " + MAX_KEYS + ")");
        }
        List<InvitationKey> keys = new ArrayList<>();
        int number = 0;
        for (JsonNode jwk : json.has("kty") ? List.of(json) : json.path("keys")) {
            number++;
            String type = jwk.path("kty").asText();
            JWSAlgorithm algorithm = JWSAlgorithm
                    .parse(jwk.path("alg").asText(DEFAULT_ALGORITHMS.getOrDefault(jwk.path("crv").asText(type), "")));
            boolean signs = jwk.path("use").asText("sig").equals("sig")
                    && (!jwk.has("key_ops") || jwk.path("key_ops").toString().matches(".*\"(sign|verify)\".*"));
            try {
                if (signs && InvitationKey.ALGORITHMS.contains(algorithm) && !(published && type.equals("oct"))) {
                    keys.add(key(jwk, algorithm));
                }
            } catch (IOException e) {
                if (!published) {
                    throw new IOException("key " + number + ": " + e.getMessage(), e);
                }
            }
        }
        if (keys.isEmpty() && !published) {
            throw new IOException("no JWK for signatures (expected: kty RSA, EC or oct, and no use other than sig)");
        }
        return keys;
    }

    private static InvitationKey key(JsonNode json, JWSAlgorithm algorithm) throws IOException {
        String name = json.path("kid").asText("");
        try {
            JWK jwk = JWK.parse(Json.write(json));
            return jwk instanceof AsymmetricJWK pair
                    ? InvitationKey.ofPublicKey(name, algorithm, pair.toPublicKey(), true)
                    : InvitationKey.ofSecret(name, algorithm, jwk.toOctetSequenceKey().toByteArray(), true);
        } catch (ParseException | JOSEException | RuntimeException e) { // Nimbus throws unchecked ones for some members
            throw new IOException("an incomplete or damaged JWK (expected: the key as its owner publishes it)", e);
        }
    }
}
