package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import starling.partition.FreePorts;
import starling.testing.Timing;

/** People whose network lets only TCP port 443 through: nginx has signaling and TURN there. */
@Tag("slow")
@Order(2)
@Tag("network")
@ExtendWith(Stage.Extension.class)
@EnabledIf(value = "starling.browser.ReverseProxy#hasNginx", disabledReason = "needs Debian's nginx and libnginx-mod-stream")
class Port443Test {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** About one on a busy machine, WebSocket and all; two to three for the first client of a node. */
    private static final Duration SET_UP_LIMIT = Duration.ofSeconds(10);
    private static final String HOST = "127.0.0.61";
    private static final String OPERATION = "Sora_20171010.GetStatsReport";
    private static final String API_CALL = """
            ({ path, operation }) =>
                fetch(path, { method: 'POST', headers: { 'x-sora-target': operation } }).then(({ status }) => status)""";

    @Test
    @Tag("trial")
    @Tag("network")
    void shouldCarryCallsButNothingOfTheApi(Stage stage) throws Exception {
        int port = FreePorts.freePorts(1, HOST);
        Backend backend = stage.closeAfterTest(new Backend(Port443Test::terms));
        NodeProcess node = stage.node("port-443", HOST, """
                signaling_loopback_address_only = true
                turn_tcp_port = %d
                turn_tls = true
                turn_tls_fqdn = turn.example.com
                turn_tls_port = %1$d
                auth_webhook_url = %s
                """.formatted(port, backend.url()));
        SiteCertificate certificate = new SiteCertificate();
        stage.closeAfterTest(
                new ReverseProxy.Setup(Directories.module().resolve("target/nginx"), certificate, HOST, HOST,
                        Map.of(443, port, 5000, node.address().signalingPort(), 3478, node.address().mediaPort(), 3000,
                                node.address().apiPort(),
                                8443, FreePorts.freePorts(1, HOST), 5349, FreePorts.freePorts(1, HOST)))
                        .nginx443());
        Browser browser = launchTrusting(stage, certificate);
        String site = "sfu.example.com:" + port;
        String channel = stage.channel();

        Participant ada = join(stage.participant(browser), channel, site, "turn_tls_only");
        Participant carol = join(stage.participant(browser), channel, site, "turn_tcp_only");

        assertMeet(ada, carol);
        assertEquals("relay tls, relay tcp", way(ada) + ", " + way(carol));

        // Two calls of two cost far less CPU time than one of four.
        String second = stage.channel();
        Participant bob = join(stage.participant(browser), second, site, "turn_tls_only");
        ada.leave();
        carol.leave();
        Page withoutTurn = browser.open(stage.pages().url());
        withoutTurn.call(IceTcpTest.TCP_ALONE);
        assertMeet(bob, join(new Participant(withoutTurn), second, site, "audio"));
        assertEquals("relay tls", way(bob));
        System.out.printf("set up through TURN with TLS in %d and %d ms, without in %d ms%n", ada.setUp().toMillis(),
                bob.setUp().toMillis(), carol.setUp().toMillis());
        Timing.judge(bob.setUp().compareTo(SET_UP_LIMIT) < 0, "set up in " + bob.setUp());
        assertTrue(node.operation(OPERATION, "").isObject(), "the API is there, but not for everybody");
        Page page = browser.open("https://" + site + "/");
        assertEquals("404 426", status(page, "/") + " " + status(page, "/signaling"));
        assertEquals("415 415", status(page, "/whip/lobby") + " " + status(page, "/whep/lobby"), "without an offer");
    }

    /** The node's JDK has TLS 1.2 switched off, since a page cannot see the version. */
    @Test
    @Tag("trial")
    @Tag("network")
    void shouldCarryACallOverTls13WithoutAProxy(Stage stage, @TempDir Path dir) throws Exception {
        SiteCertificate certificate = new SiteCertificate();
        certificate.writePemFiles(dir);
        Path security = Files.writeString(dir.resolve("security"), "jdk.tls.disabledAlgorithms=TLSv1.2");
        int port = FreePorts.freePorts(2, HOST);
        stage.node("tls-13", HOST, """
                tls_fullchain_file = %s/fullchain.pem
                tls_privkey_file = %1$s/privkey.pem
                signaling_tls_port = %d
                turn_tls = true
                turn_tls_fqdn = turn.example.com
                turn_tls_listen_port = %d
                auth_webhook_url = %s
                """.formatted(dir, port, port + 1, stage.closeAfterTest(new Backend(Port443Test::terms)).url()),
                List.of("env", "JDK_JAVA_OPTIONS=-Djava.security.properties=" + security));
        Browser browser = launchTrusting(stage, certificate);
        String channel = stage.channel();

        Participant ada = join(stage.participant(browser), channel, "sfu.example.com:" + port, "turn_tls_only");
        Participant bob = join(stage.participant(browser), channel, "sfu.example.com:" + port, "turn_tls_only");

        assertMeet(ada, bob);
        assertEquals("relay tls, relay tls", way(ada) + ", " + way(bob));
    }

    private static Browser launchTrusting(Stage stage, SiteCertificate certificate) throws Exception {
        return stage.launch("port-443", "--allow-loopback-in-peer-connection",
                "--host-resolver-rules=MAP *.example.com " + HOST,
                certificate.chromiumArgument());
    }

    /** @param way the only one that the node is to offer for media */
    private static Participant join(Participant participant, String channel, String site, String way) {
        return participant.join(Participant.options("sendrecv", channel, "wss://" + site + "/signaling").smallCamera()
                .authMetadata("\"" + way + "\""));
    }

    private static String terms(JsonNode question) {
        return "{\"allowed\":true,\"" + question.path("metadata").textValue() + "\":true}";
    }

    private static void assertMeet(Participant one, Participant other) {
        one.untilSees(other, 10, LIMIT);
        one.untilHears(other, LIMIT);
        other.untilSees(one, 10, LIMIT);
        other.untilHears(one, LIMIT);
    }

    private static String way(Participant participant) {
        JsonNode transport = participant.report().path("transport");
        return transport.path("from").textValue() + " " + transport.path("relayProtocol").textValue();
    }

    /** What a web page of that site gets if it calls the API at the path. */
    private static int status(Page page, String path) {
        return page.call(API_CALL, Driver.parameters().put("path", path).put("operation", OPERATION)).intValue();
    }
}
