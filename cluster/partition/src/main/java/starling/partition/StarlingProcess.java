package starling.partition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node under test: a process of {@code scripts/starling}, and its HTTP API. Subclasses choose its network and settings. */
public abstract class StarlingProcess {
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5)).build();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> UNFINISHED = Set.of("ClusterNodeUnreachable", "ClusterOutcomeUnknown",
            "ClusterJoinTimeout", "ClusterOperationInProgress", "ClusterNoMajority");

    private final String name;
    private final String apiUrl;
    private final Path directory;
    private volatile @Nullable Process process;

    /** @param directory holds its {@code sora.conf} and {@code console.log} */
    protected StarlingProcess(String name, String apiUrl, Path directory) {
        this.name = name;
        this.apiUrl = apiUrl;
        this.directory = directory;
    }

    /**
     * Starts the process and does not wait for it. It ends with this JVM at the latest.
     *
     * @param tree the built source tree that it runs from
     * @param prefix of its command, such as {@code ip netns exec NAME}
     * @param javaOptions those in this JVM's {@code STARLING_JAVA_OPTS} take precedence
     */
    protected final void launch(Path tree, List<String> prefix, String javaOptions) throws IOException {
        List<String> words = new ArrayList<>(prefix);
        words.addAll(List.of(tree.toAbsolutePath().resolve("scripts/starling").toString(), "foreground", "--config",
                directory.toAbsolutePath().resolve("sora.conf").toString()));
        ProcessBuilder command = new ProcessBuilder(words).directory(tree.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("console.log").toFile()));
        command.environment().merge("STARLING_JAVA_OPTS", javaOptions, (given, ours) -> ours + " " + given);
        if (process == null) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::kill, "node-killer"));
        }
        process = shortLived(command).start();
    }

    /** Nodes of a test live for too short a time to get back what the better compiler costs. */
    public static ProcessBuilder shortLived(ProcessBuilder starter) {
        // With C1 alone the code cache shrinks to 48 MB, and its growth then causes full collections.
        starter.environment().merge("STARLING_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m",
                (given, ours) -> ours + " " + given);
        return starter;
    }

    private Process process() {
        return Objects.requireNonNull(process, () -> name + " was never started");
    }

    public String name() {
        return name;
    }

    public Path directory() {
        return directory;
    }

    public boolean isRunning() {
        return process != null && process().isAlive();
    }

    public long pid() {
        return process().pid();
    }

    /** Waits until the node ends by itself, and returns its exit code. */
    public int awaitExit() throws InterruptedException {
        return process().waitFor();
    }

    /** Waits until the API answers. */
    public void awaitStarted() throws IOException, InterruptedException {
        await("answer", () -> answers("health"));
    }

    /** Waits until the node serves newcomers. */
    public void awaitReady() throws IOException, InterruptedException {
        await("serve", () -> answers("ready"));
    }

    /** Waits until the node has heard from so many nodes of its cluster, itself included: it sends newcomers to no other. */
    public void awaitConnected(int nodes) throws IOException, InterruptedException {
        await("reach " + nodes + " nodes", () -> operation("Sora_20211215.ListClusterNodes", "")
                .findValues("connected").stream().filter(JsonNode::booleanValue).count() == nodes);
    }

    public interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /** @param what the node does then */
    public void await(String what, Condition condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + START_LIMIT.toNanos();
        while (!condition.holds()) {
            if (process().waitFor(100, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                String ended = isRunning() ? "" : " (it ended with " + process().exitValue() + ")";
                throw new IOException(name + " does not " + what + ended + ": " + console());
            }
        }
    }

    private boolean answers(String path) throws InterruptedException {
        try {
            return HTTP
                    .send(HttpRequest.newBuilder(URI.create(apiUrl + path)).timeout(Duration.ofSeconds(5))
                            .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** Calls an operation of the HTTP API. */
    public JsonNode operation(String target, String body) throws IOException, InterruptedException {
        HttpResponse<String> answer = post(target, body);
        if (answer.statusCode() != 200) {
            throw new IOException(target + " at " + name + ": " + answer.statusCode() + " " + answer.body());
        }
        return answer.body().isEmpty() ? JSON.nullNode() : JSON.readTree(answer.body());
    }

    /** Makes a cluster of these nodes, which include this one. They may not serve yet when this returns. */
    public void initCluster(List<? extends StarlingProcess> nodes) throws IOException, InterruptedException {
        changeCluster("Sora_20221221.InitCluster", Map.of("node_name_list",
                nodes.stream().map(StarlingProcess::name).toList()), "ClusterAlreadyInitialized");
    }

    /** Adds this node to the cluster of another one. */
    public void register(StarlingProcess contact) throws IOException, InterruptedException {
        changeCluster("Sora_20211215.RegisterClusterNode", Map.of("contact_node_name", contact.name()),
                "ClusterAlreadyInitialized", "ClusterNodeAlreadyRegistered");
    }

    public void purge(StarlingProcess dead) throws IOException, InterruptedException {
        changeCluster("Sora_20211215.PurgeClusterNode", Map.of("node_name", dead.name(), "force", true),
                "ClusterNodeUnknown");
    }

    /**
     * On a busy machine a change can outlast its call. Like an operator, this repeats the call after the errors that say so.
     *
     * @param done the errors which say that an earlier call has taken effect
     */
    private void changeCluster(String target, Map<String, Object> parameters, String... done)
            throws IOException, InterruptedException {
        String body = JSON.writeValueAsString(parameters);
        List<String> errors = new ArrayList<>();
        await("complete " + target, () -> {
            HttpResponse<String> answer = post(target, body);
            String error = answer.statusCode() == 200 ? "" : JSON.readTree(answer.body()).path("error_type").asText();
            if (answer.statusCode() == 200 || (List.of(done).contains(error) && !errors.isEmpty())) {
                return true;
            }
            errors.add(answer.body());
            if (!UNFINISHED.contains(error)) {
                throw new IOException(target + " at " + name + ": " + errors);
            }
            return false;
        });
    }

    /** The answer of an operation, whatever it is. */
    public HttpResponse<String> post(String target, String body) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create(apiUrl)).timeout(START_LIMIT)
                .header("x-sora-target", target)
                .POST(body.isEmpty() ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body))
                .build(), HttpResponse.BodyHandlers.ofString());
    }

    /** What one of the node's pages is told. */
    public JsonNode read(String path) throws IOException, InterruptedException {
        return JSON.readTree(get(apiUrl + path).body());
    }

    public static HttpResponse<String> get(String url) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create(url)).timeout(START_LIMIT).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    public String console() throws IOException {
        return Files.readString(directory.resolve("console.log"));
    }

    /** Sends SIGTERM. */
    protected final void terminate() {
        process().destroy();
    }

    /** Waits for the end, and brings it about when all steps of a stop should be over, which may take 25 s. */
    public void awaitStopped() throws InterruptedException {
        if (!process().waitFor(30, TimeUnit.SECONDS)) {
            kill();
            process().waitFor();
        }
    }

    public void kill() {
        if (isRunning()) {
            process().descendants().forEach(ProcessHandle::destroyForcibly);
            process().destroyForcibly();
        }
    }
}
