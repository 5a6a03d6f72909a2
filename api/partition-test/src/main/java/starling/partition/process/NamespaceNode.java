package starling.partition.process;

import java.io.IOException;
import java.util.List;
import starling.partition.StarlingProcess;

/** One node, started with scripts/starling in a network namespace of its own. Not thread safe. */
final class NamespaceNode extends StarlingProcess {
    /** Five of them share a machine with their judge. */
    private static final String JAVA_OPTIONS = "-Xms128m -Xmx384m -Xmn64m -XX:-UseTransparentHugePages";

    private final NodeFiles files;
    private final String namespace;
    private String javaOptions = JAVA_OPTIONS;

    NamespaceNode(NodeFiles files, String namespace) {
        super(files.name(), files.apiUrl(), files.directory());
        this.files = files;
        this.namespace = namespace;
    }

    void addJavaOption(String option) {
        javaOptions += " " + option;
    }

    void start() throws IOException {
        launch(files.tree(), List.of("ip", "netns", "exec", namespace), javaOptions);
    }

    /** Kills the node and waits until its ports are free. */
    void crash() throws InterruptedException {
        kill();
        awaitExit();
    }

    void signal(String name) throws IOException, InterruptedException {
        Commands.run("kill", "-s", name, Long.toString(pid()));
    }

    /** Ends the node, politely at first. */
    void stop() throws IOException, InterruptedException {
        if (isRunning()) {
            signal("CONT");
            terminate();
            awaitStopped();
        }
    }
}
