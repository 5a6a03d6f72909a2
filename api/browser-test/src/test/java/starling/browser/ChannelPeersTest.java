package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.datachannel.ChannelOffer;
import starling.media.engine.MediaCloseReason;

/** Our data channels, and SCTP below them, against those of others: a media node alone sends back what they send. */
@Tag("trial")
@Tag("signaling")
class ChannelPeersTest {
    private static final long SEED = 20_261_219;
    private static final double LOSS = 0.03;
    private static final int LIMIT_MILLIS = 60_000;
    private static final int CHANNELS = 3;

    private static final Map<Peer, Far> FAR = new HashMap<>();
    private static EchoNode node;
    private static Driver driver;
    private static PageServer pages;

    /** Whose implementation is on the other side. */
    enum Peer {
        CHROMIUM("", 3_000, 1, 0, 16_384, 262_144),

        /** Knows no way from a page to 127.0.0.1 but TURN. */
        FIREFOX("turn", 3_000, 1, 0, 16_384, 262_144),

        /**
         * Would ask a STUN server on the internet if it had no other. Sends nothing for an empty message. When several channels are
         * busy and a packet is lost, it keeps messages until others follow on the same channel.
         */
        WERIFT("stun", 500, 1, 16_384, 262_144),

        LIBDATACHANNEL("", 3_000, 1, 0, 16_384, 262_144);

        private final String server;
        private final int largestInBurst;
        private final int[] sizes;

        Peer(String server, int largestInBurst, int... sizes) {
            this.server = server;
            this.largestInBurst = largestInBurst;
            this.sizes = sizes;
        }

        /** What it says of an unordered channel; the binding of libdatachannel for Node.js does not know. */
        private String loose(int retransmits) {
            return this == LIBDATACHANNEL ? "loose true null" : "loose false " + retransmits;
        }

        private ObjectNode messages(boolean losses) {
            ObjectNode messages = Driver.parameters().put("count", CHANNELS)
                    .put("together", this != WERIFT).put("burst", 300)
                    .put("largest", largestInBurst).put("losses", losses).put("milliseconds", LIMIT_MILLIS);
            for (int size : sizes) {
                messages.withArray("sizes").add(size);
            }
            return messages;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        node = EchoNode.start();
        driver = Driver.start();
        pages = PageServer.start();
    }

    @AfterAll
    static void stop() throws Exception {
        FAR.clear();
        driver.close();
        pages.close();
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldCarryWhateverIsSentAndCloseWithoutError(Peer peer) throws Exception {
        Far far = started(peer);
        EchoNode.Connection connection = open(10);

        exchange(peer, far, connection, connection.address(), false);
    }

    /** So that messages are given up, too. werift then gives up others as well, and at last stops sending. */
    @ParameterizedTest
    @CsvSource({"CHROMIUM, UP", "CHROMIUM, DOWN", "LIBDATACHANNEL, UP", "LIBDATACHANNEL, DOWN"})
    void shouldDoSoOnALinkThatLosesPackets(Peer peer, LossyRelay.Direction direction) throws Exception {
        Far far = started(peer);
        EchoNode.Connection connection = open(0);
        try (LossyRelay relay = new LossyRelay(List.of(connection.address()),
                new LossyRelay.Impairment(direction, LOSS, 0), SEED)) {
            String[] address = relay.addresses().values().iterator().next().split(":");

            exchange(peer, far, connection, new InetSocketAddress(address[0], Integer.parseInt(address[1])), true);
        }
    }

    /** Before a connection is opened: the node waits a minute for its client, and a browser may take longer to start. */
    private static Far started(Peer peer) {
        return FAR.computeIfAbsent(peer, ChannelPeersTest::far);
    }

    private static EchoNode.Connection open(int retransmits) {
        return node.open(List.of(ChannelOffer.reliable("text"), ChannelOffer.reliable("binary"),
                new ChannelOffer("loose", "", false, -1, retransmits)));
    }

    private static void exchange(Peer peer, Far far, EchoNode.Connection connection, InetSocketAddress reached,
            boolean losses) throws Exception {
        connection.answer(far.call("answer", connection.offer(reached, peer.server)).textValue());

        JsonNode channels = far.call("exchange", peer.messages(losses));
        connection.close();
        JsonNode closed = far.call("closed", Driver.parameters().put("milliseconds", LIMIT_MILLIS));

        assertEquals("[\"binary true null\",\"" + peer.loose(losses ? 0 : 10) + "\",\"text true null\"]",
                channels.toString());
        assertEquals("[\"binary: close\",\"loose: close\",\"text: close\"]", closed.toString());
        assertEquals(MediaCloseReason.CLOSED, connection.closed().get(LIMIT_MILLIS, TimeUnit.MILLISECONDS));
        assertEquals("", connection.trouble());
    }

    /** The other side: a function of channels.mjs, and its argument. */
    private interface Far {
        JsonNode call(String method, ObjectNode argument);
    }

    private static Far far(Peer peer) {
        return switch (peer) {
            case CHROMIUM -> page(Browser.Kind.CHROMIUM, "--allow-loopback-in-peer-connection");
            case FIREFOX -> page(Browser.Kind.FIREFOX);
            case WERIFT -> library("werift");
            case LIBDATACHANNEL -> library("node-datachannel/polyfill");
        };
    }

    private static Far page(Browser.Kind kind, String... arguments) {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        Page page = Browser.launch(driver, kind, "channels-" + kind, arguments).open(pages.url());
        return (method, argument) -> page.call("(o) => import('/channels.mjs').then((m) => m." + method + "(o))",
                argument);
    }

    private static Far library(String name) {
        return (method, argument) -> {
            ObjectNode call = Driver.parameters().put("name", name).put("method", method);
            call.set("argument", argument);
            return driver.command("library", call);
        };
    }
}
