package starling.api.invite;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.text.SavedText;

/**
 * The {@code invitation_keys_file}. It is read again when somebody connects, but not more often than every ten seconds; as long as
 * it cannot be used, the old keys hold. One thread at a time.
 */
public final class KeysFile {
    static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Logger LOG = LoggerFactory.getLogger(KeysFile.class);
    private static final int MAX_BYTES = 65_536;

    private final Path path;
    private final LongSupplier clock;
    private InvitationKeys keys;
    /** The text of these keys, and what was wrong at the last look. */
    private String taken;
    private String problem = "";
    private long nextLookNanos;

    /** @throws IOException with one line for the operator */
    KeysFile(Path path, LongSupplier clock) throws IOException {
        this.path = path;
        this.clock = clock;
        this.nextLookNanos = clock.getAsLong() + LOOK_NANOS;
        this.taken = text(path);
        this.keys = keys(path, taken);
    }

    /** What is wrong with the file, a line for the operator; empty: it can be used. */
    public static List<String> problems(String path) {
        try {
            read(Path.of(path));
            return List.of();
        } catch (IOException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    static InvitationKeys read(Path path) throws IOException {
        return keys(path, text(path));
    }

    InvitationKeys keys() {
        long nowNanos = clock.getAsLong();
        if (nowNanos - nextLookNanos >= 0) {
            nextLookNanos = nowNanos + LOOK_NANOS;
            look();
        }
        return keys;
    }

    private void look() {
        try {
            String text = text(path);
            if (!text.equals(taken)) {
                keys = keys(path, text);
                taken = text;
                LOG.info("INVITATION-KEYS-RENEWED | file={} keys={}", path, keys.all());
            }
            problem = "";
        } catch (IOException e) {
            if (!problem.equals(e.getMessage())) {
                LOG.warn("INVITATION-KEYS-NOT-RENEWED | {}; the old keys hold", e.getMessage());
            }
            problem = String.valueOf(e.getMessage());
        }
    }

    static String text(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            if (in.read() < 0) {
                return SavedText.of(bytes);
            }
        } catch (IOException e) {
            throw unusable(path, "cannot be read (expected: a text file that this user may read)");
        }
        throw unusable(path, "too large (expected: at most " + MAX_BYTES + " bytes)");
    }

    static InvitationKeys keys(Path path, String text) throws IOException {
        InvitationKeys keys;
        try {
            keys = InvitationKeys.parse(text);
        } catch (IOException e) {
            throw unusable(path, String.valueOf(e.getMessage()));
        }
        if (keys.all().isEmpty()) {
            throw unusable(path, "no key (expected: one at least; starling invite --new-key makes one)");
        }
        return keys;
    }

    private static IOException unusable(Path path, String why) {
        return new IOException("invitation_keys_file = " + path + ": " + why);
    }
}
