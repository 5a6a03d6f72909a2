package starling.api.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** What a TLS context is made of, from PEM files. */
public final class KeyStores {
    private static final char[] NO_PASSWORD = new char[0];

    /** @param chain what the key managers send */
    record Identity(List<KeyManager> keyManagers, List<X509Certificate> chain) {}

    private KeyStores() {}

    /** Those who may have signed the other end's certificate. */
    public static TrustManager[] trusted(PemFile authorities) throws IOException, GeneralSecurityException {
        KeyStore store = empty();
        List<X509Certificate> certificates = authorities.authorities();
        for (int i = 0; i < certificates.size(); i++) {
            store.setCertificateEntry("ca" + i, certificates.get(i));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    /**
     * As whom the node shows itself.
     *
     * @param fullChain the node's certificate, then the intermediate ones
     */
    static Identity own(PemFile fullChain, PemFile privateKey) throws IOException, GeneralSecurityException {
        KeyStore store = empty();
        PrivateKey key = privateKey.privateKey();
        List<X509Certificate> chain = fullChain.chain();
        try {
            if (!PrivateKeys.matches(key, chain.get(0).getPublicKey())) {
                throw privateKey.unusable("the key of the first certificate in " + fullChain.key());
            }
        } catch (GeneralSecurityException e) {
            throw privateKey.unusable(PemFile.SUPPORTED_KEY);
        }
        store.setKeyEntry("own", key, NO_PASSWORD, chain.toArray(new Certificate[0]));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return new Identity(List.of(factory.getKeyManagers()), chain);
    }

    /** Only in memory. A PKCS12 store would refuse a chain with cross-signed alternatives. */
    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }
}
