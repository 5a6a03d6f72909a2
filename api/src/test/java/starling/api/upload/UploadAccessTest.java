package starling.api.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadAccessTest {
    @TempDir
    Path directory;

    @Test
    void shouldNameAFileWithMoreThanAKeyAndNotShowIt() throws Exception {
        Path file = Files.writeString(directory.resolve("secret"), "aws_secret_access_key = hidden\n");

        assertEquals(List.of("archive_upload_secret_access_key_file = " + file + ": has something else (expected: a"
                + " file with 1 to 256 printable ASCII characters without spaces, and nothing else)"),
                UploadAccess.problems(Map.of("archive_upload_secret_access_key_file", file.toString())));
    }

    @Test
    void shouldRefuseToStartWithoutCertificatesInTheirFile() throws Exception {
        Path file = Files.writeString(directory.resolve("ca.pem"), "none");

        IOException refusal = assertThrows(IOException.class, () -> new UploadAccess(UploadingNode
                .settings(URI.create("https://127.0.0.1"), "bucket", "secret",
                        "archive_upload_cacert_file = " + file)));

        assertEquals("archive_upload_cacert_file = " + file + ": cannot be used (expected: PEM certificates)",
                refusal.getMessage());
    }
}
