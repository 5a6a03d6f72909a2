package starling.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** One Starling node: a process started with scripts/starling, as an operator starts it. */
final class NodeProcess {
    /** A command prefix that removes the tests' JVM options, so that the node runs with the shipped ones. */
    static final List<String> SHIPPED_JVM_OPTIONS = List.of("env", "-u", "STARLING_JAVA_OPTS");
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5)).build();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> UNFINISHED = Set.of("ClusterNodeUnreachable", "ClusterOutcomeUnknown",
            "ClusterJoinTimeout", "ClusterOperationInProgress", "ClusterNoMajority");

    private final NodeAddress address;
    private final Path directory;
    private final Path program;
    private final Process process;
    private final LogTail tail;

    private NodeProcess(NodeAddress address, Path directory, Path program, Process process) {
        this.address = address;
        this.directory = directory;
        this.program = program;
        this.process = process;
        this.tail = LogTail.follow(directory);
    }

    static NodeProcess start(NodeAddress address, Path directory) throws IOException {
        return start(address, directory, Directories.root());
    }

    /** @param program the source tree of the version to run, built */
    static NodeProcess start(NodeAddress address, Path directory, Path program) throws IOException {
        return start(address, directory, program, List.of());
    }

    /** @param prefix of its command, which says where it runs */
    static NodeProcess start(NodeAddress address, Path directory, Path program, List<String> prefix)
            throws IOException {
        Files.createDirectories(directory);
        Path settings = directory.resolve("sora.conf");
        Files.writeString(settings, address.settings(directory));
        List<String> words = new ArrayList<>(prefix);
        words.addAll(List.of(program.resolve("scripts/starling").toString(), "foreground", "--config",
                settings.toString()));
        ProcessBuilder command = new ProcessBuilder(words).directory(program.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("console.log").toFile());
        // A concurrent collector takes CPU from the browsers. The tests of the demo keep the default.
        command.environment().merge("STARLING_JAVA_OPTS", "-XX:+UseParallelGC",
                (given, ours) -> given.contains("GC") ? given : ours + " " + given);
        Process process = shortLived(command).start();
        NodeProcess node = new NodeProcess(address, directory, program, process);
        // Whoever ends the tests before their time ends the nodes, too.
        Runtime.getRuntime().addShutdownHook(new Thread(node::kill, "node-killer"));
        return node;
    }

    /** Nodes of a test live for too short a time to get back what the better compiler costs. */
    static ProcessBuilder shortLived(ProcessBuilder starter) {
        starter.environment().merge("STARLING_JAVA_OPTS", "-XX:TieredStopAtLevel=1",
                (given, ours) -> ours + " " + given);
        return starter;
    }

    NodeAddress address() {
        return address;
    }

    Path directory() {
        return directory;
    }

    long pid() {
        return process.pid();
    }

    /** Waits until the node ends by itself, and returns its exit code. */
    int awaitExit() throws InterruptedException {
        return process.waitFor();
    }

    /** Waits until the API answers. */
    void awaitStarted() throws IOException, InterruptedException {
        long end = System.nanoTime() + START_LIMIT.toNanos();
        while (!answers("health")) {
            if (process.waitFor(200, TimeUnit.MILLISECONDS)) {
                throw new IOException(address.name() + " ended with " + process.exitValue() + ": " + console());
            }
            if (System.nanoTime() > end) {
                throw new IOException(address.name() + " does not answer: " + console());
            }
        }
    }

    /** Waits until the node serves newcomers. */
    void awaitReady() throws IOException, InterruptedException {
        await("serve", () -> answers("ready"));
    }

    /** Waits until the node has heard from so many nodes of its cluster, itself included: it sends newcomers to no other. */
    void awaitConnected(int nodes) throws IOException, InterruptedException {
        await("reach " + nodes + " nodes", () -> operation("Sora_20211215.ListClusterNodes", "")
                .findValues("connected").stream().filter(JsonNode::booleanValue).count() == nodes);
    }

    /** Waits until somebody's media is up in a channel of this node: the SDK has connected a moment before the API knows it. */
    void awaitListed(String channel) throws IOException, InterruptedException {
        await("list somebody in " + channel,
                () -> !operation("Sora_20201013.ListChannelConnections", "{\"channel_id\":\"" + channel + "\"}")
                        .isEmpty());
    }

    /** Waits until no event waits in the node's outbox. */
    void awaitToldAll() throws IOException, InterruptedException {
        await("tell all events", () -> operation("Sora_20171010.GetStatsReport", "").path("event_webhook_outbox")
                .asInt(1) == 0);
    }

    /** Waits until the node has written a file. */
    Path awaitFile(Path file) throws IOException, InterruptedException {
        await("write " + file, () -> Files.exists(file));
        return file;
    }

    interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    /** @param what the node does then */
    void await(String what, Condition condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + START_LIMIT.toNanos();
        while (!condition.holds()) {
            if (process.waitFor(100, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                throw new IOException(address.name() + " does not " + what + ": " + console());
            }
        }
    }

    private boolean answers(String path) throws InterruptedException {
        try {
            return HTTP
                    .send(HttpRequest.newBuilder(URI.create(address.apiUrl() + path)).timeout(Duration.ofSeconds(5))
                            .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** Calls an operation of the HTTP API. */
    JsonNode operation(String target, String body) throws IOException, InterruptedException {
        HttpResponse<String> answer = post(target, body);
        if (answer.statusCode() != 200) {
            throw new IOException(target + " at " + address.name() + ": " + answer.statusCode() + " " + answer.body());
        }
        return answer.body().isEmpty() ? JSON.nullNode() : JSON.readTree(answer.body());
    }

    /** Makes a cluster of these nodes, which include this one. They may not serve yet when this returns. */
    void initCluster(List<NodeProcess> nodes) throws IOException, InterruptedException {
        changeCluster("Sora_20221221.InitCluster", Map.of("node_name_list",
                nodes.stream().map(node -> node.address().name()).toList()), "ClusterAlreadyInitialized");
    }

    /** Adds this node to the cluster of another one. */
    void register(NodeProcess contact) throws IOException, InterruptedException {
        changeCluster("Sora_20211215.RegisterClusterNode", Map.of("contact_node_name", contact.address().name()),
                "ClusterAlreadyInitialized", "ClusterNodeAlreadyRegistered");
    }

    void purge(NodeProcess dead) throws IOException, InterruptedException {
        changeCluster("Sora_20211215.PurgeClusterNode", Map.of("node_name", dead.address().name(), "force", true),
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
                throw new IOException(target + " at " + address.name() + ": " + errors);
            }
            return false;
        });
    }

    /**
     * Moves a channel to this node. A client that is too slow for one attempt stays where it is, so this asks until nobody has stayed.
     *
     * @param selection {@code channel_id}, and optionally {@code connection_id}
     */
    void takeOver(ObjectNode selection) throws IOException, InterruptedException {
        String body = selection.put("node_name", address.name()).toString();
        await("take " + body, () -> operation("Starling_20261225.MoveChannel", body).path("stayed").asInt(1) == 0);
    }

    /** The answer of an operation, whatever it is. */
    HttpResponse<String> post(String target, String body) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create(address.apiUrl())).timeout(START_LIMIT)
                .header("x-sora-target", target)
                .POST(body.isEmpty() ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body))
                .build(), HttpResponse.BodyHandlers.ofString());
    }

    /** What one of the node's pages is told. */
    JsonNode read(String path) throws IOException, InterruptedException {
        return JSON.readTree(get(address.apiUrl() + path).body());
    }

    static HttpResponse<String> get(String url) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(URI.create(url)).timeout(START_LIMIT).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    String console() throws IOException {
        return Files.readString(directory.resolve("console.log"));
    }

    /** Has everybody on the node go elsewhere within so many seconds; returns the exit code of the command. */
    int drain(int seconds) throws IOException, InterruptedException {
        return drain("--close", seconds);
    }

    /** @param how {@code --close} or {@code --move} */
    int drain(String how, int seconds) throws IOException, InterruptedException {
        return command("drain", how, "--deadline", Integer.toString(seconds)).waitFor();
    }

    /** One of {@code scripts/starling}, for this node. What it prints is in {@code NAME.log} of the node's directory. */
    Process command(String name, String... arguments) throws IOException {
        ProcessBuilder starter = new ProcessBuilder(program.resolve("scripts/starling").toString(), name, "--config",
                directory.resolve("sora.conf").toString());
        starter.command().addAll(List.of(arguments));
        return starter.redirectErrorStream(true).redirectOutput(directory.resolve(name + ".log").toFile()).start();
    }

    /** Asks the node to end. */
    void stop() {
        tail.freeze();
        process.destroy();
    }

    /** Waits for the end, and brings it about when all steps of a stop should be over, which may take 25 s. */
    void awaitStopped() throws InterruptedException {
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            kill();
            process.waitFor();
        }
    }

    void kill() {
        tail.freeze();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
