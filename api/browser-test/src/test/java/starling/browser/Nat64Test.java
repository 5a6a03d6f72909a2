package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** Somebody whose network has only IPv6, as many mobile ones, and reaches a node that has only IPv4 through NAT64. */
@Tag("trial")
@Tag("network")
@Isolated("changes the addresses of this machine")
@ExtendWith(Stage.Extension.class)
@EnabledIf(value = "isPossible", disabledReason = "needs root, ip, tayga and /dev/net/tun")
class Nat64Test {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** This machine, and what DNS64 makes of its address for the other network. */
    private static final String IPV4 = "10.78.0.1";
    private static final String IPV6 = "[fd78:64::10.78.0.1]";
    private static final String NAMES = "--host-resolver-rules=MAP *.example.com ";

    static boolean isPossible() {
        return TestNetwork.isPossible("nat64");
    }

    @Test
    void shouldSeeAndHearEachOther(Stage stage) throws Exception {
        stage.closeAfterTest(TestNetwork.add("nat64"));
        NodeProcess node = stage.node("nat64", IPV4,
                "api_loopback_address_only = false\nturn_fqdn = turn.example.com\n");
        PageServer pages = stage.closeAfterTest(PageServer.start(IPV4));
        String page = pages.url("pages.example.com");
        Browser inside = stage.launchIn("starling-ipv6", Browser.Kind.CHROMIUM, "ipv6", NAMES + IPV6,
                "--unsafely-treat-insecure-origin-as-secure=" + page);
        Browser outside = stage.launch("ipv4", NAMES + IPV4);
        Participant.Join join = Participant.options("sendrecv", stage.channel(),
                node.address().signalingUrl().replace(IPV4, "sfu.example.com"));

        Participant ada = new Participant(inside.open(page)).join(join);
        Participant bob = stage.participant(outside).join(join);

        ada.untilSees(bob, 10, LIMIT);
        ada.untilHears(bob, LIMIT);
        bob.untilSees(ada, 10, LIMIT);
        bob.untilHears(ada, LIMIT);
        assertEquals("relay", ada.report().at("/transport/from").textValue());
    }
}
