package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import starling.core.id.ConnectionId;
import starling.core.json.Json;
import starling.core.media.TransportKind;
import starling.core.member.MemberNames;
import starling.core.member.NotifyMetadata;
import starling.core.signaling.Label;
import starling.core.terms.AuthAnswer;
import starling.core.terms.AuthVerdict;
import starling.media.actor.ActorFixture;
import starling.media.actor.NodeActor;
import starling.media.members.MemberSelection;
import starling.media.move.MoveOutcome;
import starling.media.port.ConnectionLimit;
import starling.media.port.SignalingInput;
import starling.testing.VirtualTime;

/** What tests of moves begin with: a client that can move is in a call on node A, and node B has room for it. */
abstract class TwoNodesAndACall {
    private static ActorTestKit kit;

    private final List<MovingNode> nodes = new ArrayList<>();
    final MovingNode a = node("nodeA", new ConnectionLimit(3), true, MemberNames.USUAL);
    final MovingNode b = node("nodeB", new ConnectionLimit(3), true, MemberNames.of("seat"));
    TestSocket socket;
    ConnectionId id;
    private int restarts;

    @BeforeAll
    static void startSystem() {
        kit = ActorFixture.startKit();
    }

    @AfterAll
    static void stopSystem() {
        kit.shutdownTestKit();
    }

    @AfterEach
    void stopNodes() {
        nodes.forEach(node -> kit.stop(node.actor));
    }

    /** The nodes' {@code cluster_standby}. Called before a subclass is initialized. */
    boolean hasStandbys() {
        return false;
    }

    final MovingNode node(String name, ConnectionLimit limit, boolean takesPart, MemberNames names) {
        MovingNode node = new MovingNode(kit, name, limit, takesPart, hasStandbys(), names);
        nodes.add(node);
        return node;
    }

    /** @param terms more items of the auth webhook's answer */
    final void call(String terms) throws InterruptedException {
        socket = new TestSocket();
        id = enter(a, socket, ",\"data_channel_signaling\":true,\"ignore_disconnect_websocket\":true" + terms);
        a.media.events(id).dataChannelsOpened();
    }

    /** Somebody else, who speaks by WebSocket and sends nothing. */
    final ConnectionId guest(MovingNode node) throws InterruptedException {
        return enter(node, new TestSocket(), "");
    }

    static ConnectionId enter(MovingNode node, TestSocket by, String terms) throws InterruptedException {
        return enter(node, by, AuthAnswer.read("{\"allowed\":true" + terms + "}").verdict(),
                ClientText.connect(MovingNode.ROOM.value(), terms.isEmpty() ? "recvonly" : "sendrecv"));
    }

    static ConnectionId enter(MovingNode node, TestSocket by, AuthVerdict verdict, String connect)
            throws InterruptedException {
        node.fixture.auth = (question, client) -> CompletableFuture.completedStage(verdict);
        SignalingInput input = NodeActor.accept(node.actor, by);
        input.text(connect);
        node.keepBooks();
        String offer = by.next("offer");
        input.text(ClientText.answer(offer));
        ConnectionId entered = new ConnectionId(ClientText.read(offer).path("connection_id").asText());
        node.media.events(entered).connected(TransportKind.TURN_UDP, 1_000_000);
        return entered;
    }

