package starling.api.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static starling.api.tls.PemSamples.SIGNER;
import static starling.api.tls.PemSamples.pem;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.core.conf.SettingsReader;
import starling.core.settings.NodeSettings;

class CertificateWatchTest {
    @TempDir
    Path dir;

    private long nowNanos;

    private static Instant day(int day) {
        return Instant.parse("2030-01-01T00:00:00Z").plus(Duration.ofDays(day));
    }

    private static String certificate(String name, String issuer, int fromDay, int toDay) throws Exception {
        return pem(PemSamples.certificate(name, issuer, SIGNER, day(fromDay), day(toDay)));
    }

    private CertificateWatch watch(String certificates, String configuration) throws Exception {
        Path file = Files.writeString(dir.resolve("all.pem"), certificates + pem(SIGNER));
        NodeSettings settings = SettingsReader.read(configuration.replace("FILE", file.toString()), "2026.1.0")
                .settings();
        return new CertificateWatch(settings, ServerTls.open(settings.tls(), () -> nowNanos));
    }

    /** Each warning as its tag and its setting. */
    private static List<String> check(CertificateWatch watch, Instant now) {
        return watch.check(now).stream().map(warning -> warning.tag() + " " + warning.text().split(" ", 2)[0]).toList();
    }

    @Test
    void shouldWarnAtEachChangeAndOnceADay() throws Exception {
        try (CertificateWatch watch = watch(certificate("Leaf", "CA", 1, 90) + certificate("CA", "Root", 0, 30)
                + certificate("Unrelated", "Root", 0, 1), "tls_fullchain_file = FILE\ntls_privkey_file = FILE")) {
            assertEquals(List.of("CERTIFICATE-NOT-YET-VALID tls_fullchain_file"), check(watch, day(0)));
            assertEquals(List.of(), check(watch, day(1)));
            assertEquals(List.of(), check(watch, day(16).minusSeconds(1)));
            assertEquals(List.of("CERTIFICATE-EXPIRING tls_fullchain_file"), check(watch, day(16)));
            assertEquals(List.of(), check(watch, day(16).plusSeconds(3600)));
            assertEquals(List.of("CERTIFICATE-EXPIRING tls_fullchain_file"), check(watch, day(17)));
            assertEquals(List.of("CERTIFICATE-EXPIRING tls_fullchain_file"), check(watch, day(30)));
            assertEquals(List.of("CERTIFICATE-EXPIRED tls_fullchain_file"), check(watch, day(30).plusSeconds(1)));
        }
    }

    @Test
    void shouldFollowTheCertificatesInUseWhenFilesChange() throws Exception {
        try (CertificateWatch watch = watch(certificate("Leaf", "CA", 0, 1), """
                tls_fullchain_file = FILE
                tls_privkey_file = FILE
                webhook_tls_fullchain_file = FILE
                webhook_tls_privkey_file = FILE
                """)) {
            replace(certificate("Leaf", "CA", 0, 90), 1);
            assertEquals(
                    List.of("CERTIFICATE-EXPIRED webhook_tls_fullchain_file", "CERTIFICATE-EXPIRED tls_fullchain_file"),
                    check(watch, day(2)), "without its key, the new certificate is not used");

            replace(certificate("Leaf", "CA", 0, 90) + pem(SIGNER), 2);
            assertEquals(List.of("CERTIFICATE-EXPIRED webhook_tls_fullchain_file"), check(watch, day(3)));
            assertEquals(List.of(day(1), day(90)), watch.periods().stream().map(CertificatePeriod::notAfter).toList());
        }
    }

    private void replace(String text, int day) throws Exception {
        Files.setLastModifiedTime(Files.writeString(dir.resolve("all.pem"), text), FileTime.from(day(day)));
        nowNanos += ServerTls.LOOK_NANOS;
    }

    @Test
    void shouldWarnAboutACaFileOnlyWhenItsLastCertificateExpires() throws Exception {
        try (CertificateWatch watch = watch(certificate("Old", "Old", 0, 1) + certificate("New", "New", 0, 90), """
                webhook_tls_verify_cacert_file = FILE
                audio_streaming_url = https://127.0.0.1/speech
                audio_streaming_tls_verify_cacert_file = FILE
                archive_upload_endpoint = https://127.0.0.1
                archive_upload_bucket = bucket
                archive_upload_access_key_id = identity
                archive_upload_secret_access_key = secret-key
                archive_upload_cacert_file = FILE
                invitation_jwks_url = https://127.0.0.1/jwks
                invitation_jwks_tls_verify_cacert_file = FILE
                invitation_issuer = issuer
                invitation_audience = audience
                """)) {
            assertEquals(List.of(), check(watch, day(2)));
            assertEquals(List.of("CERTIFICATE-EXPIRING webhook_tls_verify_cacert_file",
                    "CERTIFICATE-EXPIRING audio_streaming_tls_verify_cacert_file",
                    "CERTIFICATE-EXPIRING invitation_jwks_tls_verify_cacert_file",
                    "CERTIFICATE-EXPIRING archive_upload_cacert_file"),
                    check(watch, day(80)));
        }
    }
}
