package starling.api.tls;

import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.settings.CertificateFiles;
import starling.core.settings.TlsSettings;

/**
 * What the node shows to clients whose TLS ends in it. Looks at its files again when somebody connects, but not more often than every ten
 * seconds; as long as new ones cannot be used, the old certificate is shown. Any thread may call.
 */
public final class ServerTls implements Supplier<SSLContext> {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
    static final String FULL_CHAIN = "tls_fullchain_file";
    static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** Of clients that come back without a ticket. One can fill 31 KB with what it said, which stay for a day after it has gone. */
    static final int MOST_SESSIONS = 100;

    private final CertificateFiles files;
    private final LongSupplier clock;
    private SSLContext context;
    private List<CertificatePeriod> periods = List.of();
    /** When the files that were taken had been changed, and those that were looked at last. */
    private List<FileTime> taken;
    private List<FileTime> seen;
    private long nextLookNanos;

    private ServerTls(CertificateFiles files, LongSupplier clock) throws IOException {
        this.files = files;
        this.clock = clock;
        this.nextLookNanos = clock.getAsLong() + LOOK_NANOS;
        this.taken = changed();
        this.seen = taken;
        this.context = read();
    }

    /**
     * Reads the files. Without any, nobody may ask.
     *
     * @throws IOException with one line for the operator
     */
    public static Supplier<SSLContext> open(TlsSettings settings) throws IOException {
        return open(settings, System::nanoTime);
    }

    static Supplier<SSLContext> open(TlsSettings settings, LongSupplier clock) throws IOException {
        if (settings.certificate().isPresent()) {
            return new ServerTls(settings.certificate().get(), clock);
        }
        return () -> {
            throw new IllegalStateException("TLS without tls_fullchain_file");
        };
    }

    /** What is wrong with the files, a line for the operator; empty: they can be used. */
    public static List<String> problems(TlsSettings settings) {
        try {
            open(settings);
            return List.of();
        } catch (IOException e) {
            return List.of(e.getMessage());
        }
    }

    /** For the next connection. */
    @Override
    public synchronized SSLContext get() {
        long nowNanos = clock.getAsLong();
        if (nowNanos - nextLookNanos >= 0) {
            nextLookNanos = nowNanos + LOOK_NANOS;
            look();
        }
        return context;
    }

    /** The validity of the chain that the next client gets. Takes renewed files, also when no client connects. */
    synchronized List<CertificatePeriod> periods() {
        get();
        return periods;
    }

    private void look() {
        List<FileTime> now = List.of();
        try {
            now = changed();
            if (now.equals(taken)) {
                return;
            }
            context = read();
            taken = now;
            LOG.info("CERTIFICATE-RENEWED | file={}", files.fullChain());
        } catch (IOException e) {
            // Perhaps only one of them is new yet: the next look tries again.
            if (!now.equals(seen)) {
                LOG.warn("CERTIFICATE-NOT-RENEWED | {}; clients are shown the old one", e.getMessage());
            }
        }
        seen = now;
    }

    private PemFile fullChain() {
        return new PemFile(FULL_CHAIN, files.fullChain());
    }

    private PemFile privateKey() {
        return new PemFile("tls_privkey_file", files.privateKey());
    }

    private List<FileTime> changed() throws IOException {
        return List.of(fullChain().changed(), privateKey().changed());
    }

    private SSLContext read() throws IOException {
        try {
            SSLContext read = SSLContext.getInstance("TLS");
            KeyStores.Identity own = KeyStores.own(fullChain(), privateKey());
            read.init(own.keyManagers().toArray(new KeyManager[0]), null, null);
            read.getServerSessionContext().setSessionCacheSize(MOST_SESSIONS);
            periods = CertificatePeriod.of(fullChain(), own.chain());
            return read;
        } catch (GeneralSecurityException e) {
            throw new IOException("tls_fullchain_file and tls_privkey_file cannot be used together: " + e.getMessage(),
                    e);
        }
    }
}