    /** The clocks of all nodes, and every timer, move on. */
    final void pass(long millis) {
        nodes.forEach(node -> node.fixture.nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis)));
        VirtualTime.of(kit.system()).pass(Duration.ofMillis(millis));
    }

    /** Begins a move; the client has its offer then, if it gets that far. */
    final CompletableFuture<MoveOutcome> lead(MovingNode from, MovingNode to) {
        CompletableFuture<MoveOutcome> outcome = from.registry.moves().move(id, to).toCompletableFuture();
        pass(20);
        return outcome;
    }

    /** The client answers that node's latest offer, if there is one, and calls itself {@code anew1}, then {@code anew2}. */
    final void follow(MovingNode node) {
        List<String> offers = node.sent(Label.SIGNALING, "re-offer");
        if (!offers.isEmpty()) {
            say(node, Label.SIGNALING, ClientText.answer(offers.get(offers.size() - 1))
                    .replaceAll("a=ice-ufrag:[\\w+/]+", "a=ice-ufrag:anew" + ++restarts));
        }
    }

    /** Goes as far as nothing holds it up, and until its node waits for the channel to let go. */
    final CompletableFuture<MoveOutcome> move(MovingNode from, MovingNode to) {
        CompletableFuture<MoveOutcome> outcome = lead(from, to);
        follow(from);
        return outcome;
    }

    /** No bookkeeping says here where the connection has turned up, so a branch lets go when its patience is over. */
    final void release() {
        pass(20_000);
    }

    final void say(MovingNode node, Label label, String text) {
        node.media.events(id).dataChannelMessage(label.channel(), DataChannelText.write(text));
    }

    final int push(MovingNode node, String data) {
        return node.registry.push(MemberSelection.of(MovingNode.ROOM, id),
                "{\"type\":\"push\",\"data\":\"" + data + "\"}");
    }

    /** What the client was pushed by that node. */
    static List<String> pushed(MovingNode node) {
        return node.sent(Label.PUSH, "push").stream().map(json -> ClientText.read(json).path("data").asText()).toList();
    }

    static void assertOutcome(MoveOutcome.Kind kind, CompletableFuture<MoveOutcome> outcome) {
        assertTrue(outcome.isDone(), "no outcome yet");
        assertEquals(kind, outcome.join().kind(), outcome.join().why());
    }

    /** It is that node's member, which may be changed, and hears from it. */
    final void assertCallOn(MovingNode node) {
        assertEquals(List.of(id), node.registry.joined());
        assertEquals(List.of(1, 1), List.of(node.limit.count(), node.media.open()), "places, media sessions");
        assertFalse(node.moves.silent, "frozen");
        assertFalse(node.events.contains("destroyed"));
        assertInstanceOf(NotifyMetadata.Done.class, node.registry.editMetadata(MovingNode.ROOM, id,
                new NotifyMetadata.Put(Json.object())));
        int before = pushed(node).size();
        push(node, "still there");
        assertEquals(before + 1, pushed(node).size());
    }

    /** Nothing of it is left there, and nobody waits for an answer. */
    static void assertNothingOn(MovingNode node) {
        assertEquals(List.of(), node.registry.joined());
        assertEquals(List.of(0, 0, 0), List.of(node.limit.count(), node.media.open(), node.fixture.sockets()),
                "places, media sessions, actors");
        assertTrue(node.answers.stream().allMatch(CompletableFuture::isDone), node.asked + ": " + node.answers);
    }

    /** Its branch expects nobody, or it would not end. */
    final void assertChannelEndsOn(MovingNode node) {
        node.attaches = true;
        for (int i = 0; i < 3 && node.registry.hasBranch(MovingNode.ROOM); i++) {
            pass(ActorFixture.SESSION_IDLE.toMillis());
            node.keepBooks();
        }
        assertFalse(node.registry.hasBranch(MovingNode.ROOM));
    }

    /** @param params JSON with single quotes */
    final void rpc(MovingNode node, String method, String params) {
        say(node, Label.RPC, ("{'jsonrpc':'2.0','id':1,'method':'starling/" + method + "','params':" + params + "}")
                .replace('\'', '"'));
    }

    final void setPreferences() {
        rpc(a, "SetMuted", "{'audio':true}");
        rpc(a, "SetAttributes", "{'attributes':{'hand':'up'}}");
        rpc(a, "Observe", "{}");
        rpc(a, "LimitSubscription", "{'others':{'video':false}}");
    }

    /** Those of {@link #setPreferences}. */
    static void assertPreferencesOn(MovingNode node) throws InterruptedException {
        assertEquals(1, node.sent(Label.NOTIFY, "\"audio_muted\":true").size());
        assertEquals(1, node.sent(Label.NOTIFY, "\"attributes\":{\"hand\":\"up\"}").size());
        ConnectionId sender = enter(node, new TestSocket(), ",\"data_channel_signaling\":false");
        assertTrue(node.media.calls().contains("block [" + sender + "-video]"), node.media.calls()::toString);
    }
}
