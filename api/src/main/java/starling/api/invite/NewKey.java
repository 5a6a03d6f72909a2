package starling.api.invite;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import starling.core.text.SavedText;

/** Adds a key to a {@link KeysFile}. Files that it makes are for their owner alone. */
public final class NewKey {
    private static final int SECRET_BYTES = 32;
    private static final int PEM_COLUMNS = 64;

    private NewKey() {}

    /**
     * Changes nothing if a node could not use the file afterwards.
     *
     * @param privateKey a new file for the private half of a key for ES256; empty: the key is for HS256
     * @throws IOException with one line for the operator
     */
    public static void add(Path keysFile, String name, Optional<Path> privateKey) throws IOException {
        Optional<KeyPair> pair = privateKey.map(file -> pair());
        String line = name
                + pair.map(made -> " ES256 " + Base64.getEncoder().encodeToString(made.getPublic().getEncoded()))
                        .orElseGet(() -> " HS256 " + secret());
        boolean exists = Files.exists(keysFile);
        String before = exists ? KeysFile.text(keysFile) : "";
        String added = (before.isEmpty() || before.endsWith("\n") ? "" : "\n") + line + "\n";
        if (InvitationKeys.isJson(before)) {
            throw new IOException(
                    keysFile + ": holds JWKs, to which no line can be added (expected: another file, by --keys)");
        }
        KeysFile.keys(keysFile, before + added);
        if (privateKey.isPresent()) {
            write(privateKey.get(), true, "-----BEGIN PRIVATE KEY-----\n"
                    + Base64.getMimeEncoder(PEM_COLUMNS, new byte[]{'\n'})
                            .encodeToString(pair.orElseThrow().getPrivate().getEncoded())
                    + "\n-----END PRIVATE KEY-----\n");
        }
        write(keysFile, !exists, added);
    }

    private static void write(Path file, boolean anew, String text) throws IOException {
        try {
            if (anew) {
                Files.createFile(file,
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
            // Appends, in the file's own encoding: a full disk must not take the other keys.
            Files.writeString(file, text, SavedText.charset(Files.readAllBytes(file)), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new IOException(file + ": cannot be written (expected: "
                    + (anew ? "a new name in a directory" : "a file") + " that this user may write to)", e);
        }
    }

    private static String secret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    private static KeyPair pair() {
        try {
            return new ECKeyGenerator(Curve.P_256).generate().toKeyPair();
        } catch (JOSEException e) { // every Java runtime has it
            throw new IllegalStateException(e);
        }
    }
}
