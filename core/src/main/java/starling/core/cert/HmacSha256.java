package starling.core.cert;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;

/** Sets up the JDK's HMAC-SHA256. */
@NullMarked
public final class HmacSha256 {
    private HmacSha256() {}

    /** The result is not thread safe. */
    public static Mac withKey(byte[] key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is missing in this Java runtime", e);
        }
    }
}
