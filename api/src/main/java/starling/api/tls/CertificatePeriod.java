package starling.api.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import starling.core.conf.SettingWarning;

/** The validity period of a certificate in a configured file. */
public record CertificatePeriod(PemFile file, String subject, Instant notBefore, Instant notAfter) {
    /** The same as in {@code config/alert-rules.yml}. */
    private static final Duration WARNING_TIME = Duration.ofDays(14);
    private static final int MAX_SUBJECT_LENGTH = 200;

    /**
     * One period for each certificate of a chain, because each must be valid. One period for a whole CA file, from the first start to the
     * last end, because bundles often keep expired roots that nobody needs. None for a file of another kind, and none for a file that
     * cannot be used: the code that loads it reports that.
     */
    public static List<CertificatePeriod> read(PemFile file) {
        if (!Files.isRegularFile(Path.of(file.path()))) {
            return List.of(); // a pipe can be read only once
        }
        try {
            if (file.key().endsWith("_fullchain_file")) {
                return of(file, file.chain());
            }
            if (!file.key().endsWith("_cacert_file")) {
                return List.of();
            }
            List<CertificatePeriod> all = of(file, file.authorities());
            CertificatePeriod first = Collections.min(all, Comparator.comparing(CertificatePeriod::notBefore));
            CertificatePeriod last = Collections.max(all, Comparator.comparing(CertificatePeriod::notAfter));
            return List.of(new CertificatePeriod(file, last.subject, first.notBefore, last.notAfter));
        } catch (IOException e) {
            return List.of();
        }
    }

    static List<CertificatePeriod> of(PemFile file, List<X509Certificate> certificates) {
        List<CertificatePeriod> periods = new ArrayList<>();
        for (X509Certificate certificate : certificates) {
            String subject = certificate.getSubjectX500Principal().toString().replaceAll("\\p{Cntrl}", " ");
            periods.add(
                    new CertificatePeriod(file, subject.substring(0, Math.min(subject.length(), MAX_SUBJECT_LENGTH)),
                            certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant()));
        }
        return List.copyOf(periods);
    }

    /** Empty if the certificate is valid now and for 14 more days. */
    public Optional<SettingWarning> warning(Instant now) {
        String renew = "replace it in the file"
                + (file.key().equals(ServerTls.FULL_CHAIN) ? "" : " and restart the node");
        if (now.isAfter(notAfter)) {
            return warning("CERTIFICATE-EXPIRED", "expired at " + notAfter + "; " + renew);
        }
        if (now.isBefore(notBefore)) {
            return warning("CERTIFICATE-NOT-YET-VALID",
                    "is not valid before " + notBefore + "; check this machine's clock, or " + renew);
        }
        if (!now.plus(WARNING_TIME).isBefore(notAfter)) {
            return warning("CERTIFICATE-EXPIRING",
                    "expires at " + notAfter + ", within " + WARNING_TIME.toDays() + " days; " + renew);
        }
        return Optional.empty();
    }

    private Optional<SettingWarning> warning(String tag, String text) {
        String name = subject.isEmpty() ? "without a subject" : subject;
        return Optional.of(
                new SettingWarning(tag, file.key() + " = " + file.path() + ": the certificate " + name + " " + text));
    }
}
