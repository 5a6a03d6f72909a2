package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the scripts answer without starting anything. */
class ScriptsTest {
    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).toAbsolutePath().normalize()
            .getParent();

    @TempDir
    Path dir;

    private record Outcome(int code, String printed) {}

    @ParameterizedTest
    @ValueSource(strings = {"starling", "demo", "test", "lint", "compose-recording"})
    void shouldExplainItself(String script) throws Exception {
        Outcome help = run(Map.of(), script, "--help");

        assertEquals(0, help.code);
        assertTrue(help.printed.startsWith("usage: scripts/" + script), help.printed);
    }

    @ParameterizedTest
    @CsvSource({
            "starling, statsu, 'statsu: unknown argument (expected: foreground, daemon, stop, status, cluster, drain, move, record, job, hls, ingest, restream, why, capture, check'",
            "starling, --config, --config: no value",
            "demo, --nodes=0, --nodes 0: not a number of nodes", "demo, --nodes=10, --nodes 10: not a number of nodes",
            "demo, --fast, --fast: unknown argument"})
    void shouldNameAWrongArgument(String script, String argument, String expected) throws Exception {
        Outcome outcome = run(Map.of(), script, argument);

        assertEquals(1, outcome.code);
        assertTrue(outcome.printed.contains(expected), outcome.printed);
    }

    @Test
    void shouldSayThatFfmpegIsMissing() throws Exception {
        Files.createSymbolicLink(dir.resolve("dirname"), InstalledTool.find("dirname").orElseThrow());

        Outcome outcome = run(Map.of("PATH", dir.toString()), "compose-recording", dir.toString());

        assertEquals(
                new Outcome(1, "compose-recording: ffmpeg is not installed (expected: FFmpeg; on Debian: apt install"
                        + " ffmpeg)\n"),
                outcome);
    }

    @Test
    void shouldTakeTheNameFromTheConfigurationAndSayThatItDoesNotRun() throws Exception {
        Path conf = Files.writeString(dir.resolve("sora.conf"),
                "# node_name = a@127.0.0.1\n node_name =  b@127.0.0.2 \n");

        assertEquals(new Outcome(3, "b@127.0.0.2 does not run\n"),
                run(Map.of(), "starling", "status", "--config", conf.toString()));
        assertEquals(new Outcome(3, "b@127.0.0.2 does not run\n"),
                run(Map.of("STARLING_CONF", conf.toString()), "starling", "status"));
        assertEquals(new Outcome(0, "b@127.0.0.2 does not run\n"),
                run(Map.of(), "starling", "stop", "--config", conf.toString()));
    }

    @Test
    void shouldReadAConfigurationHoweverItWasSaved() throws Exception {
        String text = "node_name = b@127.0.0.2\nlabel = Gr\u00fc\u00dfe\nnode_name = second\n";

        for (Map.Entry<String, byte[]> form : SavedForms.of(text).entrySet()) {
            Path conf = Files.write(dir.resolve("sora.conf"), form.getValue());

            assertEquals(new Outcome(3, "b@127.0.0.2 does not run\n"),
                    run(Map.of(), "starling", "status", "--config", conf.toString()), form.getKey());
        }
    }

    /** As the node does. */
    @ParameterizedTest
    @ValueSource(strings = {"node_name = \"b@127.0.0.2\"", "node_name = 'b@127.0.0.2' # ours",
            "node_name\u00a0=\u3000b@127.0.0.2\t# \"ours\"", "# c\n\u200bnode_name = b@127.0.0.2\u00a0"})
    void shouldReadAValueWithSomethingAroundIt(String text) throws Exception {
        Path conf = Files.writeString(dir.resolve("sora.conf"), text);

        assertEquals(new Outcome(3, "b@127.0.0.2 does not run\n"),
                run(Map.of(), "starling", "status", "--config", conf.toString()));
    }

    @Test
    void shouldWriteWhereTheNodeDoes() throws Exception {
        String log = "log_dir = " + dir + "/log # the big disk\n";

        assertTrue(start(log, "").printed.contains("-XX:HeapDumpPath=" + dir + "/log/heap.hprof\n"));
        Files.createDirectory(dir.resolve("log # the big disk"));
        assertTrue(start(log, "").printed.contains("-XX:HeapDumpPath=" + dir + "/log # the big disk/heap.hprof\n"));
    }

    @Test
    void shouldNotTakeAnotherProcessForTheNode() throws Exception {
        Path conf = Files.writeString(dir.resolve("sora.conf"), "node_name = b@127.0.0.2\n");
        Files.writeString(dir.resolve("pid"), ProcessHandle.current().pid() + "\n");

        assertEquals(3, run(Map.of(), "starling", "status", "--config", conf.toString()).code);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "stop", "cluster", "drain"})
    void shouldNotTakeAMistypedConfigurationForTheDefaults(String command) throws Exception {
        Path none = dir.resolve("none.conf");

        assertEquals(new Outcome(1, "starling: " + none + ": does not exist (expected: the node's configuration)\n"),
                run(Map.of(), "starling", command, "--config", none.toString()));
    }

    /** Its process id is left over. */
    @Test
    void shouldSayNoMoreOfAKilledNodeThanThatItDoesNotRun() throws Exception {
        Path conf = Files.writeString(dir.resolve("sora.conf"), "node_name = b@127.0.0.2\n");
        Files.writeString(dir.resolve("pid"), "999999999\n");

        for (String command : List.of("status", "stop")) {
            assertEquals("b@127.0.0.2 does not run\n",
                    run(Map.of(), "starling", command, "--config", conf.toString()).printed);
        }
    }

    @Test
    void shouldAskARunningNodeHowItIsAndEndIt() throws Exception {
        Process node = new ProcessBuilder("/bin/sh", "-c", "read line", "-Dstarling.pid_file=" + dir.resolve("pid"))
                .start();
        try {
            Files.writeString(dir.resolve("pid"), node.pid() + "\n");
            String configuration = "node_name = b@127.0.0.2\napi_port = 3001\n";
            String runs = "b@127.0.0.2 runs as process " + node.pid() + "\n";

            assertEquals(ask(configuration, Map.of(), "status"),
                    ask(configuration.replace("3001", "3_001.0 # ours"), Map.of(), "status"));
            Outcome status = ask(configuration, Map.of(), "status");
            assertTrue(status.printed.startsWith(runs), status.printed);
            assertTrue(status.printed.contains("\nhttp://127.0.0.1:3001/\nstatus\nb@127.0.0.2\n"), status.printed);
            assertEquals(new Outcome(0, runs), ask(configuration, Map.of(), "status", "--process"));
            assertEquals(new Outcome(0, "b@127.0.0.2 has ended\n"), ask(configuration, Map.of(), "stop"));
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    void shouldFindANodeThatWasStartedBeforeItHadAConfiguration() throws Exception {
        install();
        Path pid = Files.createDirectories(dir.resolve("data")).resolve("pid");
        Process node = new ProcessBuilder("/bin/sh", "-c", "read line", "-Dstarling.pid_file=" + pid).start();
        try {
            Files.writeString(pid, node.pid() + "\n");
            Files.writeString(Files.createDirectories(dir.resolve("config")).resolve("sora.conf"), "devtools = true\n");

            assertEquals(new Outcome(0, "starling@127.0.0.1 has ended\n"),
                    run(Map.of(), dir.resolve("scripts/starling"), "stop"));
        } finally {
            node.destroyForcibly();
        }
    }

    /** Where a node would look for the files that it names. */
    @Test
    void shouldCheckAConfigurationInTheDirectoryOfTheNode() throws Exception {
        Outcome checked = ask("", Map.of(), "check-config", "--strict", "a.conf");

        String here = Path.of("").toAbsolutePath().toString();
        assertTrue(checked.printed.contains("\n--strict\n" + here + "/a.conf\n"), checked.printed);
        assertTrue(checked.printed.endsWith("in " + dir.toRealPath() + "\n"), checked.printed);
    }

    /** The JVM could not name a directory with an umlaut otherwise. */
    @ParameterizedTest
    @CsvSource({"C, C.UTF-8", "xx_XX.UTF-8, C.UTF-8", "C.UTF-8, C.UTF-8"})
    void shouldGiveJavaALocaleWithAllLetters(String given, String used) throws Exception {
        assertTrue(start("", "", Map.of("LC_ALL", given)).printed.contains("\nlocale " + used + "\n"));
    }

    @Test
    void shouldReadVariablesAsTheNodeDoes() throws Exception {
        String printed = ask("api_port = 1\nnode_name = a@b\nlisten_address = 127.0.0.2\n",
                Map.of("STARLING_API_PORT", " 3_001\n", "STARLING_LISTEN_ADDRESS", "", "STARLING_NODE_NAME_FILE",
                        Files.writeString(dir.resolve("name"), "\ufeffc@d\r\n").toString()),
                "drain").printed;
        assertTrue(printed.contains("\nhttp://127.0.0.2:3001/\ndrain\n--node\nc@d\n"), printed);

        printed = ask("api_port = 1\n",
                Map.of("STARLING_API_PORT", "tcp://127.0.0.9:80", "STARLING_CLUSTER_SEED_NODES", "a@b,c@d"),
                "drain").printed;
        assertTrue(printed.contains("\nhttp://127.0.0.1:1/\ndrain\nthe node has"), printed);
    }

    @Test
    void shouldDropTheQuotesOfAnEnvFile() throws Exception {
        assertTrue(start("", "\"-Da=b\"").printed.contains("\n-Da=b\n"));
        String printed = ask("", Map.of("STARLING_API_PORT", "\"3001\"", "STARLING_NODE_NAME_FILE",
                "'" + Files.writeString(dir.resolve("name"), "c@d") + "'"), "drain").printed;

        assertTrue(printed.contains("\nhttp://127.0.0.1:3001/\ndrain\n--node\nc@d\n"), printed);
    }

    @Test
    void shouldSayWhichNodeIsMeant() throws Exception {
        String configuration = "node_name = b@127.0.0.2\n";

        assertTrue(ask(configuration, Map.of(), "cluster", "list").printed
                .contains("\ncluster\n--node\nb@127.0.0.2\nlist\n"));
        assertTrue(ask(configuration, Map.of(), "cluster", "list", "--api", "http://127.0.0.1:1/").printed
                .contains("\ncluster\nlist\n"));
    }

    /** Restarts must not fill the disk: the JVM writes no second dump under a name that is taken. */
    @Test
    void shouldGiveHeapDumpsOneName() throws Exception {
        Outcome started = start("", "");

        assertTrue(started.printed.contains("-XX:HeapDumpPath=" + dir.resolve("log/heap.hprof") + "\n"),
                started.printed);
    }

    @Test
    void shouldAskForTheHeapAndPutTheOperatorsFlagsBehindIt() throws Exception {
        List<String> flags = start("max_connections = 70\n", "-Xmx8m -Xmn1m").printed.lines().toList();

        int chosen = flags.indexOf("-Xchosen_by=70,-Xmx8m,-Xmn1m");
        assertTrue(chosen > 0, flags.toString());
        assertTrue(chosen < flags.indexOf("-Xmx8m"), flags.toString());
    }

    @Test
    void shouldKeepTheJvmsOwnVariablesForTheNode() throws Exception {
        List<String> flags = start("", "-Xmx8m", Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC")).printed.lines().toList();

        assertTrue(flags.contains("-Xchosen_by=5000,-XX:+UseG1GC,-Xmx8m"), flags.toString());
        assertTrue(flags.contains("the node has -XX:+UseG1GC"), flags.toString());
        assertTrue(flags.stream().noneMatch(flag -> flag.contains("asked")), flags.toString());
    }

    @Test
    void shouldLeaveHugePagesOffIfAVariableOfTheJvmSaysSo() throws Exception {
        String on = "-XX:+UseTransparentHugePages";

        assertTrue(start("", "").printed.contains(on));
        assertFalse(start("", "", Map.of("JAVA_TOOL_OPTIONS", "-XX:-UseTransparentHugePages")).printed.contains(on));
    }

    /** Each of the two JVMs signals the whole process group, as {@code systemctl kill} does: one during the start, one as the node. */
    @Test
    void shouldIgnoreTheSignalsOfLogRotationWithoutATerminal() throws Exception {
        assertEquals("survived\n", signalled("kill -HUP 0; kill -USR1 0; kill -USR2 0", "setsid -w %s"));
    }

    @Test
    void shouldEndAtAHangupOnlyInATerminalAndWithoutNohup() throws Exception {
        assumeTrue(InstalledTool.exists("script"), "script is not installed");

        assertEquals("", signalled("kill -HUP $$", "script -q /dev/null -c 'env --default-signal=HUP %s'"));
        assertEquals("survived\n", signalled("kill -HUP $$", "script -q /dev/null -c 'nohup %s'"));
    }

    /** Runs {@code foreground} through the launcher, with a Java that sends the signals. */
    private String signalled(String signals, String launcher) throws Exception {
        if (Files.notExists(dir.resolve("scripts"))) {
            install();
        }
        Path marker = Files.writeString(dir.resolve("marker"), "");
        Files.writeString(dir.resolve("jdk/bin/java"),
                "#!/bin/sh\n" + signals + "\ncase $* in *-jar*) echo survived >marker ;; esac\n");
        Path launch = Files.writeString(dir.resolve("launch"),
                "cd '" + dir + "' && " + launcher.replace("%s", "sh scripts/starling foreground"));
        run(Map.of("JAVA_HOME", dir.resolve("jdk").toString()), launch);
        return Files.readString(marker);
    }

    private Outcome start(String configuration, String options) throws Exception {
        return start(configuration, options, Map.of());
    }

    private Outcome start(String configuration, String options, Map<String, String> more) throws Exception {
        Map<String, String> environment = new HashMap<>(more);
        environment.put("STARLING_JAVA_OPTS", options);
        return ask(configuration, environment, "foreground");
    }

    private Outcome ask(String configuration, Map<String, String> more, String... arguments) throws Exception {
        if (Files.notExists(dir.resolve("scripts"))) {
            install();
        }
        Path conf = Files.writeString(dir.resolve("sora.conf"), configuration);
        Map<String, String> environment = new HashMap<>(more);
        environment.putAll(Map.of("JAVA_HOME", dir.resolve("jdk").toString(), "STARLING_CONF", conf.toString()));
        return run(environment, dir.resolve("scripts/starling"), arguments);
    }

    /** A JDK that prints what it is to start, after a heap was chosen. */
    private void install() throws Exception {
        Path scripts = Files.createDirectories(dir.resolve("scripts"));
        for (String script : List.of("starling", "java.sh")) {
            Files.copy(ROOT.resolve("scripts").resolve(script), scripts.resolve(script));
        }
        Files.createFile(Files.createDirectories(dir.resolve("api/target/starling/lib")).resolve("api-1.jar"));
        Path java = Files.createDirectories(dir.resolve("jdk/bin"));
        Files.writeString(dir.resolve("jdk/release"), "JAVA_VERSION=\"17.0.1\"\n");
        for (String tool : List.of("java", "javac")) {
            Files.writeString(java.resolve(tool), """
                    #!/bin/sh
                    case "$*" in
                        *JvmOptionsMain*)
                            echo "[0.001s] this JVM was asked for flags"
                            [ -z "$JAVA_TOOL_OPTIONS" ] || echo "-Xasked with $JAVA_TOOL_OPTIONS"
                            printf '%s\\n' "$*" | sed 's/.*Main /-Xchosen_by=/; s/  */,/g'
                            ;;
                        *) printf '%s\\n' "$@" "the node has $JAVA_TOOL_OPTIONS" "locale $LC_ALL" "in $(pwd)" ;;
                    esac
                    """);
            assertTrue(java.resolve(tool).toFile().setExecutable(true));
        }
    }

    private static Outcome run(Map<String, String> environment, String script, String... arguments) throws Exception {
        return run(environment, ROOT.resolve("scripts").resolve(script), arguments);
    }

    private static Outcome run(Map<String, String> environment, Path script, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("/bin/sh", script.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(30, TimeUnit.SECONDS));
        return new Outcome(process.exitValue(), printed);
    }
}
