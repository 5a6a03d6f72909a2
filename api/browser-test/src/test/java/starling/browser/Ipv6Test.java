package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** People whose browsers reach a node's TURN server over IPv6 alone. */
@Tag("slow")
@Order(2)
@ExtendWith(Stage.Extension.class)
class Ipv6Test {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String HOST = "127.0.0.51";

    @Test
    @Tag("trial")
    @Tag("network")
    void shouldSeeAndHearEachOtherOverUdpAndTcp(Stage stage) throws Exception {
        NodeProcess node = stage.node("ipv6", HOST, "ipv6 = true\nipv6_address = ::1\n");
        Participant.Join join = Participant.options("sendrecv", stage.channel(), node.address().signalingUrl())
                .smallCamera().turnAt("[::1]");
        Participant udp = stage.participant().join(join.turnOver("udp"));
        Participant tcp = stage.participant().join(join.turnOver("tcp"));

        assertReceives(udp, "udp", tcp);
        assertReceives(tcp, "tcp", udp);
    }

    private static void assertReceives(Participant receiver, String protocol, Participant sender) {
        JsonNode seen = receiver.untilSees(sender, 30, LIMIT);
        receiver.untilHears(sender, LIMIT);

        assertEquals("relay " + protocol, seen.at("/transport/from").textValue() + " "
                + seen.at("/transport/relayProtocol").textValue());
    }
}
