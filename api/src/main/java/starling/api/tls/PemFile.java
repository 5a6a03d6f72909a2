package starling.api.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import starling.core.text.SavedText;
import starling.core.text.SavedText.NoTextException;

/**
 * A PEM file that the configuration names. What is wrong with it is one line for the operator.
 *
 * @param key the setting
 */
public record PemFile(String key, String path) {
    private static final Pattern PRIVATE_KEY = Pattern
            .compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");
    private static final String READABLE = "a readable file";
    private static final List<String> KEY_ALGORITHMS = List.of("EC", "RSA", "EdDSA");

    /** At least one. */
    public List<Certificate> certificates() throws IOException {
        try {
            List<Certificate> all = List.copyOf(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(read())));
            if (!all.isEmpty()) {
                return all;
            }
        } catch (GeneralSecurityException e) {
            throw unusable("PEM certificates");
        }
        throw unusable("PEM certificates");
    }

    public PrivateKey privateKey() throws IOException, GeneralSecurityException {
        Matcher pem = PRIVATE_KEY.matcher(new String(read(), StandardCharsets.ISO_8859_1));
        if (pem.find()) {
            for (String algorithm : KEY_ALGORITHMS) {
                try {
                    return KeyFactory.getInstance(algorithm)
                            .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1))));
                } catch (InvalidKeySpecException | IllegalArgumentException e) {
                    continue; // another algorithm's key
                }
            }
        }
        throw unusable("a PEM private key that begins with -----BEGIN PRIVATE KEY-----");
    }

    FileTime changed() throws IOException {
        try {
            return Files.getLastModifiedTime(Path.of(path));
        } catch (IOException e) {
            throw unusable(READABLE);
        }
    }

    private byte[] read() throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(Path.of(path));
        } catch (IOException e) {
            throw unusable(READABLE);
        }
        try {
            return SavedText.of(bytes).getBytes(StandardCharsets.UTF_8);
        } catch (NoTextException e) {
            return bytes; // DER, or remarks in an old code page around what counts
        }
    }

    IOException unusable(String expected) {
        return new IOException(key + " = " + path + ": cannot be used (expected: " + expected + ")");
    }
}
