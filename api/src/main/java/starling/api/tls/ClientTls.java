package starling.api.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import starling.core.settings.WebhookTlsSettings;

/**
 * Whom the node trusts when it calls others, and as whom it shows itself, from PEM files.
 *
 * @param prefix of the keys that name the files
 */
public record ClientTls(String prefix, WebhookTlsSettings settings) {
    public static final String WEBHOOKS = "webhook_tls_";
    public static final String AUDIO_STREAMING = "audio_streaming_tls_";

    /** Empty: the machine's defaults are right. */
    public Optional<SSLContext> context() throws IOException {
        if (settings.caCertificates().isEmpty() && settings.fullChain().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(context(keys(), trust()));
        } catch (GeneralSecurityException e) {
            throw new IOException("the files of " + prefix + " settings cannot be used together: " + e.getMessage(), e);
        }
    }

    /** For calls in which the node shows no certificate of its own. */
    public static SSLContext trusting(PemFile authorities) throws IOException {
        try {
            return context(null, KeyStores.trusted(authorities));
        } catch (GeneralSecurityException e) {
            throw authorities.unusable("PEM certificates");
        }
    }

    /** Every mistake in the files, a line each; empty: they can be used. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (Part part : List.<Part>of(this::trust, this::keys)) {
            try {
                part.read();
            } catch (IOException e) {
                problems.add(e.getMessage());
            } catch (GeneralSecurityException e) {
                problems.add("the files of " + prefix + " settings cannot be used together: " + e.getMessage());
            }
        }
        return problems;
    }

    private static SSLContext context(KeyManager @Nullable [] keys, TrustManager @Nullable [] trust)
            throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust, null);
        return context;
    }

    private interface Part {
        @Nullable
        Object read() throws IOException, GeneralSecurityException;
    }

    /** Null: the machine's. */
    private TrustManager @Nullable [] trust() throws IOException, GeneralSecurityException {
        return settings.caCertificates().isEmpty()
                ? null
                : KeyStores.trusted(new PemFile(prefix + "verify_cacert_file", settings.caCertificates().get()));
    }

    /** Null: none. */
    private KeyManager @Nullable [] keys() throws IOException, GeneralSecurityException {
        return settings.fullChain().isEmpty()
                ? null
                : KeyStores.own(new PemFile(prefix + "fullchain_file", settings.fullChain().get()),
                        new PemFile(prefix + "privkey_file", settings.privateKey().orElseThrow()))
                        .keyManagers().toArray(new KeyManager[0]);
    }
}
