package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import starling.core.datachannel.DataChannels;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.TransportKind;
import starling.core.signaling.Label;
import starling.core.signaling.RpcResult;
import starling.core.terms.AuthAnswer;
import starling.media.actor.ActorFixture;
import starling.media.actor.NodeActor;
import starling.media.actor.command.ConnectionCommand;
import starling.media.engine.MediaEvents;
import starling.media.members.ListedConnection;
import starling.media.members.MemberSelection;
import starling.media.port.SignalingInput;

/** A connection whose signaling has moved to data channels; media and cluster are scripted. */
class DataChannelConnectionTest {
    private static final String RPC = "2025.2.0/PutSignalingNotifyMetadata";
    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private TestSocket socket;
    private ActorRef<NodeActor.Command> nodeActor;
    private TestProbe<Object> probe;
    private SignalingInput input;
    private MediaEvents media;
    /** More items of the auth webhook's answer. */
    private String terms = "";

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void connect() throws InterruptedException {
        nodeActor = kit.spawn(NodeActor.create(fixture.node(2), fixture.tables));
        probe = kit.createTestProbe();
        join("room", true, DataChannels.MAX_MESSAGE_BYTES);
        input.closed();
    }

    private void join(String channel, boolean ignoringWebSocket, int maxMessageBytes) throws InterruptedException {
        fixture.auth = (question, client) -> CompletableFuture.completedStage(AuthAnswer.read(
                "{\"allowed\":true,\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":" + ignoringWebSocket
                        + ",\"rpc_methods\":[\"" + RPC + "\"]" + terms + "}")
                .verdict());
        long connected = told("connect ufrag");
        socket = new TestSocket();
        input = NodeActor.accept(nodeActor, socket);
        assertTrue(input.text(ClientText.connect(channel, "sendrecv")));
        String offer = socket.next("offer");
        input.text(ClientText.answer(offer).replace("max-message-size:" + DataChannels.MAX_MESSAGE_BYTES,
                "max-message-size:" + maxMessageBytes));
        probe.awaitAssert(() -> {
            assertEquals(connected + 1, told("connect ufrag"));
            return null;
        });
        media = fixture.media.events(new ConnectionId(ClientText.read(offer).path("connection_id").asText()));
        media.connected(TransportKind.TURN_UDP, 1_000_000);
        media.dataChannelsOpened();
        String next = socket.next();
        while (!next.equals("{\"type\":\"switched\",\"ignore_disconnect_websocket\":" + ignoringWebSocket + "}")) {
            next = socket.next(); // its own connection.created may come before or after
        }
    }

    @AfterEach
    void stopNodeActor() {
        kit.stop(nodeActor);
    }

    private long told(String call) {
        return fixture.media.calls().stream().filter(each -> each.startsWith(call)).count();
    }

    private void untilTold(String call) {
        probe.awaitAssert(() -> {
            List<String> calls = fixture.media.calls();
            assertTrue(calls.stream().anyMatch(each -> each.startsWith(call)), calls.toString());
            return null;
        });
    }

    private void say(Label label, String text) {
        media.dataChannelMessage(label.channel(), DataChannelText.write(text));
    }

    @Test
    void shouldBeToldByDataChannelWithoutAWebSocket() {
        assertEquals(1, fixture.registry.push(MemberSelection.all(
                new ChannelId("room")), "{\"type\":\"push\"}"));

        untilTold("send 2 {\"type\":\"push\"}");
    }

    @Test
    void shouldListAClientThatIsThereForMessagesAlone() throws InterruptedException {
        terms = ",\"audio\":false,\"video\":false,\"data_channels\":[{\"label\":\"#a\",\"direction\":\"sendrecv\"}]";

        join("messages", true, DataChannels.MAX_MESSAGE_BYTES);

        untilTold("connect ufrag [#a]");
        probe.awaitAssert(() -> {
            List<ListedConnection> listed = fixture.registry.connections(Optional.of(new ChannelId("messages")),
                    Optional.empty(), 10);
            assertEquals(List.of("sendrecv"), listed.stream().map(each -> each.role().text()).toList());
            return null;
        });
    }

    @Test
    void shouldAnswerACall() {
        fixture.rpc.answer((caller, method, params) -> CompletableFuture.completedStage(
                new RpcResult.Done(TextNode.valueOf(caller.channelId() + " " + method.target() + params))));

        say(Label.RPC, "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + RPC + "\",\"params\":{}}");

        untilTold(
                "send 4 {\"jsonrpc\":\"2.0\",\"id\":1,\"result\":\"room Sora_20201124.PutSignalingNotifyMetadata{}\"}");
    }

