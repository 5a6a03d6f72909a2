package starling.core.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.terms.ClientDefaults;

class EncodingsFilesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {" | does not exist", "'' | no JSON: empty", "null | no list",
            "[{\"rid\":\"r0\"},] | no JSON: line 1, column 15", "[] | encodings: none is active",
            "{\"rid\":\"r0\"} | encodings has a wrong type or value",
            "[{\"rid\":\"r0\"},{\"rid\":\"r2\"}] | encodings[1].rid: must be r1",
            "[{\"rid\":\"r0\",\"maxBitrate\":\"1M\"}] | encodings[0].maxBitrate has a wrong type or value"})
    void shouldWarnOfABadFileAndUseTheDefaults(String content, String problem) throws InvalidSettingException {
        SettingVariables variables = new SettingVariables(Map.of(), path -> {
            if (content == null) {
                throw new IOException("does not exist");
            }
            return content;
        });
        for (String key : List.of("simulcast_encodings_file", "spotlight_encodings_file")) {
            String text = "\n" + key + " = etc/e.json";

            LoadedSettings loaded = SettingsReader.read(text, "1", path -> true, variables);
            SettingsCheck check = SettingsReader.check(text, path -> true, variables);

            assertEquals(ClientDefaults.STANDARD, loaded.settings().signaling().defaults());
            assertEquals(List.of("ENCODINGS-FILE-IGNORED"), loaded.doubts().stream().map(SettingWarning::tag).toList());
            String warning = loaded.doubts().get(0).text();
            assertTrue(warning.startsWith(
                    "line 2: " + key + " = etc/e.json: " + problem + "; the default encodings apply (expected: "),
                    warning);
            assertEquals(new SettingsCheck(List.of(), List.of(), List.of(), 1, loaded.doubts()), check);
        }
    }

    @Test
    void shouldTreatAnEmptyValueAsUnset() throws InvalidSettingException {
        LoadedSettings loaded = SettingsReader.read("simulcast_encodings_file =", "1");

        assertEquals(ClientDefaults.STANDARD, loaded.settings().signaling().defaults());
        assertEquals(List.of(), loaded.doubts());
    }
}
