package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static starling.browser.MatrixClient.Signaling.WEBSOCKET;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import starling.partition.FreePorts;

/** A call in each engine through each proxy sample. The proxy reaches the node by loopback, and the clients are in another network. */
@Isolated("changes the addresses of this machine")
@Tag("trial")
@Tag("network")
@ExtendWith(Stage.Extension.class)
class ProxySamplesTest {
    /** This machine as the clients see it. */
    private static final String HOST = "10.79.0.1";
    /** The clients' NAT. */
    private static final String CLIENTS = "10.79.0.2";
    private static final String NAMESPACE = "starling-phone";
    private static final String HAPROXY_443 = "haproxy-443.cfg.sample";

    @TempDir
    Path dir;
    private final Queue<JsonNode> authRequests = new ConcurrentLinkedQueue<>();
    private SiteCertificate certificate;
    private Stage stage;
    private TestNetwork network;
    private PageServer pages;
    private Map<Integer, Integer> ports;

    @BeforeEach
    void addNetwork(Stage given) throws Exception {
        assumeTrue(TestNetwork.isPossible("roaming"), "needs root, ip and iptables");
        assumeTrue(
                ReverseProxy.hasNginx() && ReverseProxy.hasHaproxy() && Engine.FIREFOX.isInstalled()
                        && Engine.NATIVE.isInstalled(),
                "needs nginx, libnginx-mod-stream, HAProxy, Firefox and the Python SDK");
        stage = given;
        network = stage.closeAfterTest(TestNetwork.add("roaming"));
        pages = stage.closeAfterTest(PageServer.start(HOST));
        certificate = new SiteCertificate();
        certificate.writePemFiles(dir);
    }

    @Test
    void shouldCarryCallsThroughNginxOnPort443() throws Exception {
        startNode(settingsOf("nginx-443.conf.sample"));
        stage.closeAfterTest(proxy().nginx443());

        callOverPort443();
    }

    @Test
    void shouldCarryCallsThroughHaproxyOnPort443() throws Exception {
        startNode(settingsOf(HAPROXY_443));
        stage.closeAfterTest(proxy().haproxy(ReverseProxy.sample(HAPROXY_443)));

        callOverPort443();
    }

    @Test
    void shouldCarryCallsThroughHaproxyWithoutTheProxyProtocol() throws Exception {
        startNode(settingsOf(HAPROXY_443).replaceAll(".*proxy_protocol.*", ""));
        stage.closeAfterTest(proxy().haproxy(ReverseProxy.sample(HAPROXY_443).replace(" send-proxy-v2", "")));

        callOverPort443();
    }

    /** nginx sends version 1 of the header. */
    @Test
    void shouldCarryCallsThroughNginxWithTheProxyProtocol() throws Exception {
        startNode(settingsOf(HAPROXY_443));
        stage.closeAfterTest(proxy().nginx("""
                stream {
                    map $ssl_preread_protocol $target { "" 127.0.0.1:3478; default 127.0.0.1:8443; }
                    server { listen 443; ssl_preread on; proxy_protocol on; proxy_pass $target; }
                }"""));

        callOverPort443();
    }

    @Test
    void shouldCarrySignalingThroughNginx() throws Exception {
        startNode("");
        stage.closeAfterTest(proxy().nginx("http { include /etc/nginx/conf.d/starling.conf; }"));

        callWithDirectMedia();
    }

    @Test
    void shouldCarrySignalingThroughHaproxy() throws Exception {
        startNode("");
        stage.closeAfterTest(proxy().haproxy(ReverseProxy.sample("haproxy.cfg.sample")
                .replaceAll("10\\.0\\.0\\.[12]:5000", "127.0.0.1:5000")
                .replace("port 3000", "port " + ports.get(3000))));

        callWithDirectMedia();
    }

    /** The lines for {@code sora.conf} in a sample's first comment. */
    private static String settingsOf(String sample) throws Exception {
        return ReverseProxy.sample(sample).lines().filter(line -> line.matches("# {5}\\w+ = \\S+"))
                .map(line -> line.substring(1).strip()).collect(Collectors.joining("\n", "", "\n"));
    }

