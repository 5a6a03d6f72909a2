package starling.core.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The files that describe every key. With {@code STARLING_WRITE=1} in the environment they are written anew. */
class SampleConfigTest {
    private static final Path SAMPLE = Path.of("../config/sora.conf.sample");
    private static final Path DOCUMENT = Path.of("../docs/configuration.md");
    private static final String TABLE = "| key | type | default | meaning |\n|---|---|---|---|\n";
    private static final String KEYS = "\n## Keys\n";
    /** Headings, by the first key below them. */
    private static final Map<String, String> SECTIONS = Map.of("node_name", "Addresses, ports and access",
            "media_loops", "Media transport and TURN", "sender_max_bit_rate", "Limits, codecs and quality",
            "data_channel_signaling", "Signaling and pages", "log_dir", "Logs and data", "archive_dir",
            "Recording and upload", "rtp_forwarding_addresses", "RTP forwarding and speech", "journal_url", "Journal",
            "label", "Authentication and webhooks", "cluster", "Cluster");
    private static final boolean WRITE = "1".equals(System.getenv("STARLING_WRITE"));
    private static final int WIDTH = 120;
    /** What a new node had better have, while the default is the original's. */
    private static final Map<String, String> SET = Map.of("media_udp_port", "20000", "default_scalability_mode",
            "L1T3");

    @Test
    void shouldDescribeEveryKeyOfTheCodeAndNoOther() throws IOException {
        if (WRITE) {
            Files.writeString(SAMPLE, expectedSample());
        }
        String sample = Files.readString(SAMPLE);

        assertEquals(expectedSample(), sample, "config/sora.conf.sample does not describe the keys in SettingKeys");
    }

    @Test
    void shouldListEveryKeyOfTheCodeAndNoOtherInTheDocument() throws IOException {
        String document = Files.readString(DOCUMENT);
        String expected = document.substring(0, document.indexOf(KEYS) + KEYS.length()) + expectedRows();
        if (WRITE) {
            Files.writeString(DOCUMENT, expected);
        }

        assertEquals(expected, Files.readString(DOCUMENT),
                "docs/configuration.md does not end with a table of the keys in SettingKeys");
    }

    @Test
    void shouldHaveDefaultsThatAreValidForTheirType() {
        for (SettingKey<?> key : SettingKeys.all()) {
            assertTrue(key.standard().isEmpty() || key.type().parse(key.standard()).isPresent(), key.name());
        }
    }

    @Test
    void shouldReadTheSampleAsTheDefaults() throws Exception {
        String uncommented = Files.readString(SAMPLE);
        for (String line : SET.keySet()) {
            uncommented = uncommented.replaceFirst("\n" + line + " = .*", "");
        }
        for (SettingKey<?> key : SettingKeys.all()) {
            uncommented = uncommented.replace("\n# " + key.name() + " = ", "\n" + key.name() + " = ");
        }

        LoadedSettings fromSample = SettingsReader.read(uncommented, "1");

        assertEquals(SettingsReader.read("", "1").settings(), fromSample.settings());
        assertEquals(List.of(), fromSample.unknownKeys());
    }

    private static String expectedRows() {
        StringBuilder rows = new StringBuilder();
        for (SettingKey<?> key : SettingKeys.all()) {
            if (SECTIONS.containsKey(key.name())) {
                rows.append("\n### ").append(SECTIONS.get(key.name())).append("\n\n").append(TABLE);
            }
            rows.append("| `").append(key.name()).append("` | ").append(cell(type(key))).append(" | ")
                    .append(key.standard().isEmpty() ? "unset" : "`" + key.standard() + "`").append(" | ")
                    .append(cell(meaning(key))).append(" |\n");
        }
        return rows.toString();
    }

    private static String meaning(SettingKey<?> key) {
        return key.meaning() + (key.type().secret() ? " Never shown or logged." : "");
    }

    /** The wording of error messages, without the syntax of intervals, which both files explain once. */
    private static String type(SettingKey<?> key) {
        return key.type().expectation().replace(", number, space and unit ms, s, min or h", "")
                .replace("with commas between", "separated by commas");
    }

    private static String cell(String text) {
        return text.replace("\\", "\\\\").replace("|", "\\|");
    }

    private static String expectedSample() {
        StringBuilder text = new StringBuilder(
                """
                        # Configuration of a Starling node: all keys, with their defaults.
                        # One "key = value" per line, no quotation marks. A comment has its own line, starting with #.
                        # An interval is a number, a space and a unit: ms, s, min or h.
                        # Uncomment a key to change it. Two keys are already set: media_udp_port, to have fixed ports for the
                        # firewall, and default_scalability_mode, for smooth video on weak connections.
                        """);
        for (SettingKey<?> key : SettingKeys.all()) {
            text.append('\n');
            if (SECTIONS.containsKey(key.name())) {
                text.append("# ---- ").append(SECTIONS.get(key.name())).append(" ----\n\n");
            }
            wrap(meaning(key)).forEach(line -> text.append("# ").append(line).append('\n'));
            text.append("# Type: ").append(type(key)).append(".\n");
            if (key.standard().isEmpty()) {
                text.append("# No default.\n# ").append(key.name()).append(" =\n");
            } else {
                text.append("# ").append(key.name()).append(" = ").append(key.standard()).append('\n');
            }
            if (SET.containsKey(key.name())) {
                text.append(key.name()).append(" = ").append(SET.get(key.name())).append('\n');
            }
        }
        return text.toString();
    }

    private static List<String> wrap(String meaning) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : meaning.split(" ")) {
            if (line.length() + 1 + word.length() > WIDTH - 2) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
