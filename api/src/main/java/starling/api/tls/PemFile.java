package starling.api.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.openssl.CertificateTrustBlock;
import org.bouncycastle.openssl.X509TrustedCertificateBlock;
import starling.core.text.SavedText;
import starling.core.text.SavedText.NoTextException;

/**
 * A PEM file that the configuration names. What is wrong with it is one line for the operator.
 *
 * @param key the setting
 */
public record PemFile(String key, String path) {
    static final String SUPPORTED_KEY = "an undamaged RSA, RSA-PSS or Ed25519 key, or an EC key on P-256, P-384 or P-521";
    private static final String READABLE = "a readable file";
    private static final String CERTIFICATES = "PEM certificates";
    /** The CA bundle of a Linux distribution has less than 1 MiB. */
    private static final int MAX_MIB = 8;
    private static final Set<ASN1ObjectIdentifier> SERVER_USES = Set.of(KeyPurposeId.id_kp_serverAuth.toOID(),
            KeyPurposeId.anyExtendedKeyUsage.toOID());

    /** At least one, in the order of the file. */
    public List<X509Certificate> certificates() throws IOException {
        return certificates(false);
    }

    /** The certificates without those that OpenSSL's trust settings exclude from verifying servers. At least one. */
    List<X509Certificate> authorities() throws IOException {
        return certificates(true);
    }

    /**
     * The first certificate, then its issuers from the bottom up, then cross-signed alternatives. Duplicates and unrelated certificates
     * are left out.
     */
    List<X509Certificate> chain() throws IOException {
        List<X509Certificate> all = certificates();
        Set<X509Certificate> chain = new LinkedHashSet<>();
        Deque<X509Certificate> pending = new ArrayDeque<>(all.subList(0, 1));
        while (!pending.isEmpty()) {
            X509Certificate next = pending.pop();
            if (chain.add(next)) {
                for (int i = all.size() - 1; i > 0; i--) {
                    if (all.get(i).getSubjectX500Principal().equals(next.getIssuerX500Principal())) {
                        pending.push(all.get(i));
                    }
                }
            }
        }
        return List.copyOf(chain);
    }

    /** The first key in the file that is not encrypted. */
    public PrivateKey privateKey() throws IOException, GeneralSecurityException {
        List<PemBlock> blocks = blocks(read());
        for (PemBlock block : blocks) {
            if (block.hasPrivateKey() && !block.isEncrypted()) {
                requireComplete(block);
                try {
                    return PrivateKeys.decode(block.der());
                } catch (IOException | GeneralSecurityException | RuntimeException e) {
                    throw unusable(SUPPORTED_KEY);
                }
            }
        }
        if (blocks.stream().anyMatch(PemBlock::hasPrivateKey)) {
            throw unusable("a key that is not encrypted; remove the passphrase with: openssl pkey -in " + path
                    + " -out NEW_FILE");
        }
        throw unusable(blocks.isEmpty()
                ? "a PEM private key that begins with -----BEGIN PRIVATE KEY-----"
                : "a PEM private key" + found(blocks));
    }

    private List<X509Certificate> certificates(boolean toVerifyServers) throws IOException {
        byte[] bytes = read();
        List<PemBlock> blocks = blocks(bytes);
        if (blocks.isEmpty()) {
            try {
                return decode(bytes);
            } catch (CertificateException e) {
                throw unusable(CERTIFICATES);
            }
        }
        List<X509Certificate> all = new ArrayList<>();
        int number = 0;
        for (PemBlock block : blocks.stream().filter(PemBlock::hasCertificates).toList()) {
            requireComplete(block);
            number++;
            try {
                if (!toVerifyServers || allowsServers(block)) {
                    all.addAll(decode(block.der()));
                }
            } catch (IOException | CertificateException | RuntimeException e) {
                throw unusable(CERTIFICATES + "; number " + number + " cannot be read: " + e.getMessage());
            }
        }
        if (all.isEmpty()) {
            throw unusable(CERTIFICATES + (number == 0 ? found(blocks) : " whose trust settings allow serverAuth"));
        }
        return all;
    }

    /** One certificate, or several in PKCS #7. */
    private static List<X509Certificate> decode(byte[] der) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        try {
            var all = factory.generateCertificates(new ByteArrayInputStream(der));
            if (all.isEmpty()) {
                throw new CertificateException("no certificate");
            }
            return all.stream().map(X509Certificate.class::cast).toList();
        } catch (CertificateException e) {
            // This call ignores what follows the certificate: OpenSSL's trust settings.
            return List.of((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der)));
        }
    }

    private static boolean allowsServers(PemBlock block) throws IOException {
        CertificateTrustBlock trust = block.hasTrustSettings()
                ? new X509TrustedCertificateBlock(block.der()).getTrustBlock()
                : null;
        return trust == null || (Collections.disjoint(trust.getProhibitions(), SERVER_USES)
                && (trust.getUses().isEmpty() || !Collections.disjoint(trust.getUses(), SERVER_USES)));
    }

    /** A renewal may be seen half written. */
    private void requireComplete(PemBlock block) throws IOException {
        if (!block.complete()) {
            throw unusable("a complete file; a line -----END " + block.label() + "----- is missing");
        }
    }

    private static String found(List<PemBlock> blocks) {
        return blocks.stream().map(PemBlock::label).distinct().limit(4)
                .collect(Collectors.joining(", ", "; the file has only ", ""));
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
        try (InputStream in = Files.newInputStream(Path.of(path))) {
            bytes = in.readNBytes((MAX_MIB << 20) + 1);
        } catch (IOException e) {
            throw unusable(READABLE);
        }
        if (bytes.length > MAX_MIB << 20) {
            throw unusable("a PEM file of at most " + MAX_MIB + " MiB");
        }
        return bytes;
    }

    private static List<PemBlock> blocks(byte[] bytes) {
        try {
            return PemBlock.all(SavedText.of(bytes));
        } catch (NoTextException e) {
            return PemBlock.all(new String(bytes, StandardCharsets.ISO_8859_1)); // DER, or remarks in an old code page
        }
    }

    IOException unusable(String expected) {
        return new IOException(key + " = " + path + ": cannot be used (expected: " + expected + ")");
    }
}
