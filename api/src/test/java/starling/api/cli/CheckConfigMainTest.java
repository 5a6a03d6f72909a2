package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.SavedForms;
import starling.api.start.Environment;
import starling.api.start.StartException;
import starling.api.tls.PemSamples;
import starling.core.conf.SettingsReader;
import starling.core.settings.ClusterSecretSettings;
import starling.core.settings.NodeSettings;

class CheckConfigMainTest {
    @TempDir
    Path dir;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private Map<String, String> environment = Map.of();

    private int check(String... arguments) throws StartException {
        return new CheckConfigMain(new PrintStream(out, true, StandardCharsets.UTF_8), environment)
                .run(List.of(arguments));
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }

    /** The findings, without the file's name, with which each begins. */
    private String printed(Path file) {
        return printed().lines().filter(line -> !line.startsWith("  "))
                .map(line -> line.replace(file + ": ", "") + "\n").collect(Collectors.joining());
    }

    @Test
    void shouldTellEveryProblemAndWhatAnIgnoredKeyMeans() throws Exception {
        Path file = Files.writeString(dir.resolve("a.conf"), "license_file = a\ndemo = true\napi_port = x\n"
                + "sora_prot = 1\nsignalling_port = 1\ndevtools = 1\ntls_privkey_file = " + dir + "/none\n");

        assertEquals(CheckConfigMain.PROBLEMS, check(file.toString()));
        assertEquals("""
                line 3: api_port = x (expected: port 0..65535)
                line 6: devtools = 1 (expected: true or false)
                line 7: tls_privkey_file = DIR/none (expected: tls_fullchain_file and tls_privkey_file, both or none)
                line 7: tls_privkey_file = DIR/none (expected: a readable file)
                line 5: signalling_port: ignored, looks like a typing error: did you mean signaling_port?
                line 2: demo: ignored, the service will miss this: devtools = true serves a page for trying out calls
                line 4: sora_prot: ignored, not known: docs/configuration.md has all keys
                line 1: license_file: ignored, harmless: there is no licence; max_connections is the limit
                problems: 4, to look at: 3, harmless: 1, keys given: 3
                """.replace("DIR", dir.toString()), printed(file));
    }

    @Test
    void shouldOnlyWarnOfAMissingEncodingsFile() throws Exception {
        Path good = Files.writeString(dir.resolve("good.json"), "\uFEFF[{\"rid\": \"r0\"}]\r\n");
        Path file = Files.writeString(dir.resolve("a.conf"), "simulcast_encodings_file = " + good
                + "\nspotlight_encodings_file = none.json\nlog_dir = " + dir + "\ndata_dir = " + dir);

        assertEquals(CheckConfigMain.GOOD, check(file.toString()));
        assertEquals(List.of("warning: line 2: spotlight_encodings_file = none.json: does not exist"),
                printed(file).lines().filter(line -> line.contains("_encodings_file"))
                        .map(line -> line.replaceFirst(";.*", "")).toList());
    }

    @Test
    void shouldListWhereValuesCameFromWithoutSecrets() throws Exception {
        Path file = Files.writeString(dir.resolve("a.conf"), "signaling_port = 5001\napi_port = wrong\n");
        environment = Map.of("STARLING_API_PORT", " 3001\n", "STARLING_SIGNALING_PORT", "",
                "STARLING_API_TOKEN", "0123456789abcdef", "STARLING_AUTH_WEBHOOK_URL_FILE",
                Files.writeString(dir.resolve("url"), "http://127.0.0.1/hidden\r\n").toString());

        assertEquals(CheckConfigMain.GOOD, check(file.toString()), printed());
        assertEquals(List.of("  api_port = 3001 (STARLING_API_PORT)", "  api_token = *** (STARLING_API_TOKEN)",
                "  auth_webhook_url = *** (STARLING_AUTH_WEBHOOK_URL_FILE)", "  signaling_port = 5001 (line 1)"),
                printed().lines().filter(line -> line.startsWith("  ")).sorted().toList());
    }

