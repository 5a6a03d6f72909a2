package starling.cluster.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.cluster.trust.ClusterTrust;
import starling.core.settings.ClusterSecretSettings;
import starling.core.settings.JournalSettings;

/** Files with a secret and nothing else, however they were saved. */
class SecretFilesTest {
    private static final String SECRET = "open-sesame-open-sesame";

    @TempDir
    Path dir;

    @Test
    void shouldTakeNeitherMarkNorLineEndForAPartOfTheSecret() throws Exception {
        for (Charset saved : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Optional<String> file = Optional
                    .of(Files.write(dir.resolve("secret"), ("\uFEFF" + SECRET + "\r\n").getBytes(saved)).toString());

            assertEquals(SECRET, JournalServer.password(new JournalSettings(Optional.empty(), "starling", file)));
            assertEquals(List.of(SECRET), ClusterTrust.secrets(new ClusterSecretSettings(List.of(), file)));
        }
    }

    @Test
    void shouldReadTheClusterSecretAsSoraConfWould() throws Exception {
        for (String text : List.of(SECRET + "\u00a0\n", "\u200b" + SECRET, SECRET + " # since May\n")) {
            Optional<String> file = Optional.of(Files.writeString(dir.resolve("secret"), text).toString());

            assertEquals(List.of(SECRET), ClusterTrust.secrets(new ClusterSecretSettings(List.of(), file)));
        }
    }
}
