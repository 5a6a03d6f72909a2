package starling.api.invite;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.RSAKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.time.InstantSource;
import java.util.Base64;
import java.util.SplittableRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.json.JsonText;
import starling.core.member.ChannelCounts;
import starling.core.settings.InvitationSettings;
import starling.core.terms.AuthQuestion;

/** Tokens made without the library that checks them. In their JSON, single quotes stand for double ones. */
public final class Tokens {
    public static final String SECRET = "0123456789abcdefghijklmnopqrstuv";
    static final String HS256 = "{'alg':'HS256'}";
    static final String ES256 = "{'alg':'ES256'}";
    static final KeyPair RSA = rsa(2048);

    private Tokens() {}

    public static String signed(String claims) {
        return hs256(HS256, claims, SECRET);
    }

    static String hs256(String header, String claims, String secret) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            String text = unsigned(header, claims);
            return text + "." + encoded(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    static String es256(String header, String claims, KeyPair pair) throws GeneralSecurityException {
        return signed(header, claims, pair, Signature.getInstance("SHA256withECDSAinP1363Format"));
    }

    static String rs256(String kid, String claims) throws GeneralSecurityException {
        return signed("{'alg':'RS256','typ':'at+jwt','kid':'" + kid + "'}", claims, RSA,
                Signature.getInstance("SHA256withRSA"));
    }

    static String signed(String header, String claims, KeyPair pair, Signature signature)
            throws GeneralSecurityException {
        signature.initSign(pair.getPrivate());
        String text = unsigned(header, claims);
        signature.update(text.getBytes(StandardCharsets.UTF_8));
        return text + "." + encoded(signature.sign());
    }

    static String unsigned(String header, String claims) {
        return encoded(header.replace('\'', '"').getBytes(StandardCharsets.UTF_8)) + "."
                + encoded(claims.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static KeyPair pair(String curve) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(curve));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    static KeyPair rsa(int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** The public key, without {@code alg} and {@code use}. */
    static String jwk(String kid, KeyPair pair) {
        return pair.getPublic() instanceof RSAPublicKey rsa
                ? new RSAKey.Builder(rsa).keyID(kid).build().toJSONString()
                : new ECKey.Builder(Curve.P_256, (ECPublicKey) pair.getPublic()).keyID(kid).build().toJSONString();
    }

    static String pem(KeyPair pair) {
        return "-----BEGIN PUBLIC KEY-----\n" + Base64.getMimeEncoder().encodeToString(pair.getPublic().getEncoded())
                + "\n-----END PUBLIC KEY-----\n";
    }

    /** Accepts the tokens of {@link #signed(String)}. */
    public static Invitations invitations(InvitationSettings settings, AfterInvitation next, InstantSource clock)
            throws IOException {
        return new Invitations(new KeysFile(Path.of(settings.keysFile().orElseThrow()), () -> 0)::keys, null, settings,
                next, new CheckQueue(CheckQueue.PLACES), clock);
    }

    /** Of somebody who calls himself mallory, and wants to send and receive in {@code room}. */
    public static AuthQuestion question(String token) {
        AuthQuestion question = new AuthQuestion(ConnectionId.random(new SplittableRandom(1), 1), new ChannelId("room"),
                Json.object().put("role", "sendrecv").put("client_id", "mallory"), ChannelCounts.NONE);
        JsonText.of(Json.object().put("access_token", token)).putInto(question.fields(), "metadata");
        return question;
    }
}
