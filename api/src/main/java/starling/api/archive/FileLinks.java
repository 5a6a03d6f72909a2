package starling.api.archive;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import starling.core.cert.HmacSha256;

/**
 * Links that open one file for one hour: a browser's player sends no {@code api_token}, and who sees such a link in a history or a log has
 * nothing else by it. The key is this process's own. Any thread may call.
 */
public final class FileLinks {
    static final Duration LIFETIME = Duration.ofHours(1);

    private static final Pattern QUERY = Pattern.compile("expires=([0-9]{1,12})&signature=([A-Za-z0-9_-]{43})");

    private final byte[] key = new byte[32];
    private final InstantSource clock;

    public FileLinks(SecureRandom random, InstantSource clock) {
        random.nextBytes(key);
        this.clock = clock;
    }

    /** What stands behind the {@code ?} of a link to this path. */
    public String sign(String path) {
        String expires = String.valueOf(clock.instant().plus(LIFETIME).getEpochSecond());
        return "expires=" + expires + "&signature=" + signature(path, expires);
    }

    /** Whether this was {@link #sign signed} for this path, less than an hour ago. */
    public boolean admits(String path, String query) {
        Matcher parts = QUERY.matcher(query);
        return parts.matches()
                && MessageDigest.isEqual(signature(path, parts.group(1)).getBytes(StandardCharsets.US_ASCII),
                        parts.group(2).getBytes(StandardCharsets.US_ASCII))
                && clock.instant().getEpochSecond() < Long.parseLong(parts.group(1));
    }

    private String signature(String path, String expires) {
        byte[] signature = HmacSha256.withKey(key).doFinal((expires + " " + path).getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
    }
}
