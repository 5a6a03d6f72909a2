package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code scripts/starling train}, and which starts use what it leaves, with a Java that only says what it is asked for. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class TrainingTest {
    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize()
            .getParent();
    private static final String JAVA = """
            #!/bin/sh
            case "$*" in
                *JvmOptionsMain*) ;;
                *AOTMode=record*) echo "started: for training"; exec sleep 60 ;;
                *AOTMode=create*) echo learnt >"$(printf '%s\\n' "$@" | sed -n 's/^-XX:AOTCache=//p')" ;;
                *' train --node training@127.'*)
                    until [ "$1" = -jar ]; do shift; done
                    [ -f "$2" ] && exit "$(cat "${0%/bin/java}/calls")" ;;
                *) printf '%s\\n' "$@" ;;
            esac
            """;

    @TempDir
    Path dir;
    private Path lib;
    private Path temporary;

    private record Outcome(int code, String printed) {}

    @BeforeEach
    void install() throws Exception {
        Path bin = Files.createDirectories(dir.resolve("bin"));
        for (String script : List.of("starling", "java.sh", "train.sh")) {
            Files.copy(ROOT.resolve("scripts").resolve(script), bin.resolve(script));
        }
        lib = Files.createDirectories(dir.resolve("lib"));
        temporary = Files.createDirectories(dir.resolve("temporary"));
        Files.createDirectories(dir.resolve("commands"));
        for (String jar : List.of("api-1.jar", "load-1.jar")) {
            Files.setLastModifiedTime(Files.createFile(lib.resolve(jar)), FileTime.fromMillis(0));
        }
        Path java = Files.writeString(Files.createDirectories(dir.resolve("jdk/bin")).resolve("java"), JAVA);
        assertTrue(java.toFile().setExecutable(true));
        java("25.0.3");
        calls(0);
    }

    private void java(String version) throws Exception {
        Files.writeString(dir.resolve("jdk/release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private void calls(int exitCode) throws Exception {
        Files.writeString(dir.resolve("jdk/calls"), exitCode + "\n");
    }

    private Outcome starling(String options, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(
                Stream.of("/bin/sh", dir.resolve("bin/starling").toString()), Stream.of(arguments)).toList());
        builder.environment().put("JAVA_HOME", dir.resolve("jdk").toString());
        builder.environment().put("TMPDIR", temporary.toString());
        builder.environment().put("PATH", dir.resolve("commands") + ":" + System.getenv("PATH"));
        builder.environment().put("STARLING_JAVA_OPTS", options);
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(30, TimeUnit.SECONDS));
        return new Outcome(process.exitValue(), printed);
    }

    private List<String> start(String options) throws Exception {
        return starling(options, "foreground").printed.lines().toList();
    }

    private List<String> files(Path directory) throws Exception {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void shouldLeaveACacheForTheNextStartAndNothingElse() throws Exception {
        assertTrue(start("").containsAll(List.of("-Dstarling.cache=none", "-Dstarling.command=bin/starling")));

        Outcome trained = starling("-Xmx1m", "train");

        assertEquals(0, trained.code, trained.printed);
        assertEquals("learnt\n", Files.readString(lib.resolve("starling.aot")));
        assertEquals(List.of(), files(temporary));
        List<String> flags = start("-Xmx4g");
        assertTrue(
                flags.containsAll(List.of("-Dstarling.cache=fits", "-XX:-AOTAdapterCaching",
                        "-XX:AOTCache=" + lib + "/starling.aot")),
                flags.toString());
    }

    @Test
    void shouldChangeNothingWithAnOlderJava() throws Exception {
        java("21.0.1");

        Outcome trained = starling("", "train");

        assertEquals(0, trained.code);
        assertTrue(trained.printed.startsWith("nothing to do: Java 21 "), trained.printed);
        assertEquals(List.of("api-1.jar", "load-1.jar"), files(lib));
        assertFalse(start("").toString().contains("cache"));
    }

    @Test
    void shouldKeepTheCacheThereIsIfTheTrainingFails() throws Exception {
        starling("", "train");
        calls(1);

        Outcome trained = starling("", "train");

        assertEquals(1, trained.code);
        assertTrue(trained.printed.contains("nobody got into the calls"), trained.printed);
        assertTrue(trained.printed.contains("started: for training"), trained.printed);
        assertEquals(List.of(), files(temporary));
        assertTrue(start("").contains("-Dstarling.cache=fits"));
    }

    @Test
    void shouldKeepTheCacheThereIsIfTheDiskIsFull() throws Exception {
        starling("", "train");
        List<String> before = files(lib);
        Path copy = Files.writeString(dir.resolve("commands/cp"), "#!/bin/sh\necho part >\"$2\"\nexit 1\n");
        assertTrue(copy.toFile().setExecutable(true));

        Outcome trained = starling("", "train");

        assertEquals(1, trained.code);
        assertEquals(before, files(lib));
        assertTrue(start("").contains("-Dstarling.cache=fits"));
    }

    /** Builds leave the jars of older versions where they are. */
    @Test
    void shouldLetCallsThroughWithTheToolOfTheSameVersion() throws Exception {
        Files.createFile(lib.resolve("load-0.jar"));

        Outcome trained = starling("", "train");

        assertEquals(0, trained.code, trained.printed);
    }

    @Test
    void shouldUseNoCacheOfAnotherJavaOrOtherJars() throws Exception {
        starling("", "train");

        java("25.0.4");
        assertOutdated();
        java("25.0.3");
        assertTrue(start("").contains("-Dstarling.cache=fits"));
        Files.setLastModifiedTime(lib.resolve("load-1.jar"), FileTime.fromMillis(Long.MAX_VALUE / 1_000_000));
        assertOutdated();
        Files.setLastModifiedTime(lib.resolve("load-1.jar"), FileTime.fromMillis(0));
        Files.createFile(lib.resolve("library-2.jar"));
        assertOutdated();
    }

    private void assertOutdated() throws Exception {
        List<String> flags = start("");

        assertTrue(flags.contains("-Dstarling.cache=outdated"), flags.toString());
        assertFalse(flags.toString().contains("AOT"), flags.toString());
    }

    /** With some of them the JVM would not start. */
    @ParameterizedTest
    @ValueSource(strings = {"-javaagent:agent.jar", "-Xmx4g -agentlib:jdwp=transport=dt_socket", "-XX:+UseZGC",
            "-Xshare:off", "-XX:StartFlightRecording=settings=profile", "-XX:AOTCacheOutput=own.aot", "@flags",
            "--add-opens=java.base/java.lang=ALL-UNNAMED", "-Dcom.sun.management.jmxremote.port=9010"})
    void shouldLetTheOperatorsFlagsGoFirst(String flags) throws Exception {
        starling("", "train");

        List<String> started = start(flags);

        assertTrue(started.contains("-Dstarling.cache=flags"), started.toString());
        assertFalse(started.toString().contains("-XX:AOTCache="), started.toString());
    }
}
