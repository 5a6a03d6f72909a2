package starling.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import starling.partition.FreePorts;
import starling.testing.Timing;

/**
 * Agents outlive their node, and Chromium on node 3 hears them. The Python libraries are installed outside the checkout, unless {@code agent.python}
 * names a Python that has the agent example's requirements.
 */
@Tag("trial")
@Tag("signaling")
@Timeout(900)
@ExtendWith(Stage.Extension.class)
class AgentFailoverTest {
    private static final Path EXAMPLE = Directories.root().resolve("api/server/example");
    private static final String SECRET = "secret-of-the-agent-failover-test";
    private static final String WEBHOOK_SECRET = "whsec_" + "Abcd".repeat(8);
    private static final String HOSTS = "127.0.106.";

    @TempDir
    static Path dir;
    private static String python = "";

    private final List<Process> programs = new ArrayList<>();
    private final List<NodeProcess> nodes = new ArrayList<>();

    record Call(String channel, Process agent, String clientId, Page page) {}

    @BeforeAll
    static void install() throws Exception {
        AgentTest.installJavaScript();
        Files.writeString(dir.resolve("keys"), "test HS256 " + SECRET);
        python = System.getProperty("agent.python", dir.resolve("venv/bin/python").toString());
        if (!Files.exists(Path.of(python))) {
            AgentTest.run("sh", "-ec", "cd \"$1\"; node ../../generate.mjs python ../../python/starling_server;"
                    + " python3 -m venv \"$2\"; \"$2/bin/pip\" install -r requirements.txt", "sh",
                    EXAMPLE.resolve("agent"), dir.resolve("venv"));
        }
    }

    @AfterEach
    void stop() {
        programs.forEach(Process::destroyForcibly);
        nodes.forEach(NodeProcess::kill);
    }

    @Test
    void shouldReplyInTimeAndOutliveADrainAndACrashButNotARemoval(Stage stage) throws Exception {
        Cluster cluster = cluster("");
        Call pipecat = call(stage, cluster, "probe_pipecat.py");
        judgeDelays(pipecat.page(), call(stage, cluster, "probe.js"));
        List<Call> calls = List.of(pipecat, call(stage, cluster, "echo.js"), call(stage, cluster, "echo.py"));
        for (Call call : calls) {
            on(call.page(), "beep({ seconds: 300 })");
            on(call.page(), "pauseBefore({ count: 1 })");
        }

        assertEquals(0, cluster.node(1).drain("--move", 60));
        List<Integer> drained = pauses(calls, 2);
        cluster.node(2).kill();
        System.out.println("Pauses in ms: " + drained + " for a drain, " + pauses(calls, 3) + " for a crash");

        for (Call call : calls) {
            String removal = "{\"channel_id\":\"" + call.channel() + "\",\"client_id\":\"" + call.clientId() + "\"}";
            cluster.node(3).operation("Sora_20151104.DisconnectClient", removal);
            await(call.agent(), "closed: 1000 disconnected-api");
            call.agent().waitFor();
        }
        Timing.judge(drained.stream().allMatch(pause -> pause <= 3000), "pauses of a drain: " + drained);
    }

    /** The other agent passes Opus through, so the difference is what the transport, its codecs and an empty pipeline add. */
    private static void judgeDelays(Page pipecat, Call plain) {
        List<Integer> medians = Stream.of(pipecat, plain.page())
                .map(page -> Stream.generate(() -> on(page, "click()").asInt()).limit(21).sorted().toList().get(10))
                .toList();
        plain.agent().destroy();
        plain.page().close();
        List<JsonNode> stops = Stream
                .generate(() -> on(pipecat, "interrupt({ speak: '{\"speak\":true}', clear: '{\"speak\":false}' })"))
                .limit(5).toList();
        System.out.println("Replies with and without Pipecat after " + medians + " ms; interruptions: " + stops);
        Timing.judge(medians.get(0) - medians.get(1) <= 40, "replies after " + medians);
        Timing.judge(stops.stream().allMatch(stop -> stop.path("arrived").asInt() <= 150), "interruptions: " + stops);
    }

