package starling.browser;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Anna, Ben and Cem, each with a browser of their own, and a cluster of two nodes, all on lines that can be made bad ones. */
final class Neighbours implements Scene.Place, AutoCloseable {
    private static final int NODES = 2;
    /** Everybody sends as much as they ask for, whichever node they come to; the application's answers come with them. */
    private static final String SETTINGS = """
            api_loopback_address_only = false
            cluster_affinity = false
            multistream_auto_sharing_video_bit_rate = false
            auth_webhook_url = %s
            """;

    private final List<AutoCloseable> closedLast = new ArrayList<>();
    private final Map<String, Browser> browsers = new LinkedHashMap<>();
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final Lines lines;
    private final String page;

    Neighbours(Path directory) throws IOException, InterruptedException {
        Cluster.delete(directory);
        lines = keep(new Lines());
        page = keep(PageServer.start(Lines.HOST)).url(Lines.HOST);
        Backend backend = keep(new Backend(Lines.HOST, question -> question.path("metadata").isObject()
                ? question.path("metadata").toString()
                : "{\"allowed\":true}"));
        for (int number = 1; number <= NODES; number++) {
            // In a namespace of its own every port is free.
            NodeAddress address = new NodeAddress(number, "10.80." + number + ".2", 5000, 3000, 49_010, 20_000,
                    SETTINGS.formatted(backend.url()));
            NodeProcess node = NodeProcess.start(address, directory.resolve("node" + number), Directories.root(),
                    Lines.in("node" + number));
            nodes.add(node);
            keep(() -> {
                node.stop();
                node.awaitStopped();
            });
        }
        for (String name : Scene.NAMES) {
            FakeDevices devices = FakeDevices.write(directory, name, name.hashCode());
            List<String> arguments = new ArrayList<>(List.of(devices.arguments()));
            arguments.add("--unsafely-treat-insecure-origin-as-secure=" + page);
            Driver driver = keep(Driver.start(Lines.in(line(name))));
            browsers.put(name,
                    Browser.launch(driver, Browser.Kind.CHROMIUM, name, arguments.toArray(String[]::new)));
        }
        formCluster();
    }

    private void formCluster() throws IOException, InterruptedException {
        for (NodeProcess node : nodes) {
            node.awaitStarted();
        }
        nodes.get(0).initCluster(List.of(nodes.get(0)));
        nodes.get(0).awaitReady();
        nodes.get(1).register(nodes.get(0));
        for (NodeProcess node : nodes) {
            node.awaitConnected(NODES);
            node.awaitReady();
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        closedLast.add(0, resource);
        return resource;
    }

    /** Somebody's line. */
    static String line(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    static String line(NodeProcess node) {
        return "node" + node.address().number();
    }

    @Override
    public Lines lines() {
        return lines;
    }

    @Override
    public List<NodeProcess> nodes() {
        return nodes;
    }

    @Override
    public Browser browser(String name) {
        return browsers.get(name);
    }

    @Override
    public Participant open(String name) {
        return new Participant(browser(name).open(page));
    }

    @Override
    public void film(Participant.Join join) {
        join.camera(FakeDevices.WIDTH, FakeDevices.HEIGHT, FakeDevices.FRAMES_PER_SECOND);
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable resource : closedLast) {
            resource.close();
        }
    }
}
