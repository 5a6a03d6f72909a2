package starling.api.tls;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Builds certificates and PEM text. One key signs all certificates, so a chain is defined by names alone. */
public final class PemSamples {
    public static final KeyPair SIGNER = keys("EC", 256);

    private PemSamples() {}

    static KeyPair keys(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    static X509Certificate certificate(String name, String issuer, KeyPair keys) throws Exception {
        Instant now = Instant.now();
        return certificate(name, issuer, keys, now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(90)));
    }

    public static X509Certificate certificate(String name, String issuer, KeyPair keys, Instant from, Instant to)
            throws Exception {
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(new X500Name("CN=" + issuer),
                        BigInteger.ONE, Date.from(from), Date.from(to), new X500Name("CN=" + name), keys.getPublic())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(!name.equals("Leaf")))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(SIGNER.getPrivate())));
    }

    public static String pem(X509Certificate... certificates) throws Exception {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            text.append(pem("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    public static String pem(KeyPair keys) {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(64, new byte[]{'\n'}).encodeToString(der)
                + "\n-----END " + label + "-----\n";
    }
}
