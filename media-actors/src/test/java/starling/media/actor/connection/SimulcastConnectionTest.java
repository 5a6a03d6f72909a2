package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.media.TransportKind;
import starling.core.media.WantedEncodings;
import starling.core.terms.AuthAnswer;
import starling.media.actor.ActorFixture;
import starling.media.actor.NodeActor;
import starling.media.engine.EncodingSwitch;
import starling.media.engine.MediaNode;
import starling.media.members.EncodingWish;
import starling.media.members.MemberSelection;
import starling.media.port.SignalingInput;

/** Which simulcast encodings a client is to get, and what it hears of that; media and cluster are scripted. */
class SimulcastConnectionTest {
    private static final ChannelId ROOM = new ChannelId("room");

    private static ActorTestKit kit;

    private final ActorFixture fixture = new ActorFixture(kit);
    private ActorRef<NodeActor.Command> nodeActor;
    private TestProbe<Object> probe;

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @BeforeEach
    void startNode() {
        nodeActor = kit.spawn(NodeActor.create(fixture.node(10), fixture.tables));
        probe = kit.createTestProbe();
    }

    @AfterEach
    void stopNode() {
        kit.stop(nodeActor);
    }

    private record Client(TestSocket socket, SignalingInput input, ConnectionId id) {}

    /** Its media is up. */
    private Client connect(String role) throws InterruptedException {
        TestSocket socket = new TestSocket();
        SignalingInput input = NodeActor.accept(nodeActor, socket);
        assertTrue(input.text(ClientText.connect("room", role)));
        String offer = socket.next("offer");
        Client client = new Client(socket, input,
                new ConnectionId(ClientText.read(offer).path("connection_id").asText()));
        long before = connects();
        input.text(ClientText.answer(offer));
        probe.awaitAssert(() -> {
            assertEquals(before + 1, connects());
            return null;
        });
        fixture.media.events(client.id()).connected(TransportKind.TURN_UDP, 1_000_000);
        return client;
    }

    private long connects() {
        return fixture.media.calls().stream().filter(call -> call.startsWith("connect")).count();
    }

    private EncodingWish.Outcome wish(ConnectionId receiver, Optional<ConnectionId> sender,
            Optional<Integer> encoding) {
        return fixture.registry.wish(new EncodingWish(ROOM, receiver, sender, encoding)).toCompletableFuture().join();
    }

    /** A sender that comes is known to the receiver a moment later. */
    private void wishUntilDone(ConnectionId receiver, ConnectionId sender, int encoding) {
        probe.awaitAssert(() -> {
            assertEquals(EncodingWish.Outcome.DONE, wish(receiver, Optional.of(sender), Optional.of(encoding)));
            return null;
        });
    }

    private void awaitWants(String... wants) {
        probe.awaitAssert(() -> {
            assertEquals(List.of(wants),
                    fixture.media.calls().stream().filter(call -> call.startsWith("want")).toList());
            return null;
        });
    }

    @Test
    void shouldForgetWishesAboutSingleSendersWithOneAboutAll() throws Exception {
        ConnectionId receiver = connect("recvonly").id();
        ConnectionId sender = connect("sendonly").id();
        wishUntilDone(receiver, sender, 0);

        wish(receiver, Optional.empty(), Optional.of(1));
        wish(receiver, Optional.of(sender), Optional.of(WantedEncodings.NONE));
        wish(receiver, Optional.of(sender), Optional.empty());
        wish(receiver, Optional.empty(), Optional.empty());

        awaitWants("want 2 {}", "want 2 {" + sender + "=0}", "want 1 {}", "want 1 {" + sender + "=-1}",
                "want 1 {" + sender + "=2}", "want 2 {}");
    }

    @Test
    void shouldForgetWhatWasWishedOfASenderThatIsGone() throws Exception {
        ConnectionId receiver = connect("recvonly").id();
        Client sender = connect("sendonly");
        wishUntilDone(receiver, sender.id(), 0);

        sender.input().closed();

        awaitWants("want 2 {}", "want 2 {" + sender.id() + "=0}", "want 2 {}");
        assertEquals(EncodingWish.Outcome.NO_SENDER, wish(receiver, Optional.of(sender.id()), Optional.of(1)));
    }

    @Test
    void shouldKnowOnlyReceiversOfTheChannel() throws Exception {
        ConnectionId receiver = connect("recvonly").id();
        ConnectionId nobody = ConnectionId.random(fixture.random, ActorFixture.NODE_KEY);

        assertEquals(EncodingWish.Outcome.NO_RECEIVER, wish(nobody, Optional.empty(), Optional.of(1)));
        assertEquals(EncodingWish.Outcome.NO_RECEIVER, fixture.registry.wish(
                new EncodingWish(new ChannelId("other"), receiver, Optional.empty(), Optional.of(1)))
                .toCompletableFuture().join());
        awaitWants("want 2 {}");
    }

    @Test
    void shouldHandOverTheLastWishOnceTheLoopTakesCommands() throws Exception {
        ConnectionId receiver = connect("recvonly").id();
        fixture.media.full(true);
        wish(receiver, Optional.empty(), Optional.of(1));
        wish(receiver, Optional.empty(), Optional.of(0));

        fixture.media.full(false);

        probe.awaitAssert(() -> {
            fixture.pass(MediaNode.RETRY);
            awaitWants("want 2 {}", "want 0 {}");
            return null;
        });
    }

    private static String event(Client client) throws InterruptedException {
        return ClientText.read(client.socket().next("notify")).path("event_type").asText();
    }

    @Test
    void shouldTellOnlyTheReceiverThatItGetsAnotherEncoding() throws Exception {
        Client other = connect("recvonly");
        assertEquals("connection.created", event(other));
        Client receiver = connect("recvonly");
        assertEquals("connection.created", event(receiver));
        assertEquals("connection.created", event(other));

        fixture.media.events(receiver.id()).encodingSwitched(new EncodingSwitch(other.id(), 0, 2, 2, true, true));

        assertEquals("simulcast.switched", event(receiver));
        fixture.registry.push(MemberSelection.all(ROOM), "{\"type\":\"push\"}");
        assertEquals("{\"type\":\"push\"}", other.socket().next());
    }

    @Test
    void shouldNotTellAClientThatHearsNoNotifyEvents() throws Exception {
        fixture.auth = (question, address) -> CompletableFuture
                .completedStage(AuthAnswer.read("{\"allowed\":true,\"signaling_notify\":false}").verdict());
        Client receiver = connect("recvonly");

        fixture.media.events(receiver.id()).encodingSwitched(new EncodingSwitch(receiver.id(), 0, 2, 2, true, true));
        fixture.registry.push(MemberSelection.all(ROOM), "{\"type\":\"push\"}");

        assertEquals("{\"type\":\"push\"}", receiver.socket().next());
    }
}
