package starling.api.invite;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.util.Optional;
import starling.api.tls.PemFile;
import starling.core.json.Json;
import starling.core.settings.InvitationSettings.ClaimRules;

/** Makes tokens, and none that a node with the same keys could not read. */
public final class Inviter {
    private Inviter() {}

    /**
     * @param claims gets the first issuer and audience of the rules
     * @param name of the key; empty: the last one that fits
     * @param privateKey a PEM file, for ES256; empty: HS256
     * @throws IOException with one line for the operator
     */
    public static String token(ObjectNode claims, ClaimRules rules, Path keysFile, Optional<String> name,
            Optional<Path> privateKey) throws IOException {
        InvitationKeys keys = KeysFile.read(keysFile);
        rules.issuers().stream().findFirst().ifPresent(issuer -> claims.put("iss", issuer));
        rules.audiences().stream().findFirst().ifPresent(audience -> claims.put("aud", audience));
        try {
            Invitation.read(claims, rules);
            Optional<JWSSigner> own = privateKey.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ECDSASigner(read(privateKey.get()), Curve.P_256));
            for (int i = keys.all().size() - 1; i >= 0; i--) {
                InvitationKey key = keys.all().get(i);
                boolean fits = own.isPresent() ? key.algorithm().equals(JWSAlgorithm.ES256) : key.secret().isPresent();
                if (name.orElse(key.name()).equals(key.name()) && fits) {
                    JWSObject token = new JWSObject(header(key.algorithm(), key.name()),
                            new Payload(Json.writeText(claims)));
                    token.sign(own.isPresent() ? own.get() : new MACSigner(key.secret().orElseThrow()));
                    if (key.hasSigned(token)) {
                        InvitationKeys.token(token.serialize());
                        return token.serialize();
                    }
                }
            }
        } catch (Refusal refusal) {
            throw new IOException("a node would refuse it: " + refusal.reason(), refusal);
        } catch (JOSEException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("--private-key: cannot sign (expected: a key of the curve P-256)", e);
        }
        throw new IOException(
                keysFile + " has " + keys.all() + " (expected: " + name.map(one -> one + " as ").orElse("")
                        + (privateKey.isEmpty()
                                ? "a key for HS256, or --private-key FILE)"
                                : "the public half of --private-key)"));
    }

    private static PrivateKey read(Path file) throws IOException, GeneralSecurityException {
        return new PemFile("--private-key", file.toString()).privateKey();
    }

    private static JWSHeader header(JWSAlgorithm algorithm, String name) {
        return new JWSHeader.Builder(algorithm).type(JOSEObjectType.JWT).keyID(name).build();
    }
}
