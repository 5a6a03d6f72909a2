package starling.core.settings;

import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A secret in the format of Standard Webhooks. {@link #toString} does not show it. */
@NullMarked
public record SigningSecret(String base64) {
    private static final String PREFIX = "whsec_";

    public static Optional<SigningSecret> parse(String text) {
        try {
            return Optional.of(text).filter(given -> given.startsWith(PREFIX))
                    .map(given -> new SigningSecret(given.substring(PREFIX.length())))
                    .filter(secret -> secret.key().length >= 24 && secret.key().length <= 64);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    public byte[] key() {
        return Base64.getDecoder().decode(base64);
    }

    @Override
    public String toString() {
        return "***";
    }
}
