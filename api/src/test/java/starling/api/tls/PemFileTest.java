package starling.api.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static starling.api.tls.PemSamples.SIGNER;
import static starling.api.tls.PemSamples.certificate;
import static starling.api.tls.PemSamples.keys;
import static starling.api.tls.PemSamples.pem;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.util.Arrays;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import starling.core.settings.CertificateFiles;
import starling.core.settings.TlsSettings;
import starling.core.settings.WebhookTlsSettings;

/** Key and certificate files in the forms that OpenSSL reads, each used in a handshake in which both ends present it. */
class PemFileTest {
    private static final KeyPair EC = keys("EC", 256);
    private static X509Certificate root;
    private static X509Certificate upper;
    private static X509Certificate lower;
    private static X509Certificate leaf;

    @TempDir
    Path dir;

    @BeforeAll
    static void issue() throws Exception {
        root = certificate("Root", "Root", SIGNER);
        upper = certificate("Upper", "Root", SIGNER);
        lower = certificate("Lower", "Upper", SIGNER);
        leaf = certificate("Leaf", "Lower", EC);
    }

    static Stream<Arguments> keyFiles() throws Exception {
        KeyPair rsa = keys("RSA", 1024);
        KeyPair pss = keys("RSASSA-PSS", 1024);
        KeyPair ed25519 = keys("Ed25519", 255);
        byte[] pkcs1 = PrivateKeyInfo.getInstance(rsa.getPrivate().getEncoded()).parsePrivateKey().toASN1Primitive()
                .getEncoded();
        String parameters = pem("EC PARAMETERS", SECObjectIdentifiers.secp256r1.getEncoded());
        return Stream.of(arguments("SEC 1", EC, parameters + sec1(SECObjectIdentifiers.secp256r1)),
                arguments("explicit curve", EC, sec1(ECNamedCurveTable.getByName("secp256r1"))),
                arguments("PKCS #1", rsa, pem("RSA PRIVATE KEY", pkcs1)),
                arguments("PKCS #1 labelled as #8", rsa, pem("PRIVATE KEY", pkcs1)),
                arguments("PKCS #8 labelled as SEC 1", EC, pem("EC PRIVATE KEY", EC.getPrivate().getEncoded())),
                arguments("one line", EC, pem(EC).replace('\n', ' ')),
                arguments("RSA-PSS", pss, pem(pss)), arguments("Ed25519", ed25519, pem(ed25519)));
    }

