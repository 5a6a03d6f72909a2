package starling.core.settings;

import java.net.URI;
import java.util.Optional;

/**
 * The S3-compatible storage that finished recordings go to.
 *
 * @param prefix before each object's name: empty, or with a slash at its end
 * @param pathStyle whether the bucket is named in the path of a request, not in its host
 * @param keys present if the source is {@link Source#KEYS}
 * @param encryption empty: the bucket's default
 * @param caCertificates a PEM file; empty: those that the machine trusts
 * @param maxMbps of what is sent, in Mbit/s
 * @param delete whether files are deleted here once they are there
 */
public record UploadSettings(URI endpoint, String bucket, String region, String prefix, boolean pathStyle,
        Source source, Optional<Keys> keys, Optional<Encryption> encryption, Optional<String> caCertificates,
        int maxMbps, boolean delete, Optional<ProxySettings> proxy) {

    /** Where credentials come from. No source falls back to another. */
    public enum Source {
        KEYS, ENVIRONMENT, INSTANCE, CONTAINER, WEB_IDENTITY
    }

    public record Keys(Key id, Key secret, Optional<String> sessionTokenFile) {}

    /** @param algorithm the value of {@code x-amz-server-side-encryption} */
    public record Encryption(String algorithm, Optional<String> kmsKeyId) {}

    /**
     * Half of the credentials.
     *
     * @param text the key itself, or the path of the file that has it
     */
    public record Key(String text, boolean inFile) {
        /** What a value, or the content of the file, must look like. */
        public static final String EXPECTATION = "1 to 256 printable ASCII characters without spaces";
        public static final String FORM = "[!-~]{1,256}";

        @Override
        public String toString() {
            return inFile ? text : SharedSetting.MASK;
        }
    }
}
