package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.testing.Timing;

/** Somebody on the way: behind a router that hides its addresses, changes its line, or lets no UDP through. */
@Tag("slow")
@Isolated("changes the addresses of this machine")
@ExtendWith(Stage.Extension.class)
@EnabledIf(value = "isPossible", disabledReason = "needs root, ip and iptables")
class RoamingTest {
    /** On a very busy machine 30 pictures took more than 15 s. */
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /**
     * Everything is back a second after the first check from the new address. When that comes is Chromium's to say: mostly within 2.5 s, later on
     * busy cores. After 10 s the SDK would give the call up.
     */
    private static final double LONGEST_GAP_MILLISECONDS = 9_000;
    /** This machine, as the phone sees it. */
    private static final String HOST = "10.79.0.1";

    static boolean isPossible() {
        return TestNetwork.isPossible("roaming");
    }

    @Test
    @Tag("network")
    void shouldCallOnFromAnotherAddress(Stage stage) throws Exception {
        Call call = new Call(stage);
        Participant phone = call.phone(true);
        phone.untilHeard("r.ways.includes('switched websocket')", LIMIT);
        Participant other = call.other();
        seeEachOtherThrough("move", call, phone, other);

        double seen = phone.longestGap(other);
        double shown = other.longestGap(phone);
        System.out.printf("still while the address changed: %.0f ms there, %.0f ms here%n", seen, shown);
        Timing.judge(Math.max(seen, shown) <= LONGEST_GAP_MILLISECONDS, seen + " ms there, " + shown + " ms here");
        for (Participant one : List.of(phone, other)) {
            assertFalse(one.report().get("notifications").toString().contains("connection.destroyed"), "one call");
        }
        other.leave();
        phone.untilHeard("r.ways.includes('connection.destroyed datachannel')", LIMIT);
    }

    /** Whoever comes anew from the new address neither waits for what is left at the old one, nor has it beside them for long. */
    @Test
    @Tag("trial")
    @Tag("network")
    void shouldComeAgainFromAnotherAddress(Stage stage) throws Exception {
        Call call = new Call(stage);
        Participant phone = call.phone(false);
        Participant other = call.other();
        other.untilSees(phone, 30, LIMIT);

        call.network.tell("move");
        phone.close();
        Participant again = call.phone(false);

        other.untilSees(again, 30, LIMIT);
        again.untilSees(other, 30, LIMIT);
        other.untilNotified("connection.destroyed", phone, Duration.ofSeconds(20));
    }

    /** No packet of the old connection gets through again, and the server misses it only later. */
    @Test
    @Tag("trial")
    @Tag("network")
    void shouldComeBackOnTheCallPageWhenTheNetworkDoes(Stage stage, @TempDir Path dir) throws Exception {
        TestNetwork network = stage.closeAfterTest(TestNetwork.add("roaming"));
        String page = stage.node("roaming", HOST, "api_loopback_address_only = false\n").address().callUrl();
        List<String> arguments = new ArrayList<>(List.of(FakeDevices.write(dir, "phone", 1).arguments()));
        arguments.add("--unsafely-treat-insecure-origin-as-secure=" + page);
        String[] trusting = arguments.toArray(String[]::new);
        Guest phone = Guest
                .at(stage.launchIn("starling-phone", Browser.Kind.CHROMIUM, "phone", trusting), page + "?channel=train")
                .join("Phone");
        Guest other = Guest.at(stage.launch("other", trusting), page + "?channel=train").join("Other").sees("Phone");

        network.tell("tunnel");
        other.seesMarked("Phone", "poor connection", true);
        phone.reader().reads("#notice", "Reconnecting");
        network.tell("move");
        long moved = System.nanoTime();
        network.tell("daylight");

        phone.isIn().sees("Other");
        other.sees("Phone").reader().reads("#count", "2");
        System.out.println("network back: on /call/ again after "
                + Duration.ofNanos(System.nanoTime() - moved).toMillis() + " ms");
    }

    @Test
    @Tag("trial")
    @Tag("network")
    void shouldGetAroundAFirewallThatDropsUdp(Stage stage) throws Exception {
        Call call = new Call(stage);
        call.network.tell("block-udp");

        Participant phone = call.phone(false);
        Participant other = call.other();

        phone.untilSees(other, 30, LIMIT);
        other.untilSees(phone, 30, LIMIT);
        System.out.printf("set up behind a firewall: %d ms%n", phone.setUp().toMillis());
        assertEquals("tcp", phone.report().at("/transport/relayProtocol").textValue());
    }

    /** A firewall, or a VPN that comes up, in the middle of a call. Firefox sends by the dead path until ICE begins anew. */
    @ParameterizedTest
    @EnumSource(Browser.Kind.class)
    @Tag("trial")
    @Tag("network")
    void shouldCallOnWhenUdpDies(Browser.Kind kind, Stage stage) throws Exception {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        Call call = new Call(stage, kind);
        Participant phone = call.phone(false);
        Participant other = call.other();

        seeEachOtherThrough("block-udp", call, phone, other);

        System.out.printf("%s: still while UDP died: %.0f ms there, %.0f ms here%n", kind, phone.longestGap(other),
                other.longestGap(phone));
        assertFalse(other.report().get("notifications").toString().contains("connection.destroyed"), "one call");
    }

    /** Both do, before this happens to the phone's network and afterwards. */
    private static void seeEachOtherThrough(String event, Call call, Participant phone, Participant other) {
        phone.untilSees(other, 30, LIMIT);
        other.untilSees(phone, 30, LIMIT);
        int framesThere = phone.frames(other);
        int framesHere = other.frames(phone);

        call.network.tell(event);

        phone.untilSees(other, framesThere + 45, LIMIT);
        other.untilSees(phone, framesHere + 45, LIMIT);
    }

    /** A phone in its network, and somebody outside. */
    private static final class Call {
        private final Stage stage;
        private final TestNetwork network;
        private final String page;
        private final Browser browser;
        private final String channel;
        private final String url;

        Call(Stage stage) throws Exception {
            this(stage, Browser.Kind.CHROMIUM);
        }

        /** @param kind of the phone's browser */
        Call(Stage stage, Browser.Kind kind) throws Exception {
            this.stage = stage;
            network = stage.closeAfterTest(TestNetwork.add("roaming"));
            url = stage.node("roaming", HOST, "api_loopback_address_only = false\n").address().signalingUrl();
            page = stage.closeAfterTest(PageServer.start(HOST)).url(HOST);
            String[] trusting = kind == Browser.Kind.CHROMIUM
                    ? new String[]{"--unsafely-treat-insecure-origin-as-secure=" + page}
                    : new String[0];
            browser = stage.launchIn("starling-phone", kind, "phone", trusting);
            channel = stage.channel();
        }

        /** @param ignoring calls on without a WebSocket, and so over UDP alone: a connection over TCP ends with its address */
        Participant phone(boolean ignoring) {
            Participant.Join join = Participant.options("sendrecv", channel, url);
            return new Participant(browser.open(page)).join(ignoring ? join.dataChannels(true).turnOver("udp") : join);
        }

        Participant other() {
            return stage.participant().join(Participant.options("sendrecv", channel, url));
        }
    }
}