    /** Downloads the example's models. */
    @Test
    @EnabledIfSystemProperty(named = "agent.models", matches = "true")
    void shouldAnswerASentenceBeforeAndAfterItsNodeIsKilled(Stage stage) throws Exception {
        int port = FreePorts.freePorts(1, "127.0.0.1");
        Cluster cluster = cluster("event_webhook_url = http://127.0.0.1:" + port + "/webhook\n");
        ProcessBuilder example = new ProcessBuilder(python, "-m", "uvicorn", "--port", "" + port, "dispatch:app");
        example.environment().putAll(Map.of("PYTHONPATH", EXAMPLE.resolve("agent") + ":" + EXAMPLE.resolve("fastapi"),
                "API_URLS", cluster.node(1).address().apiUrl() + "," + cluster.node(3).address().apiUrl(),
                "API_TOKEN", "", "SIGNALING_URL", cluster.signalingUrl(1), "INVITATION_SECRET", SECRET,
                "WEBHOOK_SECRET", WEBHOOK_SECRET));
        Process backend = start(example);
        Path wav = dir.resolve("sentence.wav");
        AgentTest.run("env", "PYTHONPATH=" + EXAMPLE.resolve("agent"), python, "-c", """
                import models, piper, sys, wave
                with wave.open(sys.argv[1], "wb") as file:
                    piper.PiperVoice.load(models.voice()).synthesize_wav("Good morning, how are you today?", file)
                """, wav);
        await(backend, "uvicorn running");

        Page page = join(stage, cluster, "lobby");
        for (int connection = 1; connection <= 2; connection++) {
            on(page, "untilTracks({ count: " + connection + " })");
            on(page, "say({ wav: '" + Base64.getEncoder().encodeToString(Files.readAllBytes(wav)) + "' })");
            await(backend, "heard: .*how are you");
            on(page, "untilHeard()");
            on(page, "untilQuiet()");
            cluster.node(1).kill();
        }
        page.close();
        await(backend, "agent ended in lobby");
    }

    private Cluster cluster(String more) throws Exception {
        Cluster cluster = Cluster.start("agent-failover", HOSTS, more + """
                agents = true
                cluster_affinity = false
                data_channel_messaging = true
                invitation_keys_file = %s
                webhook_signing_secret = %s
                """.formatted(dir.resolve("keys"), WEBHOOK_SECRET));
        Stream.of(1, 2, 3).map(cluster::node).forEach(nodes::add);
        return cluster;
    }

    /** The agent knows only node 1. It is a guest, so its identity depends on its session ticket. */
    private Call call(Stage stage, Cluster cluster, String program) throws Exception {
        String channel = stage.channel();
        ProcessBuilder command = new ProcessBuilder(program.endsWith(".py") ? python : "node",
                AgentTest.INSTALLED.resolve(program).toString(), cluster.signalingUrl(1), channel, token(channel));
        Process agent = start(command);
        return new Call(channel, agent, await(agent, "^[0-9a-z]{26}$"), join(stage, cluster, channel));
    }

    private static Page join(Stage stage, Cluster cluster, String channel) throws Exception {
        Page page = stage.page(stage.pages().add("agent.html", "<!doctype html><body><script type=module>"
                + Files.readString(AgentTest.PROBES.resolve("page.mjs")) + "</script>"));
        on(page, "join({ url: '%s', channel: '%s', token: '%s' })".formatted(cluster.signalingUrl(3), channel,
                token(channel)));
        return page;
    }

    private static List<Integer> pauses(List<Call> calls, int connection) {
        return calls.stream().map(call -> on(call.page(), "pauseBefore({ count: " + connection + " })").asInt())
                .toList();
    }

    private static JsonNode on(Page page, String call) {
        return page.call("() => participant." + call);
    }

    private Process start(ProcessBuilder command) throws IOException {
        Process process = command.redirectErrorStream(true).start();
        programs.add(process);
        return process;
    }

    /** Returns the next line that contains the pattern, which is in lower case. */
    private static String await(Process program, String pattern) throws IOException {
        StringBuilder printed = new StringBuilder();
        String line;
        do {
            line = program.inputReader(UTF_8).readLine();
            assertTrue(line != null, () -> "the program ended before it printed " + pattern + ":" + printed);
            printed.append('\n').append(line);
        } while (!line.toLowerCase(Locale.ROOT).matches(".*" + pattern + ".*"));
        return line;
    }

    private static String token(String channel) throws Exception {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String claims = "{\"channel_id\":\"" + channel + "\",\"exp\":" + (Instant.now().getEpochSecond() + 900) + "}";
        String text = base64.encodeToString("{\"alg\":\"HS256\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(UTF_8));
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
        return text + "." + base64.encodeToString(mac.doFinal(text.getBytes(UTF_8)));
    }
}
