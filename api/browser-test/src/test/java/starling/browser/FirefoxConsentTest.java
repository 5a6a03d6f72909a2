package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import starling.browser.LossyRelay.Direction;
import starling.core.stun.StunType;
import starling.partition.FreePorts;

/**
 * Firefox with the JavaScript SDK keeps its call when consent checks or their responses get lost. {@code -Dconsent.minutes} sets the time with
 * random loss, and {@code -Dconsent.tree} names another built source tree for the node.
 */
@NullMarked
@Tag("trial")
@Tag("network")
@Isolated("depends on Firefox's timers")
class FirefoxConsentTest {
    private static final String HOST = "127.0.0.2";
    private static final long SEED = 20_261_231;
    /** Without a response, the SDK hangs up after 22 s at the latest, and Firefox itself after 30 s. */
    private static final int FATAL_SECONDS = 35;

    /** @param leg {@code sender} or {@code receiver}: the client behind the relay */
    private record Call(String name, String leg, LossyRelay relay) {}

    private final List<AutoCloseable> open = new ArrayList<>();
    private NodeAddress address;
    private Page page;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "needs Firefox");
        Path directory = Directories.module().resolve("target/consent");
        Cluster.delete(directory);
        address = new NodeAddress(1, HOST, FreePorts.freePorts(1, HOST), FreePorts.freePorts(1, HOST),
                FreePorts.freePorts(Cluster.PORTS, HOST), FreePorts.freePorts(NodeAddress.MEDIA_LOOPS, HOST), "");
        NodeProcess node = NodeProcess.start(address, directory,
                Path.of(System.getProperty("consent.tree", Directories.root().toString())));
        open.add(node::kill);
        Driver driver = closeLater(Driver.start());
        page = closeLater(
                Browser.launch(driver, Browser.Kind.FIREFOX, "consent", "--allow-loopback-in-peer-connection"))
                .open(closeLater(PageServer.start()).url() + "audio.html");
        page.call("() => audio.useMicrophone()");
        node.awaitStarted();
        node.initCluster(List.of(node));
        node.awaitReady();
    }

    @AfterEach
    void stop() throws Exception {
        for (int i = open.size() - 1; i >= 0; i--) {
            open.get(i).close();
        }
    }

    @Test
    void shouldKeepCallsThatLoseChosenChecksOrResponses() throws IOException {
        Call responses = call("responses", "sender", false, 0);
        List<Call> checks = List.of(call("checks-websocket", "receiver", false, 0),
                call("checks-data-channel", "sender", true, 0));
        untilAllHear();

        responses.relay().lose(firstCopyOfEachResponse());
        for (Call call : checks) {
            call.relay().lose(checksOf(ice(call).at("/ufrags/0").textValue()));
        }
        watch(FATAL_SECONDS);

        assertAll(() -> assertKept(responses, 0), () -> assertKept(checks.get(0), 1),
                () -> assertKept(checks.get(1), 1));
        assertAudioFlows();
    }

    @Test
    void shouldKeepCallsWithRandomLoss() throws IOException {
        List<Call> calls = List.of(call("sender-websocket", "sender", false, 0.2),
                call("sender-data-channel", "sender", true, 0.2), call("receiver-websocket", "receiver", false, 0.2),
                call("receiver-data-channel", "receiver", true, 0.2));
        untilAllHear();

        calls.forEach(call -> call.relay().loseAgain());
        for (int minute = 1; minute <= Integer.getInteger("consent.minutes", 5); minute++) {
            watch(60);
            for (Call call : calls) {
                System.out.println("minute " + minute + ", " + call.name() + ": " + ice(call));
            }
        }

        assertAll(calls.stream().map(call -> () -> assertTrue(ice(call).get("open").booleanValue(),
                call.name() + " has ended, seed " + SEED)));
        assertAudioFlows();
    }

    private static BiPredicate<Direction, byte[]> firstCopyOfEachResponse() {
        Set<Long> seen = new HashSet<>();
        return (direction, datagram) -> {
            OptionalLong transaction = RtpInDatagram.transaction(datagram, StunType.BINDING_SUCCESS);
            return direction == Direction.DOWN && transaction.isPresent() && seen.add(transaction.getAsLong());
        };
    }

    /** All of the client's checks until an ICE restart. */
    private static BiPredicate<Direction, byte[]> checksOf(String ufrag) {
        return (direction, datagram) -> direction == Direction.UP
                && RtpInDatagram.transaction(datagram, StunType.BINDING_REQUEST).isPresent()
                && new String(datagram, StandardCharsets.ISO_8859_1).contains(ufrag);
    }

    private Call call(String name, String leg, boolean dataChannels, double loss) throws IOException {
        LossyRelay relay = closeLater(new LossyRelay(
                IntStream.range(0, NodeAddress.MEDIA_LOOPS)
                        .mapToObj(loop -> new InetSocketAddress(HOST, address.mediaPort() + loop)).toList(),
                LossyRelay.Impairment.bothWays(loss, 1, Duration.ofMillis(25).toNanos()), SEED + name.hashCode()));
        relay.loseNoMore();
        ObjectNode argument = Driver.parameters().put("name", name).put("url", address.signalingUrl())
                .put("channel", name).put("lossyLeg", leg).put("clearBytes", -1).put("dataChannels", dataChannels);
        relay.addresses().forEach(argument.putObject("turn")::put);
        page.call("(argument) => audio.callThroughNode(argument)", argument);
        return new Call(name, leg, relay);
    }

    private void untilAllHear() {
        page.call("() => audio.untilAllHear({ seconds: 60 })");
    }

    private JsonNode watch(int seconds) {
        return page.call("(argument) => audio.statsAfter(argument)", Driver.parameters().put("seconds", seconds));
    }

    private JsonNode ice(Call call) {
        return page.call("(argument) => audio.ice(argument)",
                Driver.parameters().put("name", call.name()).put("leg", call.leg()));
    }

    private void assertKept(Call call, int restarts) {
        JsonNode ice = ice(call);
        System.out.println(call.name() + ": " + ice);
        assertTrue(ice.get("open").booleanValue(), call.name() + " has ended: " + ice);
        assertEquals(restarts, ice.get("ufrags").size() - 1, call.name() + ", ICE restarts: " + ice);
    }

    private void assertAudioFlows() {
        JsonNode before = watch(0);
        JsonNode after = watch(3);
        after.fieldNames().forEachRemaining(name -> {
            String packets = "/" + name + "/received/packetsReceived";
            assertTrue(after.at(packets).longValue() > before.at(packets).longValue(), name + " has no audio");
        });
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        open.add(resource);
        return resource;
    }
}
