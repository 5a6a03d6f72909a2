package starling.media.engine.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.media.LocalTransport;

/** Clients over IPv6, with real sockets, at a node with two loops that takes IPv4 as well. */
@Tag("slow")
class Ipv6Test {
    private SocketCalls calls;

    @BeforeEach
    void start() throws IOException {
        calls = SocketCalls.overBoth(2);
    }

    @AfterEach
    void stop() {
        calls.close();
    }

    /** @param way {@code direct}, or what the client goes through TURN over; that relays to IPv4 whatever the client speaks */
    private static Wire open(LocalTransport offered, String way, boolean ipv6) throws IOException {
        if (way.equals("direct")) {
            return Wire.udp(offered.candidates().get(ipv6 ? 1 : 0));
        }
        InetSocketAddress server = offered.turnUrls().stream()
                .filter(url -> url.endsWith("transport=" + way) && url.startsWith("turn:[") == ipv6).map(Wire::server)
                .findFirst().orElseThrow();
        return way.equals("udp") ? new Wire.Turn(offered, server) : new Wire.SlowTcp(offered, server, 100_000);
    }

    private SocketClient join(String way, boolean ipv6) throws IOException {
        return calls.join(offered -> open(offered, way, ipv6));
    }

    @ParameterizedTest
    @CsvSource({"direct, false", "direct, true", "udp, false", "udp, true", "tcp, false", "tcp, true"})
    void shouldCarryMediaBetweenBothFamilies(String way, boolean fromIpv6) throws IOException {
        calls.call(join(way, fromIpv6), join(way, !fromIpv6));
    }
}
