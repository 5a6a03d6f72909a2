package starling.media.actor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static starling.media.actor.connection.MovingNode.ROOM;
import static starling.media.move.MoveRequest.Step.GO;
import static starling.media.move.MoveRequest.Step.HOLD;
import static starling.media.move.MoveRequest.Step.LATE;
import static starling.media.move.MoveRequest.Step.PREPARE;
import static starling.media.move.MoveRequest.Step.REACH;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import starling.core.id.BundleId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.NodeKey;
import starling.core.media.Choice;
import starling.core.media.TransportKind;
import starling.core.member.CloseReason;
import starling.core.member.MemberFacts;
import starling.core.member.MemberNames;
import starling.core.member.Role;
import starling.core.signaling.Label;
import starling.core.signaling.RpcResult;
import starling.core.terms.KeepAliveSettings;
import starling.media.channel.HubNews;
import starling.media.channel.NodeLife;
import starling.media.members.ChoiceCall;
import starling.media.members.ConnectionRtcStats;
import starling.media.members.EncodingWish;
import starling.media.move.MoveOutcome;
import starling.media.move.MoveRequest;
import starling.media.port.ChannelReport;
import starling.media.port.ConnectionLimit;
import starling.media.port.MediaMeter;

/** A connection moves, and all of it comes along; media and cluster are scripted. */
class MovedConnectionTest extends TwoNodesAndACall {
    private static final String RPC = "2025.2.0/PutSignalingNotifyMetadata";

    private static ChannelReport.ConnectionDestroyed end(MovingNode node) {
        return node.reports.stream().filter(ChannelReport.ConnectionDestroyed.class::isInstance)
                .map(ChannelReport.ConnectionDestroyed.class::cast).findFirst().orElseThrow();
    }

    @Test
    void shouldKeepItsAllowedRegionsAfterAMove() throws InterruptedException {
        MovingNode forbidden = node("nodeC", new ConnectionLimit(3), true, MemberNames.USUAL);
        call(",\"starling_regions\":[\"nodea\",\"nodeb\"]");
        move(a, b);
        release();

        assertOutcome(MoveOutcome.Kind.REGION_FORBIDDEN, lead(b, forbidden));
        assertEquals(List.of(), forbidden.asked);
        assertCallOn(b);
    }

    @Test
    void shouldGoOnOnTheOtherNodeWithoutAnEndOrABeginning() throws InterruptedException {
        call("");

        CompletableFuture<MoveOutcome> outcome = move(a, b);

        assertEquals(List.of(PREPARE, REACH, HOLD, GO), b.asked.stream().map(MoveRequest::step).toList());
        assertTrue(b.wasTold("reach anew1") && b.wasTold("resume"), b.media.calls().toString());
        assertTrue(a.wasTold("leave " + NodeKey.of("nodeB")), a.media.calls().toString());
        assertFalse(outcome.isDone(), "its node may not stop while others look for it there");
        release();
        assertOutcome(MoveOutcome.Kind.MOVED, outcome);
        assertEquals(List.of(List.of("created", "away"), List.of("here")), List.of(a.events, b.events));
        assertFalse(a.wasTold("close"));
        assertTrue(socket.sawClose());
        assertNothingOn(a);
        assertCallOn(b);
    }

    @Test
    void shouldEndThereAsAnyOther() throws InterruptedException {
        call("");
        move(a, b);

        say(b, Label.SIGNALING, "{\"type\":\"disconnect\"}");

        assertEquals(CloseReason.TYPE_DISCONNECT, end(b).end().cause());
        assertEquals(List.of("here", "destroyed"), b.events);
        assertNothingOn(b);
    }

    @Test
    void shouldComeBackToANodeWhoseActorOfThenStillWaits() throws InterruptedException {
        call("");
        CompletableFuture<MoveOutcome> away = move(a, b);

        CompletableFuture<MoveOutcome> back = move(b, a);
        release();

        assertOutcome(MoveOutcome.Kind.MOVED, away);
        assertOutcome(MoveOutcome.Kind.MOVED, back);
        assertEquals(1, a.fixture.sockets());
        assertCallOn(a);
        assertNothingOn(b);
    }

