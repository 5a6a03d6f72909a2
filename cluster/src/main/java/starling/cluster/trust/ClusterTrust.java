package starling.cluster.trust;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import starling.cluster.node.NodeStartException;
import starling.core.conf.PlainValue;
import starling.core.settings.ClusterSecretSettings;
import starling.core.settings.ClusterSettings;
import starling.core.text.SavedText;

/**
 * How this node shows others that it belongs to their cluster, and finds out whether they do: TLS in which both ends prove that
 * they know the secret. Without one the links are encrypted all the same, but whoever reaches the port is believed. Thread safe.
 */
public final class ClusterTrust {
    private static final String PROTOCOL = "TLSv1.3";

    private final SSLContext context;

    ClusterTrust(SSLContext context) {
        this.context = context;
    }

    /**
     * As {@code sora.conf} says.
     *
     * @throws NodeStartException if {@code cluster_secret_file} cannot be used
     */
    public static ClusterTrust of(ClusterSettings settings, SecureRandom random) {
        if (!settings.enabled()) {
            return alone(random);
        }
        return of(secrets(settings.secret()), random);
    }

    /**
     * What the nodes of a cluster must know, from {@code sora.conf} or the file it names; empty: nothing.
     *
     * @throws NodeStartException if the file cannot be used
     */
    public static List<String> secrets(ClusterSecretSettings settings) {
        return settings.file().map(ClusterTrust::read).orElse(settings.secrets());
    }

    private static List<String> read(String file) {
        String expected = " (expected: a file with " + ClusterSecretSettings.EXPECTATION + ")";
        try {
            String text = SavedText.of(Files.readAllBytes(Path.of(file))).strip();
            // As in sora.conf: what fits is taken whole, else a comment and invisible spaces are taken off.
            return ClusterSecretSettings.parse(text).or(() -> ClusterSecretSettings.parse(PlainValue.of(text)))
                    .orElseThrow(
                            () -> new NodeStartException(
                                    "cluster_secret_file = " + file + ": has something else" + expected,
                                    null));
        } catch (IOException e) {
            throw new NodeStartException("cluster_secret_file = " + file + ": cannot be read" + expected, e);
        }
    }

    /** @param secrets the first is shown to others, each of them is accepted; none: everybody is */
    public static ClusterTrust of(List<String> secrets, SecureRandom random) {
        return accepting(
                secrets.isEmpty() ? List.of(NoSecret.AUTHORITY) : secrets.stream().map(ClusterAuthority::of).toList(),
                random);
    }

    private static ClusterTrust accepting(List<ClusterAuthority> accepted, SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), random);
            KeyPair own = generator.generateKeyPair();
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            context.init(new KeyManager[]{new Shown(own.getPrivate(),
                    accepted.get(0).certify(own.getPublic(), random))}, new TrustManager[]{new Accepted(accepted)},
                    random);
            return new ClusterTrust(context);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("no " + PROTOCOL + " in this JDK", e);
        }
    }

    /** Of a process that belongs to no cluster: nobody but itself is let in. */
    static ClusterTrust alone(SecureRandom random) {
        return accepting(List.of(ClusterAuthority.alone(random)), random);
    }

    /** The end of a connection that this node opens. */
    public SSLEngine client() {
        return engine(true);
    }

    /** The end of a connection that another node has opened. */
    public SSLEngine server() {
        SSLEngine engine = engine(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    private SSLEngine engine(boolean client) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setEnabledProtocols(new String[]{PROTOCOL});
        return engine;
    }

    /** The key that everybody can make. Derived on first use and only once, because that is slow on purpose. */
    private static final class NoSecret {
        static final ClusterAuthority AUTHORITY = ClusterAuthority.of("");
    }

    /** The one certificate there is, whoever asks. */
    private static final class Shown extends X509ExtendedKeyManager {
        private static final String ALIAS = "node";

        private final PrivateKey key;
        private final X509Certificate certificate;

        Shown(PrivateKey key, X509Certificate certificate) {
            this.key = key;
            this.certificate = certificate;
        }

        @Override
        public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
            return ALIAS;
        }

        @Override
        public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
            return "EC".equals(keyType) ? ALIAS : null;
        }

        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return ALIAS;
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return "EC".equals(keyType) ? ALIAS : null;
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return new String[]{ALIAS};
        }

        @Override
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return new String[]{ALIAS};
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return new X509Certificate[]{certificate};
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return key;
        }
    }

    /** Looks at the signature alone: a node is who it is by the secret, not by a name or a date. */
    private static final class Accepted extends X509ExtendedTrustManager {
        private final List<ClusterAuthority> authorities;

        Accepted(List<ClusterAuthority> authorities) {
            this.authorities = authorities;
        }

        private void check(X509Certificate[] chain) throws CertificateException {
            if (chain == null || chain.length == 0
                    || authorities.stream().noneMatch(known -> known.hasSigned(chain[0]))) {
                throw new CertificateException("the other node does not know cluster_secret");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            check(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
