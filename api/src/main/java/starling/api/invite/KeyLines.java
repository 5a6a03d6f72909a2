package starling.api.invite;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.util.X509CertUtils;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.RSAPublicKey;
import org.jspecify.annotations.Nullable;
import starling.core.conf.PlainValue;

/** Parses the lines {@code NAME ALGORITHM KEY} of a {@link KeysFile}, with the tolerance of {@code sora.conf}. */
final class KeyLines {
    static final int MAX_KEYS = 8;
    private static final String SPACE = "[\\s\\p{Z}\\p{Cf}]";
    private static final Pattern LINE = Pattern
            .compile(SPACE + "*+([!-~]{1,64})" + SPACE + "++((?i:[HRPE]S(?:256|384|512)))(" + SPACE + ".*)");
    private static final Pattern PEM = Pattern.compile("[\"']?-----BEGIN ((?:RSA )?PUBLIC KEY|CERTIFICATE)-----"
            + "([A-Za-z0-9+/=\\\\\\s\\p{Z}\\p{Cf}]+)-----END \\1-----[\"']?");
    private static final String NO_KEY = "no key (expected: NAME HS256 SECRET, NAME RS256 PUBLIC-KEY, or a file of JWKs in JSON)";

    private KeyLines() {}

    /** @throws IOException says which line is wrong, and nothing of what stands there: any word may be a secret */
    static List<InvitationKey> parse(String text) throws IOException {
        List<InvitationKey> keys = new ArrayList<>();
        Set<String> names = new HashSet<>();
        List<String> lines = PEM.matcher(text).replaceAll(pem -> onOneLine(pem.group(2))).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!isBlankOrComment(lines.get(i))) {
                    keys.addAll(keys(lines.get(i), names));
                }
            } catch (IOException e) {
                throw new IOException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        return keys;
    }

    static boolean isBlankOrComment(String line) {
        String plain = PlainValue.strip(line);
        return plain.isEmpty() || plain.startsWith("#");
    }

    /** Keeps the line ends, so that later lines keep their numbers. Keys copied from JSON or .env files have escaped ones. */
    private static String onOneLine(String base64) {
        return base64.replaceAll("\\\\[nr]?|" + SPACE, "") + base64.replaceAll("[^\r\n]", "");
    }

    private static List<InvitationKey> keys(String line, Set<String> names) throws IOException {
        Matcher words = LINE.matcher(line.strip());
        if (!words.matches()) {
            throw new IOException(NO_KEY);
        }
        String name = words.group(1);
        if (!names.add(name)) {
            throw new IOException("the name of an earlier key (expected: another one for each)");
        }
        if (names.size() > MAX_KEYS) {
            throw new IOException("too many keys (expected: at most " + MAX_KEYS + "; take out old ones)");
        }
        JWSAlgorithm algorithm = JWSAlgorithm.parse(words.group(2).toUpperCase(Locale.ROOT));
        // Released versions ignore iss and aud with these two, and their tokens must stay valid.
        boolean strict = !InvitationKey.FIRST_ALGORITHMS.contains(algorithm);
        String plain = PlainValue.of(words.group(3));
        PublicKey key = publicKey(plain);
        if (!JWSAlgorithm.Family.HMAC_SHA.contains(algorithm)) {
            return List.of(InvitationKey.ofPublicKey(name, algorithm, key, strict));
        }
        if (key != null) {
            throw new IOException("a public key is no secret (expected: ES256 or RS256 before it)");
        }
        // Quotation marks or invisible spaces may be part of what the backend signs with, or not: both readings are accepted.
        List<InvitationKey> readings = new ArrayList<>();
        IOException problem = new IOException(NO_KEY);
        for (String secret : List.of(plain, words.group(3).strip()).stream().distinct().toList()) {
            try {
                if (secret.matches("\\S+")) {
                    readings.add(
                            InvitationKey.ofSecret(name, algorithm, secret.getBytes(StandardCharsets.UTF_8), strict));
                }
            } catch (IOException e) {
                problem = e;
            }
        }
        if (readings.isEmpty()) {
            throw problem;
        }
        return readings;
    }

    private interface KeyFormat {
        PublicKey read(byte[] der) throws GeneralSecurityException;
    }

    /** From the base64 of a SubjectPublicKeyInfo, a certificate or a PKCS #1 key; null if it is none of them. */
    private static @Nullable PublicKey publicKey(String base64) {
        for (KeyFormat format : List.<KeyFormat>of(
                der -> KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(der)),
                der -> KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(der)),
                der -> X509CertUtils.parseWithException(der).getPublicKey(), KeyLines::pkcs1)) {
            try {
                return format.read(Base64.getDecoder().decode(base64));
            } catch (GeneralSecurityException | RuntimeException e) {
                // Not this format. The parsers throw several unchecked exceptions for that.
            }
        }
        return null;
    }

    private static PublicKey pkcs1(byte[] der) throws GeneralSecurityException {
        RSAPublicKey key = RSAPublicKey.getInstance(der);
        return KeyFactory.getInstance("RSA")
                .generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent()));
    }
}
