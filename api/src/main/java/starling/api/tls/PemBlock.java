package starling.api.tls;

import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One block of a PEM file (RFC 7468). Bouncy Castle's reader is not used, because it needs each marker alone on its line: files that
 * were joined or passed through an environment variable often do not have that.
 *
 * @param complete whether the END marker is there
 */
record PemBlock(String label, String body, boolean complete) {
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\h*#.*");
    /** A marker in the middle of a sentence begins no block. The Base64 of a DER sequence starts with M. */
    private static final Pattern BLOCK = Pattern
            .compile(
                    "(?ms)-----BEGIN ([^-\\r\\n]{1,64})-----(?=\\h*+(?:$|M))(.*?)(?:(-----END \\1-----)|(?=-----BEGIN )|\\z)");

    /** Ignores the text between blocks, and blocks that are commented out. */
    static List<PemBlock> all(String text) {
        return BLOCK.matcher(COMMENT.matcher(text).replaceAll("")).results()
                .map(block -> new PemBlock(block.group(1), block.group(2), block.group(3) != null)).toList();
    }

    boolean hasCertificates() {
        return label.matches("(X\\.?509 |TRUSTED )?CERTIFICATE( CHAIN)?|PKCS ?#?7.*|CMS");
    }

    /** OpenSSL appends the uses for which such a certificate is trusted or rejected. */
    boolean hasTrustSettings() {
        return label.equals("TRUSTED CERTIFICATE");
    }

    boolean hasPrivateKey() {
        return label.endsWith("PRIVATE KEY");
    }

    boolean isEncrypted() {
        return label.startsWith("ENCRYPTED") || body.contains("DEK-Info:");
    }

    /** @throws IllegalArgumentException if the Base64 is damaged */
    byte[] der() {
        return Base64.getMimeDecoder().decode(body);
    }
}