    @Test
    void shouldHaveMovedAlthoughItFailsToComeBack() throws InterruptedException {
        call("");
        CompletableFuture<MoveOutcome> away = move(a, b);

        CompletableFuture<MoveOutcome> back = lead(b, a);
        pass(5_000);
        release();

        assertOutcome(MoveOutcome.Kind.NOT_FOLLOWED, back);
        assertOutcome(MoveOutcome.Kind.MOVED, away);
        assertNothingOn(a);
        assertCallOn(b);
    }

    @Test
    void shouldLoseAsManyPacketsAsTheAuthWebhookHasSaid() throws InterruptedException {
        call(",\"rtp_packet_loss_simulator_incoming\":7,\"rtp_packet_loss_simulator_outgoing\":9");

        move(a, b);

        assertTrue(b.wasTold("lose 7 9"), b.media.calls().toString());
    }

    @Test
    void shouldHaveTheNameThatItsNewNodeGivesIt() throws InterruptedException {
        call(",\"signaling_notify_metadata\":{\"name\":\"Alice\",\"seat\":\"12b\"}");
        assertEquals("Alice", a.registry.name(id));

        move(a, b);

        assertEquals("12b", b.registry.name(id));
    }

    @Test
    void shouldKeepWhatTheClientHasToldOfItself() throws InterruptedException {
        call("");
        pass(KeepAliveSettings.STANDARD.dataChannelStatsInterval().toMillis());
        say(a, Label.STATS, "{\"type\":\"stats\",\"reports\":[{\"id\":\"T01\"}]}");
        ConnectionRtcStats before = a.registry.rtcStats(a.registry.connection(id).orElseThrow()).orElseThrow();

        move(a, b);

        assertEquals(Optional.of(List.of(before.at(), before.stats())), b.registry
                .rtcStats(b.registry.connection(id).orElseThrow()).map(now -> List.of(now.at(), now.stats())));
    }

    @Test
    void shouldCountTheTroublesOfIceOnBothNodesAndNotTheWayBetween() throws InterruptedException {
        call("");
        trouble(a, "checking", 300);
        trouble(a, "disconnected", 500);
        b.delayed.add(REACH);
        move(a, b);
        trouble(b, "checking", 1_000);
        b.deliver();

        trouble(b, "checking", 40);
        say(b, Label.SIGNALING, "{\"type\":\"disconnect\"}");

        assertEquals(new MediaMeter.IceTroubles(340, 500), end(b).facts().meter().iceTroubles());
    }

    private void trouble(MovingNode node, String state, long millis) {
        node.media.events(id).iceStateChanged("connected", state);
        pass(millis);
        node.media.events(id).iceStateChanged(state, "connected");
    }

    @Test
    void shouldKeepWishesAndTakeNoneThatWouldStayBehind() throws InterruptedException {
        call("");
        assertEquals(EncodingWish.Outcome.DONE, wish(1));
        b.delayed.add(GO);
        move(a, b);

        assertEquals(EncodingWish.Outcome.NO_RECEIVER, wish(0));
        b.deliver();

        assertTrue(b.wasTold("want 1 {}"), b.media.calls().toString());
    }

    @Test
    void shouldKeepItsChoiceAndTakeNoneThatWouldStayBehind() throws InterruptedException {
        call("");
        Optional<Choice> choice = Optional.of(new Choice(new Choice.Taken(false, true, Optional.of(1), 0), Map.of()));
        choose(a, choice);
        b.delayed.add(GO);
        move(a, b);

        assertEquals(ChoiceCall.Outcome.NO_RECEIVER, choose(a, Optional.of(Choice.ALL)));
        b.deliver();

        assertEquals(choice, choose(b, Optional.empty()).choice());
        assertTrue(b.wasTold("want 1 {}"), b.media.calls().toString());
    }

