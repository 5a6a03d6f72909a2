package starling.api.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import starling.api.InstalledTool;

/** Runs {@code scripts/release} in a repository that has only stand-ins for its parts. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class ReleaseScriptTest {
    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().resolve("..");

    @TempDir
    Path dir;

    @BeforeEach
    void createRepository() throws Exception {
        run(0, """
                (cd "$2" && cp -R --parents .gitignore pom.xml scripts/release scripts/*.sh scripts/lib package/release "$1")
                rm -rf package/release/baseline
                git init -q && git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m first""");
        parts("""
                red    gate   1  -                @code         test -e target/fixed
                green  gate   2  sh,build         @code,doc.md  echo ran >>target/runs; echo 3 passed, 0 failed, 1 skipped
                absent gate   4  no-such-program  @code         true
                other  trials 8  build            @code         false
                """);
    }

    private void parts(String parts) throws IOException {
        Files.writeString(dir.resolve("package/release/parts.txt"), """
                @code   . :!*.md :!package
                =build  echo built >>target/builds; test ! -e target/broken
                """ + parts);
    }

    private int lines(String file) throws IOException {
        return Files.readAllLines(dir.resolve(file)).size();
    }

    private String run(int exitCode, String script) throws Exception {
        InstalledTool.Outcome outcome = InstalledTool.run("", "sh", "-ec", "cd \"$1\"\n" + script, "sh", dir.toString(),
                ROOT.toString());
        assertEquals(exitCode, outcome.code(), outcome.printed());
        return outcome.printed().replaceAll(" +", " ");
    }

    private static void assertContains(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), output);
        }
    }

    @Test
    void shouldResumeTheGateUntilAnInputChanges() throws Exception {
        String first = run(1, "scripts/release check");
        assertContains(first, "| red | FAILED |", "| green | passed |", "1 skipped |",
                "| absent | not run | 4 | - | needs no-such-program |", "About 5 minutes",
                "The gate still needs: red absent.");
        assertFalse(first.contains("other"), first);
        assertContains(run(3, "touch target/fixed; scripts/release check"), "| red | passed |");
        assertEquals(1, lines("target/runs"));

        assertContains(run(0, """
                echo >README.md
                git add . && git -c user.name=test -c user.email=test@example.org commit -q -m second
                scripts/release check --list"""), "| red | passed |", "1 skipped; at ", "| other | not run |");
        assertContains(run(0, "echo >doc.md; scripts/release check --list"), "| red | passed |",
                "| green | outdated |");
        assertContains(run(0, "echo >>pom.xml; scripts/release check --list"), "| red | outdated |");
    }

    @Test
    void shouldBuildOnceAndFailThePartsOfABrokenBuild() throws Exception {
        assertContains(run(1, "scripts/release check green trials"), "| green | passed |", "| other | FAILED |");
        assertEquals(1, lines("target/builds"));

        assertContains(run(1, "touch target/broken; scripts/release check --again green"), "| green | FAILED |");
        assertEquals(1, lines("target/runs"));
    }

    @Test
    void shouldNotCountAResultWhoseInputsChangedDuringTheRun() throws Exception {
        parts("""
                first  gate 1 - @code true
                second gate 1 - a.md  echo >>pom.xml
                """);

        assertContains(run(3, "scripts/release check"), "| first | outdated |", "| second | passed |");
    }

    /** With the real report of {@code scripts/test}. */
    @Test
    void shouldTellNewMissesFromKnownOnesAndCompareFigures() throws Exception {
        parts("""
                media  trials 1 - @code node scripts/lib/test-report.mjs . 0 0 all
                strict gate   1 - @code node scripts/lib/test-report.mjs . 0 0 all
                """);
        Path known = Files.writeString(dir.resolve("package/release/known-misses.txt"), """
                media  LineTest#shouldHold[1]  reason
                media  LineTest#shouldRecover  reason
                strict LineTest                reason
                """);
        report("pause of 120 ms");
        run(1, "scripts/release check --record");
        assertContains(run(1, "scripts/release check media"), "| media | FAILED |",
                "NEW MISS: LineTest#shouldHold[12]; known miss: LineTest#shouldHold[1]; "
                        + "known miss that passed: LineTest#shouldRecover; figures have no baseline");

        Files.writeString(known, "media LineTest#shouldHold reason\n", StandardOpenOption.APPEND);
        run(0, "scripts/release check --record");
        report("pause of 135 ms");
        assertContains(run(0, "scripts/release check --again media"), "| media | known |");
        assertContains(Files.readString(dir.resolve("target/release-check/media.diff")),
                "LineTest: pause of [-120-]{+135+} ms");
        assertContains(run(1, "scripts/release check"), "| strict | FAILED |");
    }

    private void report(String figure) throws IOException {
        Path reports = Files.createDirectories(dir.resolve("api/browser-test/target/surefire-reports"));
        Files.writeString(reports.resolve("starling.LineTest-output.txt"), figure);
        Files.writeString(reports.resolve("TEST-starling.LineTest.xml"), """
                <testsuite name="starling.LineTest" time="1" tests="3" errors="0" skipped="0" failures="2">
                  <testcase name="shouldHold(int, Stage)[1]"><failure/></testcase>
                  <testcase name="shouldHold(int, Stage)[12]"><failure/></testcase>
                  <testcase name="shouldRecover(Stage)"/>
                </testsuite>""");
    }

    @Test
    void shouldListOnlyPartsInputsAndTestsThatExist() throws Exception {
        assertEquals("",
                run(0, """
                        cd "$2/package/release"
                        awk '/^[a-z]/ { print $5 }' parts.txt | tr , '\\n' | sort -u | while read -r input; do
                            grep -q "^$input " parts.txt || [ -e "$2/$input" ] || echo "$input"
                        done
                        grep '^[a-z]' known-misses.txt | tr '#[' '  ' | while read -r part class method _; do
                            case $method in should*) ;; *) method= ;; esac
                            grep -q "^$part  *trials " parts.txt || echo "$part"
                            find "$2"/*/src/test "$2"/api/*/src/test -name "$class.java" -exec grep -l "void $method" {} + | grep -q . || echo "$class $method"
                        done"""));
    }

    @Test
    void shouldRefuseALibraryWithAnotherVersion() throws Exception {
        Files.writeString(Files.createDirectories(dir.resolve("api/client")).resolve("package.json"),
                "  \"version\": \"0.1\",");
        assertContains(run(1, "scripts/release build"), "api/client/package.json has version 0.1 (expected: ");
    }

    @Test
    void shouldCheckEveryAreaOfTrials() throws Exception {
        String parts = Files.readString(ROOT.resolve("package/release/parts.txt"));
        for (String area : Files.readString(ROOT.resolve("scripts/test")).replaceAll("(?s).*\nAREAS='(.*?)'.*", "$1")
                .split(" ")) {
            assertTrue(parts.replace('\n', ' ').contains("--area " + area + " "), area);
        }
    }
}
