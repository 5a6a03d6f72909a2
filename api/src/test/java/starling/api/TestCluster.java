package starling.api;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import starling.api.start.NodeStart;
import starling.api.start.RunningProcess;
import starling.partition.FreePorts;

/**
 * Whole nodes that form a cluster: the first on 127.0.0.1, the next on 127.0.0.2, and so on, all with the same ports. They are twice as patient as usual: nodes must not lose
 * each other because other tests have the processors.
 */
public final class TestCluster implements AutoCloseable {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final Pattern TOKEN = Pattern.compile("api_token = (.+)");

    public final int signalingPort;
    public final int apiPort;
    private final List<RunningProcess> nodes = new ArrayList<>();

    /** @param more lines of the configuration of each */
    public TestCluster(Path dir, int size, String more) throws Exception {
        this(dir, size, more, new EventLoopNodeStart());
    }

    TestCluster(Path dir, int size, String more, NodeStart start) throws Exception {
        signalingPort = FreePorts.freePorts(14, size);
        apiPort = signalingPort + 1;
        for (int number = 1; number <= size; number++) {
            Path conf = Files.writeString(dir.resolve("sora-" + number + ".conf"), """
                    node_name = node-0%1$d@127.0.0.%1$d
                    listen_address = 127.0.0.%1$d
                    signaling_port = %2$d
                    api_port = %3$d
                    cluster = true
                    cluster_signaling_url = ws://127.0.0.%1$d:%2$d/signaling
                    cluster_api_url = http://127.0.0.%1$d:%3$d/
                    cluster_listen_min_port = %4$d
                    cluster_failure_detection = 8 s
                    cluster_stable_after = 6 s
                    media_loops = 1
                    log_dir = %5$s
                    data_dir = %6$s
                    """.formatted(number, signalingPort, apiPort, apiPort + 1, dir.resolve("log-" + number),
                    dir.resolve("data-" + number)) + more);
            nodes.add(new Main(new PrintStream(OutputStream.nullOutputStream()), start)
                    .start("--config", conf.toString()).orElseThrow());
        }
        String names = IntStream.rangeClosed(1, size).mapToObj("\"node-0%1$d@127.0.0.%1$d\""::formatted)
                .collect(Collectors.joining(","));
        HttpRequest form = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + apiPort + "/"))
                .header("x-sora-target", "Sora_20221221.InitCluster")
                .header("authorization",
                        "Bearer " + TOKEN.matcher(more).results().map(line -> line.group(1)).findFirst().orElse("none"))
                .POST(HttpRequest.BodyPublishers.ofString("{\"node_name_list\":[" + names + "]}")).build();
        HttpResponse<String> formed = CLIENT.send(form, HttpResponse.BodyHandlers.ofString());
        assertTrue(formed.statusCode() == 200 || formed.body().matches(".*Cluster(OutcomeUnknown|JoinTimeout).*"),
                formed.body());
        // On a busy machine the call ends before the nodes are ready.
        for (int number = 1; number <= size; number++) {
            HttpRequest ready = HttpRequest
                    .newBuilder(URI.create("http://127.0.0." + number + ":" + apiPort + "/ready")).build();
            Await.await(ready.uri() + " says so", Duration.ofSeconds(60),
                    () -> CLIENT.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode() == 200);
        }
    }

    @Override
    public void close() {
        nodes.forEach(RunningProcess::stop);
    }
}
