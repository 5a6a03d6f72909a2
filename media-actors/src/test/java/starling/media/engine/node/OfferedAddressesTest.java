package starling.media.engine.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.ice.IceTimers;
import starling.core.settings.MediaIpv6;
import starling.core.settings.SenderLimits;
import starling.core.settings.TurnTcpSettings;
import starling.media.engine.EngineSettings;

class OfferedAddressesTest {
    private static final TurnTcpSettings TCP = new TurnTcpSettings(true, 3478, true, 80, true,
            Optional.of("tls.example.com"), 443);

    private static OfferedAddresses offered(String ipv4, String ipv6, String turnFqdn) throws UnknownHostException {
        InetAddress address = InetAddress.getByName(ipv4);
        Optional<MediaIpv6> other = ipv6 == null
                ? Optional.empty()
                : Optional.of(new MediaIpv6(InetAddress.getByName("::1"), InetAddress.getByName(ipv6)));
        return new OfferedAddresses(new EngineSettings(address, address, 1, 0, true, "starling", IceTimers.DEFAULT, 1,
                Optional.empty(), Optional.ofNullable(turnFqdn), SenderLimits.STANDARD, Optional.of(TCP), other), 3478,
                0);
    }

    /** Browsers complain about more than five. */
    @ParameterizedTest
    @CsvSource({
            "192.0.2.1, 2001:db8::1, , 192.0.2.1:9 [2001:db8::1]:9 192.0.2.1:80 [2001:db8::1]:80 tls.example.com:443",
            "192.0.2.1, , , 192.0.2.1:9 192.0.2.1:80 tls.example.com:443",
            "192.0.2.1, 2001:db8::1, a.example, a.example:9 a.example:80 tls.example.com:443",
            "127.0.0.1, 2001:db8::1, , [2001:db8::1]:9 [2001:db8::1]:80 tls.example.com:443",
            "127.0.0.1, ::1, , 127.0.0.1:9 [::1]:9 127.0.0.1:80 [::1]:80 tls.example.com:443"})
    void shouldOfferTheTurnServerOnceForEachWay(String ipv4, String ipv6, String turnFqdn, String hosts)
            throws Exception {
        assertEquals(List.of(hosts.split(" ")), offered(ipv4, ipv6, turnFqdn).turnUrls(9).stream()
                .map(url -> url.replaceAll("turns?:(.*)\\?.*", "$1")).toList());
    }

    @ParameterizedTest
    @CsvSource({"true, 80, 3478, true, [/192.0.2.1:80]", "true, 0, 3478, true, [/192.0.2.1:3478]",
            "false, 80, 3478, true, []", "true, 80, 0, true, []", "true, 80, 3478, false, []"})
    void shouldHaveATcpCandidateWhereTurnOverTcpIsOffered(boolean offered, int told, int bound, boolean hostCandidate,
            String candidates) throws Exception {
        InetAddress address = InetAddress.getByName("192.0.2.1");
        TurnTcpSettings tcp = new TurnTcpSettings(offered, bound, false, told, true, Optional.empty(), 443);
        EngineSettings settings = new EngineSettings(address, address, 1, 0, hostCandidate, "starling",
                IceTimers.DEFAULT, 1, Optional.empty(), Optional.empty(), SenderLimits.STANDARD, Optional.of(tcp),
                Optional.empty());

        assertEquals(candidates, new OfferedAddresses(settings, bound, 5349).tcpCandidates().toString());
    }

    /** Who comes through TURN needs it, whichever family that is reached by. */
    @Test
    void shouldAlwaysHaveAnIpv4Candidate() throws Exception {
        assertEquals("[/127.0.0.1:9, /[2001:db8:0:0:0:0:0:1]:9]",
                offered("127.0.0.1", "2001:db8::1", null).candidates(9).toString());
    }
}
