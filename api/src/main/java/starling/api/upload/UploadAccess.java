package starling.api.upload;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import starling.api.tls.ClientTls;
import starling.api.tls.PemFile;
import starling.core.settings.UploadSettings;
import starling.core.text.SavedText;

/** As whom the node uploads and whom it trusts, read from the files that the settings name. */
public final class UploadAccess {
    private static final String ID_FILE = "archive_upload_access_key_id_file";
    private static final String SECRET_FILE = "archive_upload_secret_access_key_file";
    private static final String CA_FILE = "archive_upload_cacert_file";
    private static final int MAX_KEY_FILE_BYTES = 4096;

    final String keyId;
    final String secret;
    /** Empty: the machine's. */
    final Optional<SSLContext> tls;

    /** @throws IOException with one line for the operator */
    UploadAccess(UploadSettings settings) throws IOException {
        keyId = key(ID_FILE, settings.accessKeyId());
        secret = key(SECRET_FILE, settings.secretAccessKey());
        tls = settings.caCertificates().isEmpty()
                ? Optional.empty()
                : Optional.of(ClientTls.trusting(new PemFile(CA_FILE, settings.caCertificates().get())));
    }

    /**
     * Every mistake in the files, a line each.
     *
     * @param files paths by the keys that name them
     */
    public static List<String> problems(Map<String, String> files) {
        List<String> problems = new ArrayList<>();
        files.forEach((key, path) -> {
            try {
                if (key.equals(CA_FILE)) {
                    ClientTls.trusting(new PemFile(key, path));
                } else if (key.equals(ID_FILE) || key.equals(SECRET_FILE)) {
                    read(key, path);
                }
            } catch (IOException e) {
                problems.add(e.getMessage());
            }
        });
        return problems;
    }

    private static String key(String fileKey, UploadSettings.Key key) throws IOException {
        return key.inFile() ? read(fileKey, key.text()) : key.text();
    }

    private static String read(String key, String path) throws IOException {
        String expected = " (expected: a file with " + UploadSettings.Key.EXPECTATION + ", and nothing else)";
        String text;
        try (InputStream in = Files.newInputStream(Path.of(path))) {
            text = SavedText.of(in.readNBytes(MAX_KEY_FILE_BYTES)).strip();
        } catch (IOException e) {
            throw new IOException(key + " = " + path + ": cannot be read" + expected, e);
        }
        if (!text.matches(UploadSettings.Key.FORM)) {
            throw new IOException(key + " = " + path + ": has something else" + expected);
        }
        return text;
    }
}
