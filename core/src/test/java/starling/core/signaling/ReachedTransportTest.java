package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.LocalTransport;
import starling.core.terms.AuthAnswerTest;
import starling.core.terms.ReachOverrides;

class ReachedTransportTest {
    private static final String ADDRESSES = "turn:192.0.2.1:1?transport=udp turn:[2001:db8::1]:1?transport=udp"
            + " turn:192.0.2.1:2?transport=tcp turn:[2001:db8::1]:2?transport=tcp turns:a.example:3?transport=tcp";
    private static final String NAME = "turn:a.example:1?transport=udp";

    private static LocalTransport transport(String urls) {
        return new LocalTransport("ufrag", "password", "AB",
                List.of(new InetSocketAddress("192.0.2.1", 1), new InetSocketAddress("2001:db8::1", 1)),
                List.of(new InetSocketAddress("192.0.2.1", 2)), List.of(urls.split(" ")), "user", "secret");
    }

    private static LocalTransport reached(String urls, String items) {
        return ReachedTransport.of(transport(urls), AuthAnswerTest.allowed(items.replace('\'', '"')).reached());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "'ipv4_address':'192.0.2.9' | 192.0.2.9:1 [2001:db8::1]:1 192.0.2.9:2 [2001:db8::1]:2 a.example:3",
            "'ipv6_address':'2001:db8::9' | 192.0.2.1:1 [2001:db8::9]:1 192.0.2.1:2 [2001:db8::9]:2 a.example:3",
            "'turn_fqdn':'b.example' | b.example:1 b.example:2 a.example:3",
            "'turn_tls_fqdn':'b.example' | 192.0.2.1:1 [2001:db8::1]:1 192.0.2.1:2 [2001:db8::1]:2 b.example:3",
            "'turn_fqdn':'b.example','ipv4_address':'192.0.2.9' | b.example:1 b.example:2 a.example:3",
            "'turn_tcp_only':true | 192.0.2.1:2 [2001:db8::1]:2", "'turn_tls_only':true | a.example:3",
            "'turn_tcp_only':true,'turn_tls_only':true | 192.0.2.1:2 [2001:db8::1]:2 a.example:3",
            "'turn_tcp_only':true,'turn_fqdn':'b.example' | b.example:2",
            "'turn_tcp_only':false | 192.0.2.1:1 [2001:db8::1]:1 192.0.2.1:2 [2001:db8::1]:2 a.example:3"})
    void shouldNameTheTurnServerAsTheClientReachesIt(String items, String hosts) {
        assertEquals(List.of(hosts.split(" ")), reached(ADDRESSES, items).turnUrls().stream()
                .map(url -> url.replaceAll("turns?:(.*)\\?.*", "$1")).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "'ipv4_address':'192.0.2.9','ipv6_address':'::9' | turn:192.0.2.9:1?transport=udp turn:[::9]:1?transport=udp",
            "'ipv6_address':'::9' | turn:a.example:1?transport=udp turn:[::9]:1?transport=udp",
            "'turn_tcp_only':true | turn:a.example:1?transport=udp",
            "'turn_tls_only':true | turn:a.example:1?transport=udp"})
    void shouldLeaveAWayToANodeThatHasOne(String items, String urls) {
        assertEquals(Arrays.asList(urls.split(" ")), reached(NAME, items).turnUrls());
    }

    @Test
    void shouldAddCandidatesToTheNodesOwn() {
        assertEquals(
                List.of(new InetSocketAddress("192.0.2.9", 1), new InetSocketAddress("2001:db8::9", 1),
                        new InetSocketAddress("192.0.2.1", 1), new InetSocketAddress("2001:db8::1", 1)),
                reached(NAME, "'ipv4_address':'192.0.2.9','ipv6_address':'2001:db8::9'").candidates());
        assertEquals(List.of(new InetSocketAddress("192.0.2.9", 2), new InetSocketAddress("192.0.2.1", 2)),
                reached(NAME, "'ipv4_address':'192.0.2.9'").tcpCandidates());
        LocalTransport own = transport(NAME);
        assertSame(own, ReachedTransport.of(own, ReachOverrides.NONE));
    }
}
