package starling.api.tls;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.conf.SettingWarning;
import starling.core.settings.NodeSettings;
import starling.core.settings.UploadSettings;
import starling.core.settings.WebhookTlsSettings;
import starling.media.port.Threads;

/**
 * Logs a warning when a certificate in use is expiring, expired or not yet valid, and repeats it daily. Follows what the node has loaded,
 * not what is on disk: a renewed file that the node does not use must not end the warning.
 */
public final class CertificateWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final Duration REPEAT = Duration.ofDays(1);

    private final Supplier<SSLContext> server;
    /** The files for outgoing connections are loaded only at the start. */
    private final List<CertificatePeriod> outgoing = new ArrayList<>();
    private final ScheduledExecutorService thread = Executors
            .newSingleThreadScheduledExecutor(Threads.daemon("certificate-watch"));
    private volatile List<CertificatePeriod> periods = List.of();
    private List<SettingWarning> logged = List.of();
    private Instant nextRepeat = Instant.MIN;

    /** @param server the result of {@link ServerTls#open} */
    public CertificateWatch(NodeSettings settings, Supplier<SSLContext> server) {
        this.server = server;
        add(ClientTls.WEBHOOKS, settings.webhooks().tls());
        add(ClientTls.AUDIO_STREAMING, settings.audioStreaming().tls());
        add("invitation_jwks_tls_verify_cacert_file", settings.invitations().jwksCaFile());
        add("archive_upload_cacert_file", settings.recording().upload().flatMap(UploadSettings::caCertificates));
    }

    private void add(String prefix, WebhookTlsSettings files) {
        add(prefix + "fullchain_file", files.fullChain());
        add(prefix + "verify_cacert_file", files.caCertificates());
    }

    private void add(String key, Optional<String> path) {
        path.ifPresent(file -> outgoing.addAll(CertificatePeriod.read(new PemFile(key, file))));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // close() ends the task
    public void start() {
        check(Instant.now());
        thread.scheduleWithFixedDelay(() -> check(Instant.now()), ServerTls.LOOK_NANOS, ServerTls.LOOK_NANOS,
                TimeUnit.NANOSECONDS);
    }

    /** As of the last check. Any thread may call; does not block. */
    public List<CertificatePeriod> periods() {
        return periods;
    }

    /** Returns the warnings that it has logged. */
    List<SettingWarning> check(Instant now) {
        List<CertificatePeriod> all = new ArrayList<>(outgoing);
        if (server instanceof ServerTls configured) {
            all.addAll(configured.periods());
        }
        periods = List.copyOf(all);
        if (!now.isBefore(nextRepeat)) {
            logged = List.of();
            nextRepeat = now.plus(REPEAT);
        }
        List<SettingWarning> warnings = all.stream().flatMap(period -> period.warning(now).stream()).toList();
        List<SettingWarning> due = warnings.stream().filter(warning -> !logged.contains(warning)).toList();
        due.forEach(warning -> LOG.warn("{} | {}", warning.tag(), warning.text()));
        logged = warnings;
        return due;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
