package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import starling.partition.FreePorts;
import starling.testing.Timing;

/** The README's commands on the ports they really use; skipped where those are taken. */
@Tag("slow")
@Order(4)
@Tag("cluster")
@ExtendWith(Stage.Extension.class)
class DemoTest {
    private static final int NODES = 3;
    private static final int[] PORTS = {3000, 5000};
    private static final int LIMIT_SECONDS = 240;
    private static final Duration FRAMES = Duration.ofMinutes(1);
    /** It is two to five. Who has to wait until the others miss the node waits 15. */
    private static final Duration AWAY = Duration.ofSeconds(10);
    private static final String FRAMES_SHOWN = "document.querySelector('figure[data-connection-id] video')"
            + "?.getVideoPlaybackQuality().totalVideoFrames";
    /** Answers once somebody's picture comes by another node: how long there was none, in ms. */
    private static final String WITHOUT_PICTURE = """
            async ({ served }) => {
              let [frames, last] = [0, performance.now()];
              for (;;) {
                const shown = %s ?? 0;
                if (shown > frames) {
                  if (document.getElementById('node').title !== served) {
                    return Math.round(performance.now() - last);
                  }
                  last = performance.now();
                }
                frames = shown;
                await new Promise((resolve) => setTimeout(resolve, 20));
              }
            }""".formatted(FRAMES_SHOWN);

    /** Set while a demo of ours may run; also for the case that the tests are ended from outside. */
    private Thread stop;
    private List<LogTail> tails = List.of();

    @AfterEach
    void stop() {
        tails.forEach(LogTail::freeze);
        if (stop != null) {
            Runtime.getRuntime().removeShutdownHook(stop);
            stopDemo();
        }
    }