    @ParameterizedTest
    @CsvSource({"'', L1T3", "default_scalability_mode = L1T2, L1T2"})
    void shouldPreferTheConfigurationToThePackagesDefaults(String given, String mode) throws Exception {
        Path file = Files.writeString(dir.resolve("a.conf"), given);
        Files.writeString(dir.resolve("a.conf.defaults"), "# comment\ndefault_scalability_mode = L1T3\n");

        assertEquals(CheckConfigMain.GOOD, check("--strict", file.toString()), printed());
        assertTrue(printed().contains("default_scalability_mode = " + mode), printed());
        assertEquals(mode, Environment.settings(Optional.of(file), "1").settings().signaling().defaults()
                .scalabilityMode().name());

        Files.writeString(dir.resolve("a.conf.defaults"), "api_port = 1\n");
        assertEquals(CheckConfigMain.PROBLEMS, check(file.toString()));
    }

    @Test
    void shouldNotReplaceTheNodesTokenByThatForCommands() throws Exception {
        Path file = Files.writeString(dir.resolve("a.conf"), "api_token = 0123456789abcdef\n");
        environment = Map.of("STARLING_API_TOKEN", "of another node");

        assertEquals(CheckConfigMain.GOOD, check("--strict", file.toString()));
        assertTrue(printed().contains("api_token = *** (line 1)"), printed());
        assertTrue(printed().contains("STARLING_API_TOKEN: ignored"), printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            API_PORT=x                        | 1 | STARLING_API_PORT = x (expected: port 0..65535)
            API_TOKEN=hidden                  | 3 | the API is open
            API_PORT="3001"                   | 0 | api_port = 3001 (STARLING_API_PORT)
            DATA_DIR="DIR/state"              | 0 | /state (STARLING_DATA_DIR)
            LABEL_FILE="DIR/value"            | 0 | label = *** (STARLING_LABEL_FILE)
            LABEL=""                          | 3 | STARLING_LABEL = "": is taken whole
            CLUSTER_SECRET="hidden-0123456789-0123456789-0123456789" | 3 | STARLING_CLUSTER_SECRET = ***: is taken whole
            API_TOKEN=hidden LABEL=a          | 1 | STARLING_API_TOKEN = *** (expected: 16 to
            API_TOKEN_FILE=hidden             | 1 | STARLING_API_TOKEN_FILE: not an absolute path
            API_TOKEN_FILE=DIR/none           | 1 | /none: does not exist (expected: a readable file with
            API_TOKEN_FILE=DIR/empty          | 1 | STARLING_API_TOKEN_FILE =  (expected: 16 to
            API_TOKEN_FILE=DIR                | 1 | not a regular file
            API_PORT_FILE=DIR/value           | 1 | STARLING_API_PORT_FILE = *** (expected: port
            LABEL=a LABEL_FILE=DIR/value      | 1 | this or STARLING_LABEL, not both
            CLUSTER=true                      | 1 | cluster_api_url: missing, and STARLING_CLUSTER_API_URL is not set
            JOURNAL_PASSWORD_FILE=DIR/value   | 0 | /value (STARLING_JOURNAL_PASSWORD_FILE)
            SIGNALLING_PORT=1                 | 3 | did you mean STARLING_SIGNALING_PORT?
            API_TOKN_FILE=hidden              | 3 | did you mean STARLING_API_TOKEN_FILE?
            TLS_PRIVKY_FILE=a                 | 3 | did you mean STARLING_TLS_PRIVKEY_FILE?
            api_port=1                        | 3 | did you mean STARLING_API_PORT?
            HOME=hidden BACKUP_FILE=/none =a  | 0 | environment: STARLING_HOME: ignored, harmless
            PID_FILE=a CONF=a JAVA_OPTS=a     | 0 | every key has its default
            API_PORT=tcp://a:1 PORT=udp://a:1 | 0 | every key has its default
            SERVICE_HOST=a 0_SERVICE_PORT_API=1 PORT_5000_TCP_PORT=5000 | 0 | every key has its default
            """)
    void shouldCheckVariables(String variables, int code, String expected) throws Exception {
        Files.writeString(dir.resolve("value"), "hidden\n");
        Files.createFile(dir.resolve("empty"));
        environment = Stream.of(variables.split(" ")).map(pair -> pair.split("=")).collect(
                Collectors.toMap(pair -> "STARLING_" + pair[0], pair -> pair[1].replace("DIR", dir.toString())));

        assertEquals(code, check("--strict"), printed());
        assertTrue(printed().contains(expected), printed());
        assertFalse(printed().contains("hidden"), printed());
    }

    @Test
    void shouldTakeAFileWithUnknownKeysOnly() throws Exception {
        Path file = Files.writeString(dir.resolve("a.conf"), "license_file = etc/license.json\n");

        assertEquals(CheckConfigMain.GOOD, check(file.toString()));
        assertTrue(printed().contains(file + ": memory on this machine: heap "), printed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"license_file = a | 0", "api_port = 3000 | 0", "unheard_of = a | 3",
            "signalling_port = 1 | 3", "demo = true | 3", "demo = false | 0", "whip = true | 0",
            "api_loopback_address_only = false | 3",
            "api_port = x | 1"})
    void shouldLetAScriptKnowThatSomebodyShouldLook(String line, int code) throws Exception {
        String file = Files.writeString(dir.resolve("a.conf"), line).toString();

        assertEquals(code, check("--strict", file));
        assertEquals(code, check(file, "--strict"));
        assertEquals(code == 3 ? 0 : code, check(file));
    }

    /** A node starts with it, but its operator should know. */
    @Test
    void shouldWarnOfAnOpenApiAndOfMediaWithoutConsent() throws Exception {
        Path file = Files.writeString(dir.resolve("a.conf"), "api_loopback_address_only = false\n"
                + "ice_connection_state_failed_timeout = 1 min\n");

        assertEquals(CheckConfigMain.GOOD, check(file.toString()));
        assertTrue(printed().contains(file + ": warning: api_loopback_address_only = false without api_token"),
                printed());
        assertTrue(printed().contains("failed_timeout = 65 s: counts as 30 s"), printed());
    }

    @Test
    void shouldNotWarnWithAToken() throws Exception {
        Path file = Files.writeString(dir.resolve("a.conf"),
                "api_loopback_address_only = false\napi_token = 2YotnFZFEjr1zCsicMWpAA==\n");

        assertEquals(CheckConfigMain.GOOD, check(file.toString()));
        assertFalse(printed().contains("warning"), printed());
    }

    @Test
    void shouldLookAtTheFilesThatAreNamed() throws Exception {
        Path noPem = Files.writeString(dir.resolve("no.pem"), "no PEM");
        Path file = Files.writeString(dir.resolve("a.conf"), """
                webhook_tls_verify_cacert_file = %1$s/none.pem
                webhook_tls_fullchain_file = %2$s
                webhook_tls_privkey_file = %2$s
                journal_password_file = %1$s/none
                cluster_secret_file = %2$s
                """.formatted(dir, noPem));

        assertEquals(CheckConfigMain.PROBLEMS, check(file.toString()));
        assertEquals("""
                line 1: webhook_tls_verify_cacert_file = DIR/none.pem (expected: a readable file)
                line 4: journal_password_file = DIR/none (expected: a readable file)
                webhook_tls_privkey_file = DIR/no.pem: cannot be used (expected: a PEM private key that begins with\
                 -----BEGIN PRIVATE KEY-----)
                cluster_secret_file = DIR/no.pem: has something else (expected: a file with SECRET)
                problems: 4, to look at: 0, harmless: 0, keys given: 5
                """.replace("DIR", dir.toString()).replace("SECRET", ClusterSecretSettings.EXPECTATION),
                printed(file));
    }

    @Test
    void shouldWarnAboutAnExpiredCertificate() throws Exception {
        Path pem = Files.writeString(dir.resolve("old.pem"), PemSamples.pem(PemSamples.SIGNER) + PemSamples
                .pem(PemSamples.certificate("Leaf", "CA", PemSamples.SIGNER, Instant.EPOCH,
                        Instant.parse("2020-01-02T03:04:05Z"))));
        Path file = Files.writeString(dir.resolve("a.conf"),
                "tls_fullchain_file = PEM\ntls_privkey_file = PEM\nwebhook_tls_verify_cacert_file = PEM".replace("PEM",
                        pem.toString()));

        assertEquals(CheckConfigMain.GOOD, check(file.toString()));
        String expired = " = " + pem
                + ": the certificate CN=Leaf expired at 2020-01-02T03:04:05Z; replace it in the file";
        assertTrue(printed().contains("warning: tls_fullchain_file" + expired + "\n"), printed());
        assertTrue(printed().contains("warning: webhook_tls_verify_cacert_file" + expired + " and restart the node\n"),
                printed());
        assertEquals(CheckConfigMain.DOUBTS, check("--strict", file.toString()));
    }

    @Test
    void shouldAnswerWithoutAFile() throws Exception {
        assertEquals(CheckConfigMain.GOOD, check());
        assertEquals(CheckConfigMain.GOOD, check("--help"));
        assertTrue(printed().contains("usage: starling check-config [--strict] [FILE]"), printed());
    }

    /** Nothing is made, and a directory may be made below one that is there. */
    @Test
    void shouldLookAtTheDirectories() throws Exception {
        Path taken = Files.createFile(dir.resolve("taken"));
        Path file = Files.writeString(dir.resolve("a.conf"), "log_dir = " + dir + "/new/log\ndata_dir = " + taken
                + "/data\narchive_dir = " + taken + "\n");

        assertEquals(CheckConfigMain.PROBLEMS, check(file.toString()));
        String expected = """
                data_dir = TAKEN/data: cannot write into TAKEN/data (expected: a directory this user may create or write)
                warning: no recordings: archive_dir = TAKEN: cannot write into TAKEN (expected: a directory this user may create or write)
                problems: 1, to look at: 1, harmless: 0, keys given: 3
                """;
        assertEquals(expected.replace("TAKEN", taken.toString()), printed(file));
        assertTrue(Files.notExists(dir.resolve("new")));
    }

    @Test
    void shouldSayWhatIsTakenWhole() throws Exception {
        Path taken = Files.createDirectory(dir.resolve("archive # old"));
        Path file = Files.writeString(dir.resolve("a.conf"), "webhook_basic_authn_password = 'abc'\narchive_dir = "
                + taken + "\nlog_dir = " + dir + "/log # here\n");

        assertEquals(CheckConfigMain.DOUBTS, check("--strict", file.toString()));
        assertEquals(List.of("warning: line 1", "warning: line 2"), printed(file).lines()
                .filter(line -> line.contains("is taken whole")).map(line -> line.replaceAll(": [a-z_]+ =.*", ""))
                .toList());
    }

    /** Every key of the sample, and before them the one that a byte-order mark would hide. */
    @Test
    void shouldReadTheSampleHoweverItWasSaved() throws Exception {
        String text = "api_token = 0123456789abcdef\n# Gr\u00fc\u00dfe\n" + Files
                .readString(Path.of("../config/sora.conf.sample"))
                .replaceAll("(?m)^# (?!media_udp_port|default_scalability_mode)([a-z0-9_]+ = .)", "$1");
        Path file = dir.resolve("a.conf");
        NodeSettings settings = SettingsReader.read(text, "1").settings();
        assertTrue(settings.network().apiToken().isPresent());

        for (Map.Entry<String, byte[]> form : SavedForms.of(text).entrySet()) {
            Files.write(file, form.getValue());

            assertEquals(CheckConfigMain.GOOD, check("--strict", file.toString()), form.getKey());
            assertEquals(settings, Environment.settings(Optional.of(file), "1").settings(), form.getKey());
        }
        Files.write(file, SavedForms.inAnOldCodePage(text));
        assertEquals("check-config " + file + ": line 2: not UTF-8 (expected: a readable UTF-8 text file)",
                assertThrows(StartException.class, () -> check(file.toString())).getMessage());
    }

    @Test
    void shouldNameWhatItCannotRead() {
        Path file = dir.resolve("none.conf");

        assertEquals("check-config " + file + ": does not exist (expected: a readable UTF-8 text file)",
                assertThrows(StartException.class, () -> check(file.toString())).getMessage());
        assertEquals("check-config: --fast: unknown argument (expected: --strict, one file)",
                assertThrows(StartException.class, () -> check("--fast")).getMessage());
        assertEquals("check-config: b: unknown argument (expected: --strict, one file)",
                assertThrows(StartException.class, () -> check("a", "b")).getMessage());
    }
}
