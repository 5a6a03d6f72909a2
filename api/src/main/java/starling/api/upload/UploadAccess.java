package starling.api.upload;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.api.tls.ClientTls;
import starling.api.tls.PemFile;
import starling.core.settings.UploadSettings;
import starling.core.text.SavedText;

/** As whom the node uploads and whom it trusts, read from the files that the settings name. */
public final class UploadAccess {
    private static final String ID_FILE = "archive_upload_access_key_id_file";
    private static final String SECRET_FILE = "archive_upload_secret_access_key_file";
    private static final String CA_FILE = "archive_upload_cacert_file";
    private static final String TOKEN_FILE = "archive_upload_session_token_file";
    private static final int MAX_TOKEN_CHARS = 16_384;
    private static final int MAX_KEY_FILE_BYTES = 4 * MAX_TOKEN_CHARS;
    private static final Logger LOG = LoggerFactory.getLogger(UploadAccess.class);

    /** @param sessionToken empty for a permanent key */
    record Keys(String id, String secret, String sessionToken) {}

    /** Empty: the machine's. */
    final Optional<SSLContext> tls;
    /** The last good value of each key, by the setting for its file. */
    private final Map<String, String> contents = new HashMap<>();
    private final Map<String, String> files = new LinkedHashMap<>();
    private final Set<String> broken = new HashSet<>();

    /** @throws IOException with one line for the operator */
    UploadAccess(UploadSettings settings) throws IOException {
        settings.keys().ifPresent(keys -> {
            add(ID_FILE, keys.id());
            add(SECRET_FILE, keys.secret());
            keys.sessionTokenFile().ifPresent(path -> files.put(TOKEN_FILE, path));
        });
        for (Map.Entry<String, String> file : files.entrySet()) {
            contents.put(file.getKey(), read(file.getKey(), file.getValue()));
        }
        // A pipe gives its content once.
        files.values().removeIf(path -> !Files.isRegularFile(Path.of(path)));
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
                } else if (key.equals(ID_FILE) || key.equals(SECRET_FILE) || key.equals(TOKEN_FILE)) {
                    read(key, path);
                }
            } catch (IOException e) {
                problems.add(e.getMessage());
            }
        });
        return problems;
    }

    private void add(String fileKey, UploadSettings.Key key) {
        (key.inFile() ? files : contents).put(fileKey, key.text());
    }

    /** Reads the key files again, so that replaced keys need no restart. A missing or half-written file keeps its last value. */
    synchronized Keys keys() {
        files.forEach((key, path) -> {
            try {
                contents.put(key, read(key, path));
                broken.remove(key);
            } catch (IOException e) {
                if (broken.add(key)) {
                    LOG.warn("UPLOAD-KEYS | {}; its last value stays in use", e.getMessage());
                }
            }
        });
        return new Keys(contents.getOrDefault(ID_FILE, ""), contents.getOrDefault(SECRET_FILE, ""),
                contents.getOrDefault(TOKEN_FILE, ""));
    }

    private static String read(String key, String path) throws IOException {
        boolean token = key.equals(TOKEN_FILE);
        String expected = " (expected: a file with " + (token ? "a session token" : UploadSettings.Key.EXPECTATION)
                + ", and nothing else)";
        String text;
        try (InputStream in = Files.newInputStream(Path.of(path))) {
            text = SavedText.of(in.readNBytes(MAX_KEY_FILE_BYTES)).strip();
        } catch (IOException e) {
            throw new IOException(key + " = " + path + ": cannot be read" + expected, e);
        }
        if (!text.matches(token ? "[!-~]{1," + MAX_TOKEN_CHARS + "}" : UploadSettings.Key.FORM)) {
            throw new IOException(key + " = " + path + ": has something else" + expected);
        }
        return text;
    }
}
