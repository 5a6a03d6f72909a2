package starling.api.invite;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.jwk.Curve;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;

/**
 * A key by which invitations are checked. It is for one algorithm, whatever a token says (RFC 8725 3.1).
 *
 * @param name what a token's {@code kid} calls it
 */
record InvitationKey(String name, JWSAlgorithm algorithm, JWSVerifier verifier) {
    /** RFC 7518 3.2: as long as the hash. */
    private static final int MIN_SECRET_BYTES = 32;
    /** Random hex digits have more; what somebody has filled up with one letter has not. */
    private static final int MIN_DIFFERENT_CHARS = 8;

    /** @param secret signs as the text it is, which is what libraries do with a string */
    static InvitationKey hs256(String name, String secret) throws IOException {
        if (publicKey(secret).isPresent()) {
            throw new IOException("a public key is no secret (expected: ES256 before it)");
        }
        byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        if (bytes.length < MIN_SECRET_BYTES || secret.chars().distinct().count() < MIN_DIFFERENT_CHARS) {
            throw new IOException("a weak secret, which can be guessed from any token (expected: " + MIN_SECRET_BYTES
                    + " random characters or more; take the line out, and starling invite --new-key makes one)");
        }
        try {
            return new InvitationKey(name, JWSAlgorithm.HS256, new MACVerifier(bytes));
        } catch (JOSEException e) {
            throw new IllegalStateException("a secret that is long enough was not taken", e);
        }
    }

    /** @param base64 what stands within the PEM of a public key */
    static InvitationKey es256(String name, String base64) throws IOException {
        String problem = "no public key of the curve P-256 (expected: what openssl ec -pubout writes)";
        ECPublicKey key = publicKey(base64)
                .filter(read -> Curve.P_256.equals(Curve.forECParameterSpec(read.getParams())))
                .orElseThrow(() -> new IOException(problem));
        try {
            return new InvitationKey(name, JWSAlgorithm.ES256, new ECDSAVerifier(key));
        } catch (JOSEException e) {
            throw new IOException(problem, e);
        }
    }

    boolean hasSigned(JWSObject token) {
        try {
            return token.verify(verifier);
        } catch (JOSEException e) {
            return false;
        }
    }

    Optional<byte[]> secret() {
        return verifier instanceof MACVerifier mac ? Optional.of(mac.getSecret()) : Optional.empty();
    }

    @Override
    public String toString() {
        return name + " " + algorithm;
    }

    private static Optional<ECPublicKey> publicKey(String base64) {
        try {
            return Optional.of((ECPublicKey) KeyFactory.getInstance("EC")
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(base64))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
