package starling.cluster.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterPortAdviceTest {
    @ParameterizedTest
    @CsvSource({
            "127.0.0.1, 49010, 'ip_local_reserved_ports=49010-49020, or set cluster_listen_min_port below 32768 on all nodes'",
            "127.0.0.1, 9010, shows which", "192.0.2.1, 49010, 'correct node_name, DNS or /etc/hosts'"})
    void shouldEndWithTheRemedy(String address, int port, String remedy) {
        String advice = ClusterPortAdvice.of(new InetSocketAddress(address, port), port, port + 10);

        assertTrue(advice.endsWith(remedy), advice);
    }
}
