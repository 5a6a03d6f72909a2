package starling.api.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.cluster.node.NodeAddressCheck;
import starling.core.conf.SettingWarning;
import starling.core.conf.SettingsReader;
import starling.core.settings.IpLiteral;
import starling.core.settings.NodeSettings;
import starling.partition.FreePorts;

class EnvironmentTest {
    /** Half a letter is what no locale has. */
    @Test
    void shouldSayWhatToSetForNamesThatTheLocaleCannotWrite() {
        InvalidPathException refusal = assertThrows(InvalidPathException.class, () -> Path.of("gr\ud800"));

        assertTrue(StartException.of(refusal).getMessage().endsWith("(expected: LC_ALL=C.UTF-8 in the environment)"));
    }

    private static NodeSettings clusterNode(String lines) throws Exception {
        return SettingsReader.read("""
                signaling_port = 0
                api_port = 0
                cluster_signaling_url = ws://127.0.0.1:5000/signaling
                cluster_api_url = http://127.0.0.1:3000/
                """ + lines, "1").settings();
    }

    @Test
    void shouldWarnOfAHostNameOnLoopbackOnlyInACluster() throws Exception {
        NodeAddressCheck debian = new NodeAddressCheck(host -> IpLiteral.parse("127.0.1.1"));

        assertEquals(Optional.empty(), Environment.nodeNameWarning(clusterNode("node_name = a@sfu1"), debian));
        assertEquals(Optional.of("NODE-ADDRESS-LOOPBACK"), Environment
                .nodeNameWarning(clusterNode("node_name = a@sfu1\ncluster = true"), debian).map(SettingWarning::tag));
    }

    /** A DNS client or a browser can be given the relay's port, and then lets go of it again. */
    @Test
    void shouldExplainATakenRelayPortAndAllowAnotherStart() throws Exception {
        int port = FreePorts.freePorts(11, 1);
        NodeSettings settings = clusterNode(
                "node_name = a@127.0.0.1\ncluster = true\ncluster_listen_min_port = " + port);
        try (DatagramSocket taken = new DatagramSocket(port + 2, InetAddress.getByName("127.0.0.1"))) {
            Environment.checkPorts(settings, Optional.empty(), 2);

            StartException refusal = assertThrows(StartException.class,
                    () -> Environment.checkPorts(settings, Optional.empty(), 3));

            assertTrue(refusal.getMessage().contains("Another socket holds 127.0.0.1:" + taken.getLocalPort()),
                    refusal.getMessage());
            assertTrue(refusal.mayPass());
        }
    }

    /** TLS is for clients elsewhere, whoever may come without it. */
    @Test
    void shouldTryTheTlsPortWhereItWillListen() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.5"))) {
            NodeSettings settings = SettingsReader.read("""
                    listen_address = 0.0.0.0
                    signaling_port = 0
                    signaling_loopback_address_only = true
                    api_port = 0
                    signaling_tls_port = %d
                    tls_fullchain_file = fullchain.pem
                    tls_privkey_file = privkey.pem
                    """.formatted(taken.getLocalPort()), "1").settings();

            StartException refusal = assertThrows(StartException.class,
                    () -> Environment.checkPorts(settings, Optional.empty(), 1));

            assertEquals("signaling_tls_port", refusal.getMessage().replaceAll(" .*", ""));
        }
    }
}
