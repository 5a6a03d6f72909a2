package starling.core.conf;

import java.net.URI;
import java.util.Optional;
import starling.core.settings.UploadSettings;

/** The keys that begin with {@code archive_upload_}. */
final class UploadReader {
    private final SoraConf conf;

    UploadReader(SoraConf conf) {
        this.conf = conf;
    }

    /** Empty: no bucket is named. */
    Optional<UploadSettings> read() throws InvalidSettingException {
        Optional<String> bucket = conf.find(SettingKeys.ARCHIVE_UPLOAD_BUCKET);
        if (bucket.isEmpty()) {
            return Optional.empty();
        }
        Optional<UploadSettings.Key> id = key(SettingKeys.ARCHIVE_UPLOAD_ACCESS_KEY_ID,
                SettingKeys.ARCHIVE_UPLOAD_ACCESS_KEY_ID_FILE);
        Optional<UploadSettings.Key> secret = key(SettingKeys.ARCHIVE_UPLOAD_SECRET_ACCESS_KEY,
                SettingKeys.ARCHIVE_UPLOAD_SECRET_ACCESS_KEY_FILE);
        URI endpoint = endpoint();
        if (id.isEmpty() || secret.isEmpty()) {
            throw new InvalidSettingException(conf.problems());
        }
        String prefix = conf.find(SettingKeys.ARCHIVE_UPLOAD_PREFIX)
                .map(given -> given.endsWith("/") ? given : given + "/").orElse("");
        return Optional.of(new UploadSettings(endpoint, bucket.get(), conf.get(SettingKeys.ARCHIVE_UPLOAD_REGION),
                prefix, conf.get(SettingKeys.ARCHIVE_UPLOAD_PATH_STYLE), id.get(), secret.get(),
                conf.find(SettingKeys.ARCHIVE_UPLOAD_CACERT_FILE), conf.get(SettingKeys.ARCHIVE_UPLOAD_MAX_MBPS),
                conf.get(SettingKeys.ARCHIVE_UPLOAD_DELETE)));
    }

    /** Consoles show the address of a bucket with its name in the path, where it would be twice. */
    private URI endpoint() throws InvalidSettingException {
        URI endpoint = conf.get(SettingKeys.ARCHIVE_UPLOAD_ENDPOINT);
        if (endpoint.getRawQuery() != null || endpoint.getRawPath().length() > 1) {
            throw conf.contradiction(SettingKeys.ARCHIVE_UPLOAD_ENDPOINT, "scheme, host and port alone; the rest"
                    + " belongs into archive_upload_bucket and archive_upload_prefix");
        }
        return endpoint;
    }

    /** Empty: a mistake, which {@link #conf} remembers. */
    private Optional<UploadSettings.Key> key(SettingKey<String> itself, SettingKey<String> file)
            throws InvalidSettingException {
        Optional<UploadSettings.Key> given = conf.find(itself).map(text -> new UploadSettings.Key(text, false));
        Optional<UploadSettings.Key> named = conf.find(file).map(path -> new UploadSettings.Key(path, true));
        if (given.isPresent() && named.isPresent()) {
            throw conf.contradiction(file, itself.name() + " or " + file.name() + ", not both", itself);
        }
        if (given.isEmpty() && named.isEmpty()) {
            conf.require(itself);
        }
        return given.or(() -> named);
    }
}