    private ChoiceCall.Outcome choose(MovingNode node, Optional<Choice> choice) {
        return node.registry.choose(new ChoiceCall(ROOM, id, choice)).toCompletableFuture().join();
    }

    private EncodingWish.Outcome wish(int encoding) {
        return a.registry.wish(new EncodingWish(ROOM, id, Optional.empty(), Optional.of(encoding)))
                .toCompletableFuture().join();
    }

    @ParameterizedTest
    @EnumSource(names = {"HOLD", "GO"})
    void shouldTellThereWhatWasMeantForTheClientWhileItsNodeWasSilent(MoveRequest.Step slow)
            throws InterruptedException {
        call(",\"rpc_methods\":[\"" + RPC + "\"]");
        CompletableFuture<RpcResult> result = new CompletableFuture<>();
        a.fixture.rpc.answer((caller, method, params) -> result);
        say(a, Label.RPC, "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + RPC + "\"}");
        b.delayed.add(slow);
        move(a, b);

        push(a, "one");
        result.complete(new RpcResult.Done(TextNode.valueOf("called")));
        push(a, "two");
        b.deliver();
        pass(20);

        assertEquals(List.of(List.of(), List.of("one", "two")), List.of(pushed(a), pushed(b)));
        assertEquals(1, b.sent(Label.RPC, "called").size());
    }

    @ParameterizedTest
    @EnumSource(names = {"HOLD", "GO"})
    void shouldTellEventsOnceWhicheverNodeTellsThem(MoveRequest.Step slow) throws InterruptedException {
        call("");
        b.delayed.add(slow);
        CompletableFuture<MoveOutcome> outcome = lead(a, b);
        ConnectionId early = guest(a);
        follow(a);
        ConnectionId late = guest(a);
        b.deliver();
        pass(20);

        b.tables.tell(ROOM, new HubNews.Change(b.stream, 1, new NodeLife("nodeA", 1),
                Stream.of(early, late).map(MovedConnectionTest::facts).toList(), List.of()));

        assertFalse(outcome.isDone());
        assertEquals(List.of(1, 0, 0, 1),
                List.of(created(a, early), created(b, early), created(a, late), created(b, late)));
        guest(b);
        assertEquals(1, b.sent(Label.NOTIFY, "\"channel_connections\":4").size(), "its new node knows both");
    }

    private static MemberFacts facts(ConnectionId guest) {
        return new MemberFacts(guest, new ClientId(guest.value()), new BundleId(guest.value()), Role.RECVONLY, true,
                true,
                List.of(), "", "", "", TransportKind.TURN_UDP, 0);
    }

    private static int created(MovingNode node, ConnectionId guest) {
        return (int) node.sent(Label.NOTIFY, "connection.created").stream()
                .filter(json -> ClientText.read(json).path("connection_id").asText().equals(guest.value())).count();
    }

    @Test
    void shouldPassOnMoreAfterSomethingGotLost() throws InterruptedException {
        call("");
        CompletableFuture<MoveOutcome> outcome = move(a, b);
        b.delayed.add(LATE);
        guest(a);
        ConnectionId second = guest(a);
        b.lose();

        pass(2_000);
        release();

        assertEquals(1, created(b, second));
        assertOutcome(MoveOutcome.Kind.MOVED, outcome);
    }

    @Test
    void shouldKeepPreferencesAndRefuseInvalidOrLateChanges() throws InterruptedException {
        call("");
        setPreferences();
        rpc(a, "SetMuted", "{'audio':'no'}");
        rpc(a, "LimitSubscription", "{'others':{'rid':'r3'}}");
        assertEquals(4, a.sent(Label.RPC, "\"result\":{}").size());
        assertEquals(2, a.sent(Label.RPC, "-32602").size());

        b.delayed.add(MoveRequest.Step.HOLD);
        move(a, b);
        rpc(a, "SetMuted", "{}");
        b.deliver();
        pass(20);

        assertEquals(1, b.sent(Label.RPC, "call again").size());
        assertPreferencesOn(b);
    }
}
