package starling.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.settings.IpLiteral;

class NodeAddressCheckTest {
    private static final Map<String, String> HOSTS = Map.of("debian", "127.0.1.1", "six", "::1", "localhost",
            "127.0.0.1", "one", "192.0.2.1", "two", "192.0.2.2");
    private static final NodeAddressCheck CHECK = new NodeAddressCheck(
            host -> IpLiteral.parse(HOSTS.getOrDefault(host, host)));

    @ParameterizedTest
    @CsvSource({"a@debian, true", "a@six, true", "a@one, false", "a@unknown, false", "a@localhost, false",
            "a@127.0.0.2, false"})
    void shouldWarnOnlyOfAMachineNameOnLoopback(String name, boolean warns) {
        assertEquals(warns, CHECK.loopbackWarning(new NodeName(name)).isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "a@debian    | b@two       | loopback address 127.0.1.1     | map debian to it in /etc/hosts",
            "a@debian    | b@127.0.0.2 | loopback address 127.0.1.1     | map debian to it in /etc/hosts",
            "a@six       | b@two       | loopback address [::1]         | map six to it in /etc/hosts",
            "a@127.0.0.1 | b@192.0.2.2 | loopback address 127.0.0.1     | network address in node_name",
            "a@localhost | b@two       | loopback address 127.0.0.1     | network address in node_name",
            "a@one       | b@debian    | 127.0.1.1:49011, a loopback    | correct /etc/hosts here, or node_name there",
            "a@one       | b@two       | own name to 127.0.1.1          | use IP addresses in node_name",
            "a@one       | b@192.0.2.2 | own name to 127.0.1.1          | use IP addresses in node_name",
            "a@one       | b@unknown   | unknown does not resolve on a@ | use an IP address in node_name",
            "a@192.0.2.1 | b@192.0.2.2 | tried 192.0.2.2:49011          | from 192.0.2.1",
            "a@127.0.0.1 | b@127.0.0.2 | tried 127.0.0.2:49011          | from 127.0.0.1"})
    void shouldExplainWhyAPeerIsUnreachable(String self, String peer, String cause, String end) {
        NodeName name = new NodeName(self);

        String advice = CHECK.unreachable(name, new InetSocketAddress(address(name.address()), 49011),
                new NodeName(peer));

        assertTrue(advice.contains(cause) && advice.endsWith(end), advice);
    }

    @Test
    void shouldWarnOfARelayAddressThatIsNotTheOneOfTheName() {
        NodeName peer = new NodeName("b@two");

        assertEquals(Optional.empty(), CHECK.relayWarning(peer, address("192.0.2.2")));
        String warning = CHECK.relayWarning(peer, address("10.0.0.2")).orElseThrow();
        assertTrue(warning.startsWith("two is 192.0.2.2 here, but 10.0.0.2 on its own machine"), warning);
    }

    private static InetAddress address(String host) {
        return CHECK.resolver().apply(host).orElseThrow();
    }
}
