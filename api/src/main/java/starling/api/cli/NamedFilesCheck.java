package starling.api.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import starling.api.invite.KeysFile;
import starling.api.tls.CertificatePeriod;
import starling.api.tls.ClientTls;
import starling.api.tls.PemFile;
import starling.api.tls.ServerTls;
import starling.api.upload.UploadAccess;
import starling.api.webhook.WebhookClient;
import starling.cluster.node.NodeStartException;
import starling.cluster.trust.ClusterTrust;
import starling.core.conf.NamedFile;
import starling.core.settings.CertificateFiles;
import starling.core.settings.ClusterSecretSettings;
import starling.core.settings.TlsSettings;
import starling.core.settings.WebhookTlsSettings;

/** Looks at the files that a configuration names, whatever else is wrong with it. */
final class NamedFilesCheck {
    private final List<String> problems = new ArrayList<>();
    /** Paths of those that can be read, by key. */
    private final Map<String, String> readable = new HashMap<>();

    private NamedFilesCheck() {}

    /** Every mistake, a line each for the operator. */
    static List<String> problems(List<NamedFile> files) {
        NamedFilesCheck check = new NamedFilesCheck();
        files.forEach(check::open);
        check.read();
        return check.problems;
    }

    /** A line for each certificate that is expiring, expired or not yet valid. */
    static List<String> warnings(List<NamedFile> files, Instant now) {
        return files.stream().flatMap(file -> CertificatePeriod.read(new PemFile(file.key(), file.path())).stream())
                .flatMap(period -> period.warning(now).stream()).map(warning -> "warning: " + warning.text()).toList();
    }

    private void open(NamedFile file) {
        Path path = Path.of(file.path());
        if (Files.isReadable(path) && !Files.isDirectory(path)) {
            readable.put(file.key(), file.path());
        } else {
            problems.add(file.unreadable().text());
        }
    }

    /** Of a certificate nothing can be said without its key. */
    private void read() {
        certificate("tls_").ifPresent(files -> problems
                .addAll(ServerTls.problems(new TlsSettings(Optional.of(files), Optional.empty()))));
        problems.addAll(WebhookClient.problems(clientFiles(ClientTls.WEBHOOKS)));
        problems.addAll(new ClientTls(ClientTls.AUDIO_STREAMING, clientFiles(ClientTls.AUDIO_STREAMING)).problems());
        problems.addAll(UploadAccess.problems(readable));
        problems.addAll(new ClientTls("invitation_jwks_tls_", clientFiles("invitation_jwks_tls_")).problems());
        file("invitation_keys_file").ifPresent(keys -> problems.addAll(KeysFile.problems(keys)));
        try {
            ClusterTrust.secrets(new ClusterSecretSettings(List.of(), file("cluster_secret_file")));
        } catch (NodeStartException e) {
            problems.add(e.getMessage());
        }
    }

    private WebhookTlsSettings clientFiles(String prefix) {
        Optional<CertificateFiles> own = certificate(prefix);
        return new WebhookTlsSettings(file(prefix + "verify_cacert_file"), own.map(CertificateFiles::fullChain),
                own.map(CertificateFiles::privateKey));
    }

    private Optional<CertificateFiles> certificate(String prefix) {
        return file(prefix + "fullchain_file").flatMap(fullChain -> file(prefix + "privkey_file")
                .map(privateKey -> new CertificateFiles(fullChain, privateKey)));
    }

    private Optional<String> file(String key) {
        return Optional.ofNullable(readable.get(key));
    }
}
