package starling.media.engine;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import starling.core.cert.DtlsCertificate;

/** TLS between a node with a certificate that nobody knows and clients that trust no other. */
public final class TestTls {
    private static final char[] NO_PASSWORD = new char[0];

    private TestTls() {}

    /** For both ends. */
    public static SSLContext context() throws GeneralSecurityException, IOException {
        return context(new SecureRandom());
    }

    public static SSLContext context(SecureRandom random) throws GeneralSecurityException, IOException {
        DtlsCertificate made = DtlsCertificate.generate(new SecureRandom(), Instant.now());
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(made.encoded()));
        PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(
                new PKCS8EncodedKeySpec(PrivateKeyInfoFactory.createPrivateKeyInfo(made.privateKey()).getEncoded()));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", key, NO_PASSWORD, new Certificate[]{certificate});
        store.setCertificateEntry("trusted", certificate);
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(store, NO_PASSWORD);
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trusted.getTrustManagers(), random);
        return context;
    }
}