    private void startNode(String settings) throws Exception {
        Backend backend = stage.closeAfterTest(new Backend(request -> {
            authRequests.add(request);
            return request.path("metadata").isObject() ? request.get("metadata").toString() : "{\"allowed\":true}";
        }));
        int tls = FreePorts.freePorts(2, HOST);
        NodeAddress node = stage.node("proxy-samples", HOST, SharedStage.PATIENT
                + settings.replace("8443", String.valueOf(tls)).replace("/etc/starling", dir.toString()) + """
                        listen_address = 0.0.0.0
                        ipv4_address = %s
                        api_loopback_address_only = false
                        auth_webhook_url = %s
                        """.formatted(HOST, backend.url())).address();
        ports = Map.of(443, 443, 5000, node.signalingPort(), 3000, node.apiPort(), 3478, node.mediaPort(), 8443, tls,
                5349, tls + 1);
    }

    private ReverseProxy.Setup proxy() {
        return new ReverseProxy.Setup(dir.resolve("proxy"), certificate, HOST, "127.0.0.1", ports);
    }

    private void callOverPort443() throws Exception {
        network.tell("only-tcp", "443," + URI.create(pages.url()).getPort());
        Engine.Running firefox = start(Engine.FIREFOX);
        call(firefox, "tls", "tcp");
        // Without TURN, as after a migration. Chromium ignores a candidate with a private address and port 443.
        firefox.page().call(IceTcpTest.TCP_ALONE);
        call(firefox, "", "");
        call(start(Engine.CHROMIUM), "tls", "tcp");
        call(start(Engine.NATIVE), "tls", "tcp");
    }

    private void callWithDirectMedia() throws Exception {
        for (Engine engine : List.of(Engine.FIREFOX, Engine.CHROMIUM, Engine.NATIVE)) {
            call(start(engine), "", "");
        }
        assertEquals(Set.of(CLIENTS),
                authRequests.stream().map(request -> request.path("x_forwarded_for").asText())
                        .collect(Collectors.toSet()));
    }

    private Engine.Running start(Engine engine) throws Exception {
        return switch (engine) {
            case FIREFOX -> engine.start(stage, NAMESPACE, pages, firefox());
            case NATIVE -> engine.start(stage, NAMESPACE, pages, python());
            default -> engine.start(stage, NAMESPACE, pages, "--host-resolver-rules=MAP *.example.com " + HOST,
                    certificate.chromiumArgument());
        };
    }

    /** The SDK asks the system's resolver, so it gets a hosts file of its own, in a private mount namespace. */
    private Path python() throws Exception {
        Path hosts = Files.writeString(dir.resolve("hosts"), HOST + " sfu.example.com turn.example.com\n");
        return script("python", """
                #!/bin/sh
                exec unshare --mount sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' %s %s "$@"
                """.formatted(hosts, Engine.NATIVE.executable()));
    }

    /** Adds to the profile that the driver creates. The driver lets Firefox accept loopback addresses, which a user's Firefox does not. */
    private Path firefox() throws Exception {
        return script("firefox", """
                #!/bin/sh
                for word; do [ "$last" != --profile ] || profile=$word; last=$word; done
                echo 'user_pref("media.peerconnection.ice.loopback", false);' >>"$profile/user.js"
                echo 'user_pref("network.dns.forceResolve", "%s");' >>"$profile/user.js"
                for host in %1$s sfu.example.com turn.example.com; do
                    echo "$host:443:\tOID.2.16.840.1.101.3.4.2.1\t%s\t" >>"$profile/cert_override.txt"
                done
                exec %s "$@"
                """.formatted(HOST, certificate.fingerprint(), Engine.FIREFOX.executable()));
    }

    private Path script(String name, String text) throws Exception {
        return Files.setPosixFilePermissions(Files.writeString(dir.resolve(name), text),
                PosixFilePermissions.fromString("rwx------"));
    }

    /** @param turn for each client, the only TURN transport that it is offered; empty: all */
    private void call(Engine.Running process, String... turn) {
        try (MatrixCall call = new MatrixCall(stage.channel())) {
            for (String transport : turn) {
                MatrixClient client = call.join("client-" + transport, process, WEBSOCKET,
                        "wss://" + HOST + "/signaling", connect -> connect.putObject("metadata").put("allowed", true)
                                .put("turn_tls_only", transport.equals("tls"))
                                .put("turn_tcp_only", transport.equals("tcp")));
                if (!transport.isEmpty()) {
                    assertEquals(transport, client.await("a path", report -> report.at("/path/turn").isTextual())
                            .at("/path/turn").asText(), client.toString());
                }
            }
            call.awaitMedia("the joins");
        }
    }
}