    private static void stopDemo() {
        try {
            script("demo", "--stop");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldCarryTheLoadToolLoseANodeAndLeaveNothingBehind(Stage stage) throws Exception {
        claimPorts();
        tails = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> LogTail.follow(Directories.root().resolve(".demo/node-0" + node))).toList();
        // The kernel may lend the default, 49010, to an outgoing connection of another test.
        Finished started = script("demo", "--detach", "--set",
                "cluster_listen_min_port=" + FreePorts.freePorts(Cluster.PORTS, NODES));
        assertEquals(0, started.exitCode(), started.output());
        assertEquals("ready", started.lastLine());
        List<String> processes = demoProcesses();
        assertEquals(NODES, processes.size(), processes::toString);

        Finished again = script("demo", "--detach");
        assertTrue(again.output().contains("already running"), again.output());
        assertEquals(processes, demoProcesses());

        int channels = Timing.isJudged() ? 10 : 1;
        Finished load = script("load", "--url=ws://127.0.0.1:5000/signaling", "--url=ws://127.0.0.2:5000/signaling",
                "--url=ws://127.0.0.3:5000/signaling", "--channels=" + channels, "--receivers=9", "--video-kbps=300",
                "--seconds=5", "--join-timeout=120", "--json");
        assertTrue(Pattern.compile("\"joined\" ?: ?" + 10 * channels + ",").matcher(load.output()).find(),
                load.output());
        Timing.judge(load.exitCode() == 0, load.output()); // it fails if a packet is lost or late

        String killed = killOneDuringACall(stage);
        if (Timing.isJudged()) {
            Finished restarted = script("starling", "daemon", "--config",
                    Directories.root().resolve(".demo/node-0" + killed + "/sora.conf").toString());
            assertEquals(0, restarted.exitCode(), restarted.output());
            assertTimeoutPreemptively(FRAMES, () -> {
                while (script("demo", "--status").output().split(", ready,", -1).length <= NODES) {
                    // each call takes a moment
                }
            });
            stopOneAndWatch(stage);
        }

        Finished stopped = script("demo", "--stop");
        assertEquals(0, stopped.exitCode(), stopped.output());
        assertEquals(List.of(), demoProcesses());
        assertTrue(portsAreFree());
    }

    /** A stand-in for curl loses the result of InitCluster, and the first RegisterClusterNode as a whole. */
    @Test
    @Tag("trial")
    @Tag("cluster")
    void shouldFindOutAnUnknownOutcome(@TempDir Path bin) throws Exception {
        claimPorts();
        Files.writeString(bin.resolve("curl"), """
                #!/bin/sh
                PATH=${PATH#*:}
                case $* in
                    *InitCluster*) echo init >>"$0.calls" && curl "$@" >/dev/null ;;
                    *RegisterClusterNode*)
                        echo register >>"$0.calls"
                        mkdir "$0.lost" 2>/dev/null || exec curl "$@"
                        ;;
                    *) exec curl "$@" ;;
                esac
                printf '{"error_type":"ClusterOutcomeUnknown"}\\n400'
                """);
        assertTrue(bin.resolve("curl").toFile().setExecutable(true));

        Finished started = run(List.of("env", "PATH=" + bin + ":" + System.getenv("PATH"), "scripts/demo", "--detach",
                "--nodes", "2", "--set", "cluster_listen_min_port=" + FreePorts.freePorts(Cluster.PORTS, NODES)));

        assertEquals("ready", started.lastLine(), started.output());
        assertEquals(List.of("init", "register", "register"), Files.readAllLines(bin.resolve("curl.calls")));
    }

    private void claimPorts() throws IOException {
        assumeTrue(demoProcesses().isEmpty() && portsAreFree(), "a demo or something else has the demo's ports");
        stop = new Thread(DemoTest::stopDemo, "demo-stop");
        Runtime.getRuntime().addShutdownHook(stop);
    }

    /** Returns the number of the node. */
    private static String killOneDuringACall(Stage stage) throws Exception {
        MovingCall call = new MovingCall(stage.channel(), "ws://127.0.0.1:5000/signaling", stage.participant(),
                stage.participant(), Participant.Join::smallCamera);
        call.awaitStandbys(
                IntStream.rangeClosed(1, NODES).mapToObj(node -> "http://127.0.0." + node + ":3000/").toList());
        String owner = call.host().replace("127.0.0.", "");

        Finished killed = script("demo", "--kill", owner);

        assertEquals(0, killed.exitCode(), killed.output());
        call.awaitTakeover();
        call.assertMessagesContinue();
        call.assertNoEvents();
        System.out.println("node killed: " + call);
        call.people.forEach(Participant::leave);
        return owner;
    }

    /** Two people on the pages of two nodes lose the one that serves them; the pages go on by themselves. */
    private static void stopOneAndWatch(Stage stage) throws Exception {
        String page = "http://127.0.0.%d:5000/devtools/?connect=1&size=320x180&fps=15";
        List<Page> pages = List.of(stage.page(page.formatted(1)), stage.page(page.formatted(2)));
        pages.forEach(each -> TwoPeopleTest.until(each, FRAMES_SHOWN + " > 5", FRAMES));
        String served = pages.get(0).call("() => document.getElementById('node').title").textValue();
        List<CompletableFuture<JsonNode>> waits = pages.stream()
                .map(each -> each.start(WITHOUT_PICTURE, Driver.parameters().put("served", served))).toList();

        Finished one = script("demo", "--stop", served.replaceAll("ws://127.0.0.(.):.*", "$1"));

        assertEquals(0, one.exitCode(), one.output());
        assertEquals(NODES - 1, demoProcesses().size());
        for (CompletableFuture<JsonNode> wait : waits) {
            Duration away = Duration.ofMillis(wait.get(FRAMES.toSeconds(), TimeUnit.SECONDS).longValue());
            System.out.println("node stopped: no picture on the devtools page for " + away.toMillis() + " ms");
            Timing.judge(away.compareTo(AWAY) < 0, "no video for " + away);
        }
    }

    record Finished(int exitCode, String output) {
        String lastLine() {
            return output.strip().lines().reduce((a, b) -> b).orElse("");
        }
    }

    private static Finished script(String name, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Directories.root().resolve("scripts").resolve(name).toString()));
        command.addAll(List.of(arguments));
        return run(command);
    }

    /** Runs a command in the root of the source tree. */
    static Finished run(List<String> command) throws IOException, InterruptedException {
        // A file, not a pipe: the nodes inherit it and would hold a pipe open.
        Path output = Files.createTempFile("starling-demo", ".log");
        try {
            Process process = NodeProcess.shortLived(new ProcessBuilder(command)).directory(Directories.root().toFile())
                    .redirectErrorStream(true).redirectOutput(output.toFile()).start();
            if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                process.destroy();
                process.waitFor();
            }
            return new Finished(process.exitValue(), Files.readString(output, StandardCharsets.UTF_8));
        } finally {
            Files.delete(output);
        }
    }

    /** The demo's nodes of this source tree, as "process id, node name". */
    static List<String> demoProcesses() {
        String ours = Directories.root().resolve(".demo").toString();
        return ProcessHandle.allProcesses()
                .filter(p -> p.info().commandLine().orElse("").contains("-Dstarling.node=node-0"))
                .filter(p -> p.info().commandLine().orElse("").contains(ours))
                .map(p -> p.pid() + ", "
                        + p.info().commandLine().orElse("").replaceAll(".*-Dstarling.node=(\\S+).*", "$1"))
                .sorted().toList();
    }

    static boolean portsAreFree() throws IOException {
        for (int node = 1; node <= NODES; node++) {
            InetAddress host = InetAddress.getByName("127.0.0." + node);
            for (int port : PORTS) {
                // Connections of an earlier run that wait for their end are no obstacle: Java sets SO_REUSEADDR here.
                try (ServerSocket free = new ServerSocket(port, 1, host)) {
                    continue;
                } catch (BindException e) {
                    return false;
                }
            }
        }
        return true;
    }
}
