package starling.api.invite;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.Curve;
import java.io.IOException;
import java.security.Key;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * A key by which invitations are checked. It is for one algorithm, whatever a token says (RFC 8725 3.1).
 *
 * @param name what a token's {@code kid} calls it; empty: it fits any {@code kid}
 * @param strict the key may belong to an identity service, so an {@code iss} or {@code aud} that no setting names is refused
 */
record InvitationKey(String name, JWSAlgorithm algorithm, JWSVerifier verifier, boolean strict) {
    static final List<JWSAlgorithm> ALGORITHMS = List.of(JWSAlgorithm.HS256, JWSAlgorithm.HS384, JWSAlgorithm.HS512,
            JWSAlgorithm.RS256, JWSAlgorithm.RS384, JWSAlgorithm.RS512, JWSAlgorithm.PS256, JWSAlgorithm.PS384,
            JWSAlgorithm.PS512, JWSAlgorithm.ES256, JWSAlgorithm.ES384, JWSAlgorithm.ES512);
    /** Those of the first release with invitations, whose behaviour is kept. */
    static final List<JWSAlgorithm> FIRST_ALGORITHMS = List.of(JWSAlgorithm.HS256, JWSAlgorithm.ES256);
    /** RFC 7518 3.3. */
    private static final int MIN_RSA_BITS = 2048;
    /** Random hex digits have more; what somebody has filled up with one letter has not. */
    private static final int MIN_DIFFERENT_BYTES = 8;

    static InvitationKey ofSecret(String name, JWSAlgorithm algorithm, byte[] secret, boolean strict)
            throws IOException {
        try {
            int minBytes = MACSigner.getMinRequiredSecretLength(algorithm) / Byte.SIZE;
            if (secret.length < minBytes
                    || IntStream.range(0, secret.length).map(i -> secret[i]).distinct().count() < MIN_DIFFERENT_BYTES) {
                throw new IOException("a weak secret, which can be guessed from any token (expected: " + minBytes
                        + " random characters or more; take the line out, and starling invite --new-key makes one)");
            }
            return new InvitationKey(name, algorithm, verifier(algorithm, new SecretKeySpec(secret, "HMAC")), strict);
        } catch (JOSEException e) {
            throw new IOException("a secret for " + algorithm + " (expected: HS256, HS384 or HS512)", e);
        }
    }

    /** @param key null if none could be read */
    static InvitationKey ofPublicKey(String name, JWSAlgorithm algorithm, @Nullable Key key, boolean strict)
            throws IOException {
        String problem = "no public key for " + algorithm + " (expected: what openssl pkey -pubout writes for "
                + (JWSAlgorithm.Family.EC.contains(algorithm)
                        ? "the curve " + Curve.forJWSAlgorithm(algorithm).iterator().next()
                        : "RSA with " + MIN_RSA_BITS + " bits or more")
                + ")";
        if (key == null || key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
            throw new IOException(problem);
        }
        try {
            return new InvitationKey(name, algorithm, verifier(algorithm, key), strict);
        } catch (JOSEException e) {
            throw new IOException(problem, e);
        }
    }

    private static JWSVerifier verifier(JWSAlgorithm algorithm, Key key) throws JOSEException {
        JWSVerifier verifier = new DefaultJWSVerifierFactory().createJWSVerifier(new JWSHeader(algorithm), key);
        if (!verifier.supportedJWSAlgorithms().contains(algorithm)) {
            throw new JOSEException("another curve");
        }
        return verifier;
    }

    boolean fits(JWSHeader header) {
        return algorithm.equals(header.getAlgorithm())
                && (header.getKeyID() == null || name.isEmpty() || name.equals(header.getKeyID()));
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
}
