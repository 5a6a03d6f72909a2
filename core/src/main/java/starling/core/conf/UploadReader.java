package starling.core.conf;

import java.net.URI;
import java.util.List;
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
        UploadSettings.Source source = conf.get(SettingKeys.ARCHIVE_UPLOAD_CREDENTIALS);
        Optional<UploadSettings.Keys> keys = keys(source);
        URI endpoint = endpoint(bucket.get());
        if (source == UploadSettings.Source.KEYS && keys.isEmpty()) {
            throw new InvalidSettingException(conf.problems());
        }
        String prefix = conf.find(SettingKeys.ARCHIVE_UPLOAD_PREFIX)
                .map(given -> given.endsWith("/") ? given : given + "/").orElse("");
        return Optional.of(new UploadSettings(endpoint, bucket.get(), conf.get(SettingKeys.ARCHIVE_UPLOAD_REGION),
                prefix, conf.get(SettingKeys.ARCHIVE_UPLOAD_PATH_STYLE), source, keys, encryption(),
                conf.find(SettingKeys.ARCHIVE_UPLOAD_CACERT_FILE), conf.get(SettingKeys.ARCHIVE_UPLOAD_MAX_MBPS),
                conf.get(SettingKeys.ARCHIVE_UPLOAD_DELETE), ProxyReader.read(conf)));
    }

    /** Consoles show the address of a bucket with its name in the path, where it would be twice. */
    private URI endpoint(String bucket) throws InvalidSettingException {
        URI endpoint = conf.get(SettingKeys.ARCHIVE_UPLOAD_ENDPOINT);
        String path = endpoint.getRawPath().replaceAll("/+$", "") + "/";
        // Supabase's /storage/v1/s3 is the path of the API, also for a bucket named storage.
        boolean namesBucket = path.endsWith("/" + bucket + "/")
                || (path.startsWith("/" + bucket + "/") && !path.endsWith("/s3/"));
        if (endpoint.getRawQuery() != null || namesBucket) {
            throw conf.contradiction(SettingKeys.ARCHIVE_UPLOAD_ENDPOINT, "the URL of the S3 API without a query and"
                    + " without the bucket, whose name belongs into archive_upload_bucket");
        }
        return endpoint;
    }

    /** Empty: the source needs none, or there is a mistake, which {@link #conf} remembers. */
    private Optional<UploadSettings.Keys> keys(UploadSettings.Source source) throws InvalidSettingException {
        if (source != UploadSettings.Source.KEYS) {
            for (SettingKey<String> key : List.of(SettingKeys.ARCHIVE_UPLOAD_ACCESS_KEY_ID,
                    SettingKeys.ARCHIVE_UPLOAD_ACCESS_KEY_ID_FILE, SettingKeys.ARCHIVE_UPLOAD_SECRET_ACCESS_KEY,
                    SettingKeys.ARCHIVE_UPLOAD_SECRET_ACCESS_KEY_FILE, SettingKeys.ARCHIVE_UPLOAD_SESSION_TOKEN_FILE)) {
                if (conf.find(key).isPresent()) {
                    throw conf.contradiction(SettingKeys.ARCHIVE_UPLOAD_CREDENTIALS, "keys, or no " + key.name(), key);
                }
            }
            return Optional.empty();
        }
        Optional<UploadSettings.Key> id = key(SettingKeys.ARCHIVE_UPLOAD_ACCESS_KEY_ID,
                SettingKeys.ARCHIVE_UPLOAD_ACCESS_KEY_ID_FILE);
        Optional<UploadSettings.Key> secret = key(SettingKeys.ARCHIVE_UPLOAD_SECRET_ACCESS_KEY,
                SettingKeys.ARCHIVE_UPLOAD_SECRET_ACCESS_KEY_FILE);
        Optional<String> token = conf.find(SettingKeys.ARCHIVE_UPLOAD_SESSION_TOKEN_FILE);
        return id.flatMap(first -> secret.map(second -> new UploadSettings.Keys(first, second, token)));
    }

    private Optional<UploadSettings.Encryption> encryption() throws InvalidSettingException {
        Optional<String> algorithm = conf.find(SettingKeys.ARCHIVE_UPLOAD_ENCRYPTION);
        Optional<String> kmsKey = conf.find(SettingKeys.ARCHIVE_UPLOAD_KMS_KEY_ID);
        if (kmsKey.isPresent() && !algorithm.orElse("").startsWith("aws:kms")) {
            throw conf.contradiction(SettingKeys.ARCHIVE_UPLOAD_KMS_KEY_ID,
                    "archive_upload_encryption = aws:kms with it",
                    SettingKeys.ARCHIVE_UPLOAD_ENCRYPTION);
        }
        return algorithm.map(name -> new UploadSettings.Encryption(name, kmsKey));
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
