package starling.browser;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import starling.partition.FreePorts;

/** A browser test's place on the {@link SharedStage}. What it opens here is closed after it. */
final class Stage implements AutoCloseable {
    private final SharedStage shared;
    private final List<AutoCloseable> closedAfterTest = new ArrayList<>();
    /** This test's Chromium; null until its first use. */
    private Browser browser;

    private Stage(SharedStage shared) {
        this.shared = shared;
    }

    /**
     * Each test has its own Chromium, because all pages of a browser share one camera: they get the size that the first page asked for,
     * and a camera that stalls would fail other tests too.
     */
    private synchronized Browser browser() {
        if (browser == null) {
            browser = launch("test", "--allow-loopback-in-peer-connection");
        }
        return browser;
    }

    /** Three nodes; a channel lives on one of them, to which the others redirect. */
    Cluster cluster() {
        return shared.cluster();
    }

    /**
     * Three nodes of which whichever is asked serves. Clients may write to each other, two of them have the focus with spotlight,
     * and who brings metadata gets it as the answer of the auth webhook.
     */
    Cluster spread() {
        return shared.spread();
    }

    /** A participant in the test's browser; closed after the test. */
    Participant participant() {
        return new Participant(page(shared.pages().url()));
    }

    /** Somebody in a browser of the test's own. */
    Participant participant(Browser in) {
        return new Participant(in.open(shared.pages().url()));
    }

    /** Where {@link #spread} expects a speech gateway, on 127.0.0.1. */
    int gatewayPort() {
        return shared.gatewayPort();
    }

    PageServer pages() {
        return shared.pages();
    }

    /** A page in the test's browser; closed after the test. */
    Page page(String url) {
        return closeAfterTest(browser().open(url));
    }

    /** A Chromium of the test's own; ended after the test. */
    Browser launch(String name, String... arguments) {
        return launch(Browser.Kind.CHROMIUM, name, arguments);
    }

    /** A browser of the test's own; ended after the test. */
    Browser launch(Browser.Kind kind, String name, String... arguments) {
        return closeAfterTest(shared.launch(kind, name, arguments));
    }

    /** The same in one of the namespaces of a {@link TestNetwork}. */
    Browser launchIn(String namespace, Browser.Kind kind, String name, String... arguments) throws IOException {
        Driver driver = closeAfterTest(Driver.start(List.of("ip", "netns", "exec", namespace)));
        return closeAfterTest(Browser.launch(driver, kind, name, arguments));
    }

    /**
     * A cluster of one node, ready for newcomers; ended after the test.
     *
     * @param name of its directory below target
     * @param more lines for its {@code sora.conf}
     */
    NodeProcess node(String name, String host, String more) throws IOException, InterruptedException {
        return node(name, host, more, List.of());
    }

    /** The same with a prefix before the node's command. */
    NodeProcess node(String name, String host, String more, List<String> prefix)
            throws IOException, InterruptedException {
        Path directory = Directories.module().resolve("target").resolve(name);
        Cluster.delete(directory);
        NodeProcess node = NodeProcess.start(new NodeAddress(1, host, FreePorts.freePorts(1, host),
                FreePorts.freePorts(1, host), FreePorts.freePorts(Cluster.PORTS, host),
                FreePorts.freePorts(NodeAddress.MEDIA_LOOPS, host), more), directory, Directories.root(), prefix);
        closeAfterTest(() -> {
            node.stop();
            node.awaitStopped();
        });
        node.awaitStarted();
        node.initCluster(List.of(node));
        node.awaitReady();
        return node;
    }

    /** A channel nobody has used. */
    String channel() {
        return shared.channel();
    }

    synchronized <T extends AutoCloseable> T closeAfterTest(T resource) {
        closedAfterTest.add(resource);
        return resource;
    }

    @Override
    public void close() {
        for (int i = closedAfterTest.size() - 1; i >= 0; i--) {
            try {
                closedAfterTest.get(i).close();
            } catch (Exception | AssertionError e) {
                // The test may have ended it already, or killed it.
                System.err.println("after the test: " + e.getMessage());
            }
        }
    }

    /** Gives a stage to each test that asks for it, setting up what is shared for the first. */
    static final class Extension implements ParameterResolver {
        private static final Namespace NAMESPACE = Namespace.create(Stage.class);

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Stage.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getStore(NAMESPACE).computeIfAbsent(Stage.class, test -> new Stage(shared(context)),
                    Stage.class);
        }

        private static SharedStage shared(ExtensionContext context) {
            @SuppressWarnings("unchecked")
            OneAttempt<SharedStage> setup = context.getRoot().getStore(NAMESPACE).computeIfAbsent(SharedStage.class,
                    all -> new OneAttempt<>(SharedStage::new), OneAttempt.class);
            return setup.get();
        }
    }
}