    private static String sec1(ASN1Encodable curve) throws IOException {
        BigInteger secret = ((ECPrivateKey) EC.getPrivate()).getS();
        return pem("EC PRIVATE KEY", new org.bouncycastle.asn1.sec.ECPrivateKey(256, secret, curve).getEncoded());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("keyFiles")
    void shouldUseKey(String name, KeyPair keys, String text) throws Exception {
        X509Certificate own = certificate("Leaf", "Root", keys);

        assertEquals(List.of(own), handshake(pem(own), text, pem(root)));
    }

    static Stream<Arguments> chainFiles() throws Exception {
        String bag = "Bag Attributes\n    localKeyID: 01 02\nsubject=CN = Leaf\n";
        String intermediates = pem(lower, upper);
        return Stream.of(arguments("another order", pem(leaf, upper, lower)),
                arguments("duplicates", pem(leaf, leaf, lower, upper, lower)),
                arguments("unrelated", pem(leaf, certificate("Other", "Other", SIGNER), lower, upper)),
                arguments("key first", pem(EC) + pem(leaf) + intermediates),
                arguments("other blocks",
                        pem(leaf) + pem(EC) + intermediates + pem("DH PARAMETERS", new byte[]{0x30, 0})),
                arguments("text",
                        "0 s:Leaf\n" + bag + pem(leaf) + "------\nup to -----BEGIN CERTIFICATE----- is text\n"
                                + intermediates),
                arguments("commented out", pem(root).replaceAll("(?m)^", "# ") + pem(leaf) + intermediates),
                arguments("CRLF and BOMs", ("\uFEFF" + pem(leaf) + "\uFEFF" + intermediates).replace("\n", " \r\n")),
                arguments("no line between", pem(leaf).strip() + intermediates.strip()),
                arguments("old label", (pem(leaf) + intermediates).replace(" CERTIFICATE", " X509 CERTIFICATE")),
                arguments("trusted", trusted(leaf, new DERSequence(KeyPurposeId.id_kp_serverAuth)) + intermediates),
                arguments("PKCS #7", pem(leaf) + pem("PKCS7",
                        CertificateFactory.getInstance("X.509").generateCertPath(List.of(lower, upper))
                                .getEncoded("PKCS7"))));
    }

    /** As {@code openssl x509 -trustout} writes it. */
    private static String trusted(X509Certificate certificate, ASN1Encodable... trust) throws Exception {
        return pem("TRUSTED CERTIFICATE",
                Arrays.concatenate(certificate.getEncoded(), new DERSequence(trust).getEncoded()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chainFiles")
    void shouldSendChainInOrder(String name, String text) throws Exception {
        assertEquals(List.of(leaf, lower, upper),
                handshake(text, text.contains("PRIVATE") ? text : pem(EC), pem(root)));
    }

    @Test
    void shouldSendTheRootAndCrossSignedCertificates() throws Exception {
        X509Certificate crossSigned = certificate("Lower", "Old root", SIGNER);

        assertEquals(List.of(leaf, lower, upper, root, crossSigned),
                handshake(pem(leaf, root, lower, crossSigned, upper), pem(EC), pem(EC) + trusted(root)));
    }

    @Test
    void shouldNotTrustAuthoritiesThatTheFileRejects() throws Exception {
        PemFile file = file("ca", trusted(root, new DERSequence(KeyPurposeId.id_kp_serverAuth))
                + trusted(upper, new DERTaggedObject(false, 0, new DERSequence(KeyPurposeId.id_kp_serverAuth)))
                + trusted(lower, new DERSequence(KeyPurposeId.id_kp_emailProtection))
                + pem("TRUSTED CERTIFICATE", leaf.getEncoded()));

        assertEquals(Set.of(root, leaf), Set.of(((X509TrustManager) KeyStores.trusted(file)[0]).getAcceptedIssuers()));
    }

    @Test
    void shouldReadDerCertificate() throws Exception {
        assertEquals(List.of(root),
                new PemFile("ca", Files.write(dir.resolve("ca"), root.getEncoded()).toString()).certificates());
    }

    static Stream<Arguments> mistakes() throws Exception {
        String chain = pem(leaf, lower);
        String key = pem(EC);
        String legacy = sec1(SECObjectIdentifiers.secp256r1).replaceFirst("\n",
                "\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n");
        return Stream.of(arguments(chain, key.replace("PRIVATE", "ENCRYPTED PRIVATE"), "key", "openssl pkey -in"),
                arguments(chain, legacy, "key", "openssl pkey -in"),
                arguments(chain, chain, "key", "the file has only CERTIFICATE)"),
                arguments(key, key, "chain", "the file has only PRIVATE KEY)"),
                arguments(chain, key.substring(0, 60), "key", "-----END PRIVATE KEY-----"),
                arguments(chain.substring(0, chain.length() - 60), key, "chain", "-----END CERTIFICATE-----"),
                arguments(pem(leaf) + pem("CERTIFICATE", new byte[]{0x30, 0}), key, "chain", "number 2 cannot be read"),
                arguments(pem("CERTIFICATE", new byte[0]), key, "chain", "number 1 cannot be read"),
                arguments(chain, pem("RSA PRIVATE KEY", new byte[]{0x30, 0}), "key", "P-256"),
                arguments(chain, sec1(SECObjectIdentifiers.secp256k1), "key", "P-256"),
                arguments(chain, pem(keys("Ed25519", 255)), "key", "the key of the first certificate in chain"),
                arguments(pem(lower, leaf), key, "key", "the key of the first certificate in chain"));
    }

    @ParameterizedTest(name = "{index}: {3}")
    @MethodSource("mistakes")
    void shouldNameTheFileAndTheRemedy(String chain, String key, String blamed, String remedy) {
        String message = assertThrows(IOException.class, () -> KeyStores.own(file("chain", chain), file("key", key)))
                .getMessage();

        assertTrue(message.startsWith(blamed + " = " + dir.resolve(blamed)) && message.contains(remedy), message);
    }

    private PemFile file(String name, String text) throws IOException {
        return new PemFile(name, Files.writeString(dir.resolve(name), text).toString());
    }

    /** Returns the chain that each end received. */
    private List<Certificate> handshake(String chainText, String keyText, String caText) throws Exception {
        String chain = file("chain", chainText).path();
        String key = file("key", keyText).path();
        assertEquals(List.of(),
                ServerTls.problems(new TlsSettings(Optional.of(new CertificateFiles(chain, key)), Optional.empty())));
        var context = new ClientTls(ClientTls.WEBHOOKS,
                new WebhookTlsSettings(Optional.of(file("ca", caText).path()), Optional.of(chain), Optional.of(key)))
                .context();
        SSLEngine client = context.orElseThrow().createSSLEngine();
        SSLEngine server = context.orElseThrow().createSSLEngine();
        client.setUseClientMode(true);
        server.setUseClientMode(false);
        server.setNeedClientAuth(true);
        server.setEnabledProtocols(new String[]{"TLSv1.2"});
        client.beginHandshake();
        server.beginHandshake();
        for (int roundTrip = 0; roundTrip < 2; roundTrip++) {
            sendFlight(client, server);
            sendFlight(server, client);
        }
        List<Certificate> received = List.of(client.getSession().getPeerCertificates());
        assertEquals(received, List.of(server.getSession().getPeerCertificates()));
        return received;
    }

    private static void sendFlight(SSLEngine from, SSLEngine to) throws IOException {
        ByteBuffer wire = ByteBuffer.allocate(1 << 16);
        ByteBuffer plain = ByteBuffer.allocate(1 << 16);
        while (from.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            from.wrap(ByteBuffer.allocate(0), wire.clear());
            to.unwrap(wire.flip(), plain);
            for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
                task.run();
            }
        }
    }
}
