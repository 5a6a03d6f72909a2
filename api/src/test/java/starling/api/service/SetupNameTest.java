package starling.api.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.InstalledTool;

/** What {@code starling setup --dry-run} says about its name, on the machine that {@code setup-machine.sh} builds. */
class SetupNameTest {
    private static final Path API = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize();

    @TempDir
    Path dir;

    @BeforeAll
    static void needNamespaces() throws Exception {
        assumeTrue(InstalledTool.exists("ip") && InstalledTool.exists("python3") && InstalledTool.exists("unshare")
                && InstalledTool.run("", "unshare", "-mn", "true").code() == 0, "needs root, iproute2 and Python");
    }

    @ParameterizedTest
    @Tag("trial")
    @Tag("network")
    @CsvSource(delimiter = '|', textBlock = """
            # in DNS                | in /etc/hosts | sora.conf                  | arguments             | result  | output
            203.0.113.9             | 127.0.1.1     |                            | --address 203.0.113.9 | passed  | advertises 203.0.113.9.*NAT
            10.0.0.1                |               |                            | --address 10.0.0.1    | passed  | advertises 10.0.0.1
                                    | 10.0.0.1      | turn_tls_fqdn = sfu.test   |                       | warning | 10.0.0.1, a private address.*advertises 10.0.0.1
                                    | 203.0.113.1   |                            |                       | warning | only in /etc/hosts.*advertises 203.0.113.1
            10.0.0.1                |               |                            |                       | warning | 10.0.0.1, a private address.*advertises 10.0.0.1
            203.0.113.1             |               | ipv4_address = 203.0.113.9 |                       | warning | not point to 203.0.113.9.*advertises 203.0.113.9
            203.0.113.1             |               | listen_address = 10.0.0.1  |                       | warning | 10.0.0.1: sfu.test does not point to it
            10.0.0.1                |               | stun_servers = 127.0.0.1   |                       | warning | advertises the address that stun_servers report
            203.0.113.1 203.0.113.9 | 203.0.113.1   |                            |                       | failed  | points to 203.0.113.9
            """)
    void shouldJudgeFurtherRecordsAndSettings(ArgumentsAccessor row) throws Exception {
        shouldSayWhatIsWrongAndWhichAddressItAdvertises(row);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # in DNS                | in /etc/hosts | sora.conf                  | arguments             | result  | output
            203.0.113.1             | 10.0.0.1      |                            |                       | passed  | advertises 203.0.113.1
                                    | 10.0.0.1      |                            |                       | failed  | 10.0.0.1 only in /etc/hosts.*--address
            10.0.0.1 203.0.113.1    |               |                            |                       | warning | 10.0.0.1, a private address.*ipv4_address = 203.0.113.1
            203.0.113.1 2001:db8::9 |               |                            |                       | failed  | points to 2001:db8::9.*AAAA
            """)
    void shouldSayWhatIsWrongAndWhichAddressItAdvertises(ArgumentsAccessor row) throws Exception {
        String[] cells = row.toList().stream().map(cell -> Objects.toString(cell, "")).toArray(String[]::new);

        InstalledTool.Outcome outcome = InstalledTool.run("", "unshare", "-mn", "sh",
                API.resolve("src/test/resources/setup-machine.sh").toString(), API.resolve("../scripts").toString(),
                dir.toString(), cells[0], cells[1], cells[2], cells[3]);

        String printed = outcome.printed();
        assertEquals(cells[4].equals("failed") ? 1 : 0, outcome.code(), printed);
        assertEquals(cells[4].equals("passed"), printed.contains("The checks passed"), printed);
        assertTrue(printed.matches("(?s).*" + cells[5] + ".*"), printed);
    }
}
