package starling.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.cert.HmacSha256;
import starling.core.id.ClientId;

/** Proof that a client was in a session at some time. Its text is {@code time.client.signature}, which all nodes must agree on. */
@NullMarked
record SessionTicket(ClientId client, long issuedMillis) {

    /** Does not check the signature. */
    static Optional<SessionTicket> parse(String text) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 3) {
            return Optional.empty();
        }
        try {
            ClientId client = new ClientId(new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8));
            return Optional.of(new SessionTicket(client, Long.parseLong(parts[0])));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Identifies an invitation without keeping it. */
    static String digest(String invitation) {
        return mac("invitation", invitation);
    }

    String sign(String secret, String invitationDigest) {
        String content = issuedMillis + "." + encode(client.value().getBytes(UTF_8));
        return content + "." + mac(secret, content + "." + invitationDigest);
    }

    boolean matches(String text, String secret, String invitationDigest) {
        return MessageDigest.isEqual(sign(secret, invitationDigest).getBytes(UTF_8), text.getBytes(UTF_8));
    }

    private static String mac(String secret, String text) {
        return encode(HmacSha256.withKey(secret.getBytes(UTF_8)).doFinal(text.getBytes(UTF_8)));
    }

    static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
