package starling.browser;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HexFormat;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A self-signed TLS certificate for the host names in the proxy samples. libwebrtc compares a TURN server's name with it. */
final class SiteCertificate {
    private final KeyPair keys;
    private final byte[] der;

    SiteCertificate() throws GeneralSecurityException, IOException, OperatorCreationException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        keys = generator.generateKeyPair();
        X500Name name = new X500Name("CN=example.com");
        Instant now = Instant.now();
        der = new JcaX509v3CertificateBuilder(name, BigInteger.ONE, Date.from(now.minus(Duration.ofDays(1))),
                Date.from(now.plus(Duration.ofDays(1))), name, keys.getPublic())
                .addExtension(Extension.subjectAlternativeName, false,
                        new GeneralNames(new GeneralName(GeneralName.dNSName, "*.example.com")))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())).getEncoded();
    }

    void writePemFiles(Path directory) throws IOException {
        Files.writeString(directory.resolve("fullchain.pem"), pem("CERTIFICATE", der));
        Files.writeString(directory.resolve("privkey.pem"), pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
    }

    /** The argument that makes Chromium trust it. */
    String chromiumArgument() throws GeneralSecurityException {
        return "--ignore-certificate-errors-spki-list=" + Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(keys.getPublic().getEncoded()));
    }

    /** As in Firefox's {@code cert_override.txt}. */
    String fingerprint() throws GeneralSecurityException {
        return HexFormat.ofDelimiter(":").withUpperCase().formatHex(MessageDigest.getInstance("SHA-256").digest(der));
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder(64, new byte[]{'\n'}).encodeToString(content)
                + "\n-----END " + type + "-----\n";
    }
}
