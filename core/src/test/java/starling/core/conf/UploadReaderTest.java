package starling.core.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.settings.UploadSettings;

class UploadReaderTest {
    private static final String WHOLE = """
            archive_upload_bucket = calls
            archive_upload_endpoint = http://127.0.0.1:9000/
            archive_upload_access_key_id = hidden-id
            archive_upload_secret_access_key = hidden/secret+
            """;

    @Test
    void shouldBeOffWithoutABucket() throws Exception {
        assertEquals(Optional.empty(), SettingsReader.read(WHOLE.replace("archive_upload_bucket = calls", ""), "")
                .settings().recording().upload());
    }

    @Test
    void shouldKeepFilesAndShowNoKey() throws Exception {
        LoadedSettings loaded = SettingsReader.read(WHOLE + "archive_upload_prefix = a/b", "");
        UploadSettings upload = loaded.settings().recording().upload().orElseThrow();

        assertFalse(upload.delete());
        assertEquals("a/b/", upload.prefix());
        assertEquals("hidden/secret+", upload.keys().orElseThrow().secret().text());
        assertFalse(loaded.toString().contains("hidden"));
    }

    @Test
    void shouldNameAllThatABucketNeeds() {
        assertEquals(List.of("archive_upload_access_key_id", "archive_upload_secret_access_key",
                "archive_upload_endpoint"),
                SettingsReader.check("archive_upload_bucket = calls").problems().stream()
                        .map(problem -> problem.what().replaceAll(":.*", "")).toList());
    }

    @ParameterizedTest
    @CsvSource({"bucket, s3://calls, without s3://", "endpoint, 127.0.0.1:9000, http or https URL",
            "endpoint, http://127.0.0.1:9000/calls, belongs into archive_upload_bucket", "prefix, /a, calls/tokyo",
            "prefix, a/../b, calls/tokyo", "region, eu central, eu-central-1",
            "endpoint, http://127.0.0.1:9000/calls/tokyo, belongs into archive_upload_bucket",
            "endpoint, http://127.0.0.1:9000/s3/calls/, belongs into archive_upload_bucket",
            "credentials, instance, no archive_upload_access_key_id", "credentials, role, web_identity",
            "kms_key_id, alias/calls, archive_upload_encryption = aws:kms",
            "secret_access_key_file, /run/secret, not both"})
    void shouldTellValueAndExpectation(String key, String value, String expected) {
        String name = "archive_upload_" + key + " = ";

        List<SettingProblem> problems = SettingsReader.check(WHOLE.replaceAll(name + ".*", "") + name + value)
                .problems();

        assertEquals(List.of(name + value), problems.stream().map(SettingProblem::what).toList());
        assertTrue(problems.get(0).expectation().contains(expected), problems.get(0).text());
    }
}
