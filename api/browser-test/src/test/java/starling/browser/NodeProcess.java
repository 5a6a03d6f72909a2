package starling.browser;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import starling.partition.StarlingProcess;

/** One Starling node: a process started with scripts/starling, as an operator starts it. */
final class NodeProcess extends StarlingProcess {
    /** A command prefix that removes the tests' JVM options, so that the node runs with the shipped ones. */
    static final List<String> SHIPPED_JVM_OPTIONS = List.of("env", "-u", "STARLING_JAVA_OPTS");

    private final NodeAddress address;
    private final Path program;
    private final LogTail tail;

    private NodeProcess(NodeAddress address, Path directory, Path program) {
        super(address.name(), address.apiUrl(), directory);
        this.address = address;
        this.program = program;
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
        Files.writeString(directory.resolve("sora.conf"), address.settings(directory));
        Files.writeString(directory.resolve("console.log"), "");
        NodeProcess node = new NodeProcess(address, directory, program);
        // A concurrent collector takes CPU from the browsers. The tests of the demo keep the default.
        boolean collectorGiven = System.getenv().getOrDefault("STARLING_JAVA_OPTS", "").contains("GC");
        // Other versions have no start cache, and their classes are not under test.
        String verifier = program.equals(Directories.root())
                ? ""
                : " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";
        node.launch(program, prefix, (collectorGiven ? "" : "-XX:+UseParallelGC") + verifier);
        return node;
    }

    NodeAddress address() {
        return address;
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

    /**
     * Moves a channel to this node. A client that is too slow for one attempt stays where it is, so this asks until nobody has stayed.
     *
     * @param selection {@code channel_id}, and optionally {@code connection_id}
     */
    void takeOver(ObjectNode selection) throws IOException, InterruptedException {
        String body = selection.put("node_name", address.name()).toString();
        await("take " + body, () -> operation("Starling_20261225.MoveChannel", body).path("stayed").asInt(1) == 0);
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
                directory().resolve("sora.conf").toString());
        starter.command().addAll(List.of(arguments));
        return starter.redirectErrorStream(true).redirectOutput(directory().resolve(name + ".log").toFile()).start();
    }

    /** Asks the node to end. */
    void stop() {
        tail.freeze();
        terminate();
    }

    @Override
    public void kill() {
        tail.freeze();
        super.kill();
    }
}
