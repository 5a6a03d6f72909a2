package starling.partition.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The program behind scripts/formation-test. Nodes 1 to 3 are seeds, node 4 is behind NAT, and namespace 5 is outside of it. */
@NullMarked
@Command(name = "scripts/formation-test", mixinStandardHelpOptions = true, description = {
        "Real nodes: formation from seeds, names that get new addresses, and STUN behind NAT.",
        "Needs root, curl and coturn. Logs stay in target/formation-test.",
        "With RELEASE=DIR, a build of version 2026.1.0, one seed runs that version at first."})
public final class FormationScenarios extends Scenarios {
    private final Map<Integer, String> hosts = new HashMap<>();

    private FormationScenarios() {
        super(60);
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new FormationScenarios()).execute(arguments));
    }

    @Override
    List<NodeFiles> configure() {
        return Stream.of(1, 2, 3, 4).map(number -> node(number, List.of(name(1), name(2), name(3)))
                .with("node_name", "").with("listen_address", "").with("api_loopback_address_only", "")
                .with("cluster_signaling_url", "").with("cluster_api_url", "")).toList();
    }

    @Override
    void play() throws Exception {
        Files.writeString(directory.resolve("hosts"), "");
        for (int node = 1; node <= 4; node++) {
            assign(node, node);
            cluster.node(node)
                    .addJavaOption("-XX:+UseParallelGC -Djdk.net.hosts.file=" + directory.resolve("hosts"));
        }
        form();
        changeAddresses();
        purge();
        startBehindNat();
    }

    private void form() throws Exception {
        cluster.node(1).start();
        cluster.node(2).start();
        awaitLog("a node waits for its name", 1, "waiting up to");
        publish(1, 1);
        publish(2, 2);
        awaitLog("nothing forms while a seed is down", 1, "SEEDS-WAITING.*" + name(3) + " did not answer");
        publish(3, 3);
        String release = System.getenv().getOrDefault("RELEASE", "");
        if (!release.isEmpty()) {
            NodeFiles files = new NodeFiles(3, cluster.file(3).directory(), Path.of(release),
                    node(3, List.of()).with("node_name", name(3)).settings());
            files.write();
            NamespaceNode older = new NamespaceNode(files, namespaces + 3);
            older.addJavaOption("-Djdk.net.hosts.file=" + directory.resolve("hosts"));
            older.start();
            awaitLog("nor with a seed of the previous release", 1, "runs a version without");
            older.stop();
        }
        start(cluster.file(3));
        awaitSeeds("three nodes form a cluster");
    }

    private void changeAddresses() throws Exception {
        cluster.node(2).stop();
        assign(2, 22);
        start(cluster.file(2).with("node_name", name(2)));
        awaitLog("a node waits while its name has the old address", 2, "its host is " + cluster.file(2).host());
        publish(2, 22);
        awaitSeeds("a stopped node returns at a new address");
        run(3, "ip", "link set eth0 down");
        cluster.node(3).crash();
        assign(3, 23);
        publish(3, 23);
        cluster.node(3).start();
        awaitSeeds("a node whose machine vanished returns at a new address");
        checkCall(1, List.of(1, 22, 23), "");
    }

    private void purge() throws Exception {
        cluster.node(1).crash();
        Commands.run("rm", "-r", cluster.file(1).directory().resolve("data").toString());
        cluster.node(1).start();
        awaitLog("the first seed founds nothing after losing its disk", 1, "SEEDS-WAITING.*cluster purge");
        operate(2, "purge " + name(1));
        awaitSeeds("it registers itself after the purge");
        operate(2, "purge " + name(3) + " --force");
        awaitLog("a purged node stays out", 3, "SEEDS-WAITING.*was purged");
        cluster.node(3).stop();
    }

    private void startBehindNat() throws Exception {
        run("hub", "ip", "link set node5 nomaster", "addr add 203.0.113.7/24 dev node5");
        run(5, "ip", "addr flush dev eth0", "addr add 203.0.113.1/24 dev eth0");
        Files.writeString(Path.of("/proc/sys/net/ipv4/ip_forward"), "1");
        run("hub", "iptables", "-w -t nat -A POSTROUTING -o node5 -j MASQUERADE",
                "-w -t nat -A PREROUTING -i node5 -j DNAT --to-destination " + cluster.file(4).host(),
                "-w -A FORWARD -p udp --dport 3999 -j DROP");
        in(5, "turnserver",
                "-n --stun-only --no-cli --no-tls --no-dtls -L 203.0.113.1 -l stdout --pidfile turn.pid --db turn.db")
                .redirectErrorStream(true).redirectOutput(directory.resolve("turn.log").toFile()).start();
        start(cluster.file(4).with("stun_servers", "203.0.113.1:3999"));
        awaitLog("a node reports a silent STUN server", 4, "did not answer 3 requests");
        await("that stops its start", () -> !cluster.node(4).isRunning());
        start(cluster.file(4).with("stun_servers", "203.0.113.1").with("cluster_temporary_node", true));
        awaitLog("a node behind NAT finds its public address", 4, "ipv4_address = 203.0.113.7");
        await("a temporary node registers itself", () -> isReady(4));
        checkCall(5, List.of(), " --url=ws://203.0.113.7:5000/signaling");
        operate(4, "list");
    }

    private static String name(int node) {
        return "starling@starling-" + node + ".nodes.test";
    }

    private void start(NodeFiles files) throws IOException {
        files.write();
        cluster.node(files.number()).start();
    }

    private void assign(int node, int address) throws IOException, InterruptedException {
        run(node, "ip", "-4 addr flush dev eth0", "addr add " + NodeFiles.NETWORK + address + "/24 dev eth0",
                "link set eth0 up", "route replace default via " + NodeFiles.NETWORK + 254);
    }

    private void publish(int node, int address) throws IOException {
        hosts.put(node, NodeFiles.NETWORK + address + name(node).replace("starling@", " "));
        Files.move(Files.write(directory.resolve("hosts.next"), hosts.values()), directory.resolve("hosts"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void operate(int node, String command) throws IOException, InterruptedException {
        run(node, root.resolve("scripts/starling"), "cluster " + command + " --api http://127.0.0.1:3000/");
    }

    private boolean isReady(int node) throws IOException, InterruptedException {
        return in(node, "curl", "--noproxy * -fsm 2 -o /dev/null http://127.0.0.1:3000/ready").start().waitFor() == 0;
    }

    private void awaitSeeds(String text) throws Exception {
        await(text, () -> isReady(1) && isReady(2) && isReady(3));
    }

    private void awaitLog(String text, int node, String pattern) throws Exception {
        await(text, () -> count(node, "log/cluster.jsonl", pattern) + count(node, "console.log", pattern) > 0);
    }

    private void checkCall(int namespace, List<Integer> nodes, String url) throws IOException, InterruptedException {
        LoadRun call = load(namespace, "call" + namespace, nodes,
                "--senders 0 --receivers 0 --participants 3 --video-kbps 100 --seconds 2 --max-loss 0.05" + url);
        check(call.process().waitFor() == 0, "a call from namespace %d", namespace);
    }
}