    @Test
    void shouldLeaveWhenTheClientSaysSo() {
        say(Label.SIGNALING, "{\"type\":\"disconnect\",\"reason\":\"NO-ERROR\"}");

        untilTold("close");
    }

    @Test
    void shouldEndWithAClientWhoseMessagesAreTorn() {
        media.dataChannelMessage(0, new byte[]{0x78, 1, 2, 3});

        untilTold("send 0 {\"type\":\"close\",\"code\":4490,\"reason\":\"INVALID-JSON\"}");
        untilTold("close");
    }

    /** To everybody in a channel, of so many bytes that do not get fewer by compression. */
    private String push(String channel, int bytes) {
        byte[] random = new byte[bytes];
        new Random(1).nextBytes(random);
        String json = "{\"type\":\"push\",\"data\":\"" + Base64.getEncoder().encodeToString(random) + "\"}";
        assertEquals(1, fixture.registry.push(MemberSelection.all(new ChannelId(channel)), json));
        return json;
    }

    @Test
    void shouldSendByAWebSocketThatIsKeptWhatIsTooLargeForADataChannel() throws InterruptedException {
        join("large", false, 2_000);

        String large = push("large", 2_000);
        String small = push("large", 1_000);

        assertEquals(large, socket.next());
        untilTold("send 2 " + small);
        assertTrue(socket.isQuiet());
    }

    @Test
    void shouldEndWithAClientThatDoesNotTakeWhatItHasToGet() throws InterruptedException {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(SignalingReporter.class);
        logger.addAppender(log);
        try {
            join("large", true, 2_000);

            int bytes = DataChannelText.write(push("large", 2_000)).length;

            untilTold("send 0 {\"type\":\"close\",\"code\":4490,\"reason\":\"DATA-CHANNEL-FAILED\"}");
            assertEquals(List.of("push " + bytes + " 2000"), log.list.stream()
                    .filter(line -> line.getMessage().startsWith("DATA-CHANNEL-MESSAGE-TOO-LARGE "))
                    .map(line -> line.getKeyValuePairs().stream().skip(2).map(pair -> String.valueOf(pair.value))
                            .collect(Collectors.joining(" ")))
                    .toList());
        } finally {
            logger.detachAppender(log);
        }
    }

    @Test
    void shouldEndWithAClientThatDoesNotReadWhatOthersSay() throws InterruptedException {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(SignalingReporter.class);
        logger.addAppender(log);
        try {
            join("unread", false, DataChannels.MAX_MESSAGE_BYTES);

            media.messagesUnread("#chat");

            untilTold("send 0 {\"type\":\"close\",\"code\":4490,\"reason\":\"DATA-CHANNEL-UNREAD #chat\"}");
            assertEquals("close 4490 DATA-CHANNEL-UNREAD #chat", socket.next());
            assertEquals(List.of("#chat"), log.list.stream()
                    .filter(line -> line.getMessage().startsWith("DATA-CHANNEL-UNREAD "))
                    .map(line -> String.valueOf(line.getKeyValuePairs().get(2).value)).toList());
        } finally {
            logger.detachAppender(log);
        }
    }

    /** They come from the media loop, which does not wait for anybody. */
    @Test
    void shouldBoundWhatWaitsToBeHandled() {
        ConnectionInput waiting = new ConnectionInput();
        byte[] message = new byte[ConnectionInput.MAX_WAITING_BYTES / 4];
        for (int i = 0; i < 10; i++) {
            waiting.message(Label.STATS, message);
        }
        TestProbe<ConnectionCommand> actor = kit.createTestProbe();
        waiting.bind(actor.getRef());

        for (int i = 0; i < 5; i++) {
            actor.expectMessageClass(ConnectionInput.MessageReceived.class);
        }
        actor.expectMessageClass(ConnectionInput.ProtocolViolated.class);
        actor.expectNoMessage();
    }

    @Test
    void shouldTakeWhatIsNoSignalingForNothing() {
        media.dataChannelMessage(Label.dataChannels().size(), "{".getBytes(StandardCharsets.UTF_8));
        say(Label.NOTIFY, "{");

        assertEquals(Optional.empty(), fixture.media.calls().stream().filter("close"::equals).findFirst());
    }
}
