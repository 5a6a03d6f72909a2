package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.ActorSelection;
import akka.actor.typed.javadsl.Adapter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import starling.cluster.members.AllMembers;
import starling.cluster.members.ConnectionEntity;
import starling.cluster.members.MembersActor;
import starling.cluster.node.ClusterError;
import starling.cluster.node.ClusterException;
import starling.core.id.ChannelId;
import starling.core.id.ClientId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.Json;
import starling.core.media.Choice;
import starling.core.media.MediaKind;
import starling.core.media.TrackKey;
import starling.core.media.WantedEncodings;
import starling.core.member.Role;
import starling.core.settings.ClusterRelaySettings;
import starling.core.signaling.Placement;
import starling.media.engine.MediaActivity;
import starling.media.members.CaptureOrder;
import starling.media.members.CapturedPart;
import starling.media.members.ChoiceCall;
import starling.media.members.ConnectionStats;
import starling.media.members.EncodingWish;
import starling.media.members.ListedConnection;
import starling.media.members.ListedSession;
import starling.media.members.MemberSelection;
import starling.media.members.SpotlightWish;

/**
 * Operations on channels that have members on one, two or three of three whole nodes, but for HTTP and media. One story in
 * order, because a cluster takes seconds to form.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ChannelOperationsTest {
    private static final List<StarlingNode> NODES = new ArrayList<>();
    private static final List<ScriptedMediaNode> MEDIA = new ArrayList<>();
    private static final AtomicInteger LAST_PUSH = new AtomicInteger();

    @BeforeAll
    static void startNodes() throws Exception {
        ThreeNodes.form(NODES, (number, port) -> {
            MEDIA.add(new ScriptedMediaNode());
            return StarlingNode.start(
                    ThreeNodes.settings(number, port, true, 1_000, new ClusterRelaySettings(true, false, true)),
                    MEDIA.get(number - 1));
        });
    }

    @AfterAll
    static void stopNodes() throws Exception {
        ThreeNodes.stop(NODES);
    }

    /** A client whose media is up, and its connection id. */
    private record Connected(SignalingClient client, JsonNode offer) {
        String id(String name) {
            return offer.path(name).asText();
        }
    }

    private static Connected connect(int node, String channel, String role) throws Exception {
        SignalingClient client = new SignalingClient(NODES.get(node)).connect(channel, role, false);
        JsonNode offer = client.await("offer");
        client.await("notify");
        return new Connected(client, offer);
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join();
    }

    /**
     * Asks until all nodes have answered: what a busy one does not tell within two seconds is missing, or nothing is said because of
     * it.
     */
    private static <T> T ask(Supplier<CompletionStage<T>> question, Predicate<T> complete) throws Exception {
        return Await.await("an answer of all nodes", () -> {
            try {
                return Optional.of(get(question.get()));
            } catch (CompletionException e) {
                if (e.getCause() instanceof ClusterException refusal
                        && refusal.error() == ClusterError.NODE_UNREACHABLE) {
                    return Optional.<T>empty();
                }
                throw e;
            }
        }, answer -> answer.filter(complete).isPresent()).orElseThrow();
    }

    private static void awaitConnections(String channel, int count) throws Exception {
        ask(() -> NODES.get(0).channels().members().connections(Optional.of(new ChannelId(channel))),
                list -> list.size() == count);
    }

    @Test
    @Order(1)
    void shouldPushToMembersOnAllNodesOnce() throws Exception {
        ChannelId room = new ChannelId("push");
        Connected one = connect(0, "push", "sendrecv");
        Connected two = connect(1, "push", "sendonly");
        Connected three = connect(2, "push", "recvonly");
        connect(1, "not pushed", "sendrecv");

        int first = push(MemberSelection.all(room), new MembersActor.Reached(true, 3));
        int toThree = push(MemberSelection.of(room, new ClientId(three.id("client_id"))),
                new MembersActor.Reached(true, 1));
        int toOne = push(MemberSelection.of(room, Role.SENDRECV), new MembersActor.Reached(true, 1));
        push(MemberSelection.of(room, new ClientId("nobody")), new MembersActor.Reached(true, 0));
        push(MemberSelection.all(new ChannelId("nowhere")), new MembersActor.Reached(false, 0));
        int last = push(MemberSelection.all(room), new MembersActor.Reached(true, 3));

        List<Integer> told = List.of(first, toThree, toOne, last);
        assertEquals(List.of(first, toOne, last), pushes(one, told));
        assertEquals(List.of(first, last), pushes(two, told));
        assertEquals(List.of(first, toThree, last), pushes(three, told));
    }

    @Test
    @Order(1)
    void shouldReportASpeakerOfAnotherNode() throws Exception {
        ConnectionId speaker = new ConnectionId(connect(0, "activity", "sendonly").id("connection_id"));
        Connected observer = connect(1, "activity", "recvonly");
        MEDIA.get(0).activity.put(speaker, new MediaActivity(true, 0, List.of(), Map.of()));

        MEDIA.get(1).call(new ConnectionId(observer.id("connection_id")),
                "{\"jsonrpc\":\"2.0\",\"method\":\"starling/Observe\"}");

        JsonNode speakers;
        do {
            speakers = observer.client().await("notify").path("speakers");
        } while (speakers.isEmpty());
        assertEquals(speaker.value(), speakers.get(0).asText());
    }

    /** Pushes a number, and the next one as long as not all nodes tell whom they have reached. Returns the one of which they did. */
    private static int push(MemberSelection selection, MembersActor.Reached expected) throws Exception {
        ask(() -> {
            String push = "{\"type\":\"push\",\"data\":{\"n\":" + LAST_PUSH.incrementAndGet() + "}}";
            return NODES.get(1).channels().members().reach(to -> new MembersActor.Push(selection, push, to));
        }, expected::equals);
        return LAST_PUSH.get();
    }

    /** Which of these the member gets, up to the last of them. */
    private static List<Integer> pushes(Connected member, List<Integer> told) throws Exception {
        List<Integer> numbers = new ArrayList<>();
        while (!numbers.contains(told.get(told.size() - 1))) {
            numbers.add(member.client().await("push").path("data").path("n").asInt());
        }
        numbers.retainAll(told);
        return numbers;
    }

    @Test
    @Order(2)
    void shouldCarryTheLongestPushBetweenNodes() throws Exception {
        Connected far = connect(2, "long", "recvonly");
        String head = "{\"type\":\"push\",\"data\":{\"s\":\"";
        String text = "\u30bd".repeat(MembersActor.MAX_TEXT_CHARS - head.length() - 3);

        ask(() -> NODES.get(0).channels().members().reach(
                to -> new MembersActor.Push(MemberSelection.all(new ChannelId("long")), head + text + "\"}}", to)),
                outcome -> outcome.members() == 1);

        assertEquals(text, far.client().await("push").path("data").path("s").asText());
    }

    @Test
    @Order(3)
    void shouldSendCallsToANodeWithMembers() throws Exception {
        ChannelId channel = new ChannelId("where");
        connect(1, "where", "sendrecv");
        connect(2, "where", "sendrecv");
        connect(2, "where", "sendrecv");

        ask(() -> NODES.get(0).channels().apiUrlOf(channel), Optional.of("http://127.0.0.3:3000/")::equals);
        assertEquals(Optional.empty(), get(NODES.get(1).channels().apiUrlOf(channel)));
        assertEquals(Optional.empty(), get(NODES.get(2).channels().apiUrlOf(channel)));
        ask(() -> NODES.get(0).channels().apiUrlOf(new ChannelId("nowhere")), Optional::isEmpty);
    }

    @Test
    @Order(4)
    void shouldDisconnectMembersOnAllNodes() throws Exception {
        Await.await("all nodes tell in time whom they have disconnected", ChannelOperationsTest::disconnect,
                List.of(2, 1)::equals);
    }

    /** First those who only watch, then who is left. Returns how many that were by what the nodes have told. */
    private static List<Integer> disconnect() throws Exception {
        ChannelId channel = new ChannelId("cut");
        Connected one = connect(0, "cut", "sendrecv");
        Connected two = connect(1, "cut", "recvonly");
        Connected three = connect(2, "cut", "recvonly");

        int watching = get(NODES.get(0).channels().members()
                .reach(to -> new MembersActor.Disconnect(MemberSelection.of(channel, Role.RECVONLY), "{}", to)))
                .members();
        assertDisconnected(two);
        assertDisconnected(three);
        awaitConnections("cut", 1);
        int left = get(NODES.get(2).channels().members()
                .reach(to -> new MembersActor.Disconnect(MemberSelection.all(channel), "", to))).members();
        assertDisconnected(one);
        awaitConnections("cut", 0);
        return List.of(watching, left);
    }

    private static void assertDisconnected(Connected member) throws Exception {
        JsonNode closed = member.client().await("closed");
        assertEquals("1000 DISCONNECTED-API", closed.path("code").asInt() + " " + closed.path("reason").asText());
    }

    @Test
    @Order(5)
    void shouldListConnectionsOfAllNodesInPages() throws Exception {
        int each = MembersActor.PAGE + 5;
        Set<String> expected = new TreeSet<>();
        for (int i = 0; i < each; i++) {
            expected.add(connect(2, "many-" + i, "recvonly").id("connection_id"));
        }
        expected.add(connect(0, "many-0", "recvonly").id("connection_id"));

        List<ListedConnection> listed = allConnections();
        List<ListedSession> sessions = ask(() -> NODES.get(1).channels().members().sessions(Optional.empty()),
                list -> list.stream().filter(session -> session.channel().value().startsWith("many-"))
                        .mapToInt(ListedSession::total).sum() == each + 1);

        assertTrue(listed.stream().map(item -> item.connection().value()).collect(Collectors.toSet())
                .containsAll(expected));
        assertEquals(listed.size(), listed.stream().map(ListedConnection::connection).distinct().count());
        assertEquals(each, sessions.stream().filter(s -> s.channel().value().startsWith("many-")).count());
        ListedSession shared = sessions.stream().filter(s -> s.channel().value().equals("many-0")).findFirst()
                .orElseThrow();
        assertEquals("2 2", shared.connections() + " " + shared.total());
        awaitConnections("many-0", 2);
    }

    private static List<ListedConnection> allConnections() throws Exception {
        return ask(() -> NODES.get(1).channels().members().connections(Optional.empty()),
                list -> list.size() == NODES.stream().mapToInt(node -> node.status().connections()).sum());
    }

    /** The same connections as above, which still are there. */
    @Test
    @Order(5)
    void shouldTellTheStatisticsOfConnectionsOfAllNodesInPages() throws Exception {
        StarlingNode asked = NODES.get(1);

        List<ListedConnection> listed = allConnections();

        List<ConnectionStats> all = ask(() -> asked.channels().members().statistics(Optional.empty(), Optional.empty()),
                list -> list.size() == listed.size());

        assertTrue(listed.size() > MembersActor.STATISTICS_PAGE);
        assertEquals(listed, all.stream().map(ConnectionStats::connection).toList());
        all.forEach(each -> assertEquals(17, each.media().sentBytes()));
        ListedConnection one = listed.get(listed.size() - 1);
        assertEquals(one,
                ask(() -> asked.channels().members().statistics(Optional.of(one.channel()), Optional.of(one.client())),
                        list -> list.size() == 1).get(0).connection());
        assertEquals(List.of(), get(asked.channels().members().statistics(Optional.of(one.channel()),
                Optional.of(new ClientId("nobody")))));
        int here = get(asked.control().connectionStatistics()).size();
        assertTrue(here < all.size(), "only its own: " + here);
    }

    @Test
    @Order(6)
    void shouldEndASessionOnAllNodesAndBeginAnother() throws Exception {
        Set<String> sessions = new HashSet<>();
        Await.await("both nodes tell in time whom they had in it", () -> endSession(sessions),
                new MembersActor.Reached(true, 2)::equals);
        assertTrue(sessions.add(connect(1, "ends", "sendrecv").id("session_id")), "the session before goes on");
    }

    /** Begins a session that differs from all before, and ends it. */
    private static MembersActor.Reached endSession(Set<String> before) throws Exception {
        ChannelId channel = new ChannelId("ends");
        Connected one = connect(0, "ends", "sendrecv");
        Connected two = connect(1, "ends", "sendrecv");
        SessionId session = new SessionId(one.id("session_id"));
        assertEquals(one.id("session_id"), two.id("session_id"));
        assertTrue(before.add(one.id("session_id")), "the session before goes on");

        ask(() -> NODES.get(0).channels().members()
                .reach(to -> new MembersActor.EndSession(channel, SessionId.random(RandomGenerator.getDefault()), to)),
                outcome -> !outcome.found());
        MembersActor.Reached ended = get(
                NODES.get(0).channels().members().reach(to -> new MembersActor.EndSession(channel, session, to)));

        assertDisconnected(one);
        assertDisconnected(two);
        ask(() -> NODES.get(2).channels().members().sessions(Optional.of(channel)), List::isEmpty);
        // Nodes have no part of it any more before the channel's bookkeeping has heard so: until then newcomers are of the old one.
        Await.await("its end has been heard of",
                () -> get(((NodeSupervisor) NODES.get(1).cluster()).find(channel, false)),
                placement -> placement instanceof Placement.Here here && here.session().isEmpty());
        return ended;
    }

    @Test
    @Order(7)
    void shouldRequestAKeyFrameOfAConnectionOfThisNode() throws Exception {
        Connected one = connect(0, "key", "sendonly");
        ConnectionId id = new ConnectionId(one.id("connection_id"));

        assertTrue(NODES.get(0).control().requestKeyFrame(new ChannelId("key"), id, OptionalInt.empty()));
        assertFalse(NODES.get(0).control().requestKeyFrame(new ChannelId("other"), id, OptionalInt.empty()));
        assertFalse(NODES.get(1).control().requestKeyFrame(new ChannelId("key"), id, OptionalInt.empty()));
        assertEquals(Optional.of("http://127.0.0.1:3000/"), get(NODES.get(1).channels().apiUrlOf(id)));
    }

    @Test
    @Order(7)
    void shouldReportAJoinAndAnEndToTheEntity() throws Exception {
        ConnectionId id = new ConnectionId(connect(0, "entity", "sendonly").id("connection_id"));
        ClusterSystem life = ((NodeSupervisor) NODES.get(0).cluster()).current().orElseThrow();
        ActorSelection entity = Adapter.toClassic(life.system())
                .actorSelection("/system/sharding/connection/" + id.nodeKey() + "/" + id.value());
        ask(() -> entity.resolveOne(Duration.ofSeconds(5)).handle((found, failure) -> failure == null),
                started -> started);

        get(NODES.get(0).channels().members()
                .end(to -> new MembersActor.Disconnect(MemberSelection.of(new ChannelId("entity"), id), "", to)));

        ask(() -> life.locator().directory().beginMove(id, 1,
                new ConnectionEntity.Location(life.view().self().name(), 0)),
                ConnectionEntity.Verdict.STALE::equals);
    }

    @Test
    @Order(7)
    void shouldHaveAReceiverOfAnotherNodeGetAnotherEncoding() throws Exception {
        ChannelId channel = new ChannelId("rid");
        ConnectionId sender = new ConnectionId(connect(0, "rid", "sendonly").id("connection_id"));
        ConnectionId receiver = new ConnectionId(connect(1, "rid", "recvonly").id("connection_id"));

        for (StarlingNode asked : NODES) {
            Await.await("a receiver that knows the sender", () -> wish(asked,
                    new EncodingWish(channel, receiver, Optional.of(sender),
                            Optional.of(1))) == EncodingWish.Outcome.DONE);
            Await.await("the wish at the receiver's loop",
                    () -> MEDIA.get(1).wanted(receiver).equals(new WantedEncodings(2, Map.of(sender, 1))));
            assertEquals(EncodingWish.Outcome.DONE,
                    wish(asked, new EncodingWish(channel, receiver, Optional.empty(), Optional.empty())));
            Await.await("its end", () -> MEDIA.get(1).wanted(receiver).equals(new WantedEncodings(2, Map.of())));
            assertEquals(EncodingWish.Outcome.NO_RECEIVER, wish(asked,
                    new EncodingWish(new ChannelId("other"), receiver, Optional.empty(), Optional.of(2))));
        }
    }

    @Test
    @Order(7)
    void shouldHaveAReceiverOfAnotherNodeChoose() throws Exception {
        ConnectionId sender = new ConnectionId(connect(0, "choice", "sendonly").id("connection_id"));
        ConnectionId receiver = new ConnectionId(connect(1, "choice", "recvonly").id("connection_id"));
        Choice choice = new Choice(Choice.Taken.ALL, Map.of(sender, new Choice.Taken(false, true, Optional.of(1), 7)));
        ChoiceCall call = new ChoiceCall(new ChannelId("choice"), receiver, Optional.of(choice));

        ask(() -> NODES.get(2).channels().members().choose(call), outcome -> outcome.choice().equals(call.choice()));

        Await.await("the choice at the receiver's loop",
                () -> MEDIA.get(1).blocked(receiver).equals(Set.of(new TrackKey(sender, MediaKind.AUDIO)))
                        && MEDIA.get(1)
                                .wanted(receiver).equals(new WantedEncodings(2, Map.of(sender, 1), Map.of(sender, 7))));
    }

    /** Only its own node knows that this receiver has no spotlight. */
    @Test
    @Order(7)
    void shouldAskAReceiversNodeForOtherPicturesOfWhoHasTheFocus() throws Exception {
        ChannelId channel = new ChannelId("focus");
        ConnectionId receiver = new ConnectionId(connect(1, "focus", "recvonly").id("connection_id"));

        for (StarlingNode asked : NODES) {
            assertEquals(EncodingWish.Outcome.NO_SPOTLIGHT, get(asked.channels().members()
                    .wish(new SpotlightWish(channel, receiver, Optional.empty(), Optional.empty()))));
        }
    }

    /** 500 kbit/s for each who is alone. */
    @Test
    @Order(7)
    void shouldShareTheBitRateAmongSendersOfAllNodes() throws Exception {
        Connected one = connect(0, "share", "sendrecv");
        Connected two = connect(1, "share", "sendonly");
        connect(2, "share", "recvonly");

        awaitLimit(250, 0, one);
        awaitLimit(250, 1, two);
        one.client().vanish();
        awaitLimit(0, 1, two);
    }

    private static void awaitLimit(int kbps, int node, Connected sender) throws Exception {
        ConnectionId id = new ConnectionId(sender.id("connection_id"));
        Await.await(kbps + " kbit/s", () -> MEDIA.get(node).videoLimit(id) == kbps);
    }

    private static EncodingWish.Outcome wish(StarlingNode asked, EncodingWish wish) {
        return asked.channels().members().wish(wish).toCompletableFuture().join();
    }

    /** Half a megabyte, in messages of 256 KiB at most. An answer that comes too late is lost, but the next one counts its packets, too. */
    @Test
    @Order(7)
    void shouldCaptureAConnectionWhicheverNodeIsAsked() throws Exception {
        ConnectionId seen = new ConnectionId(connect(2, "seen", "sendonly").id("connection_id"));
        for (int i = 0; i < NODES.size(); i++) {
            AllMembers members = NODES.get(i).channels().members();
            CaptureOrder order = new CaptureOrder(seen, "capture-" + i, 600, false, "the test");
            ask(() -> members.ask(MembersActor.Captured.class, seen, to -> new MembersActor.StartCapture(order, to),
                    answer -> answer.part().state() == CapturedPart.State.NO_CONNECTION),
                    answer -> answer.part().state() == CapturedPart.State.RUNNING);

            CapturedPart part;
            do {
                part = ask(() -> members.takeCapture(seen, order.capture(), false), any -> true);
            } while (part.state() == CapturedPart.State.RUNNING && part.packets() < ScriptedMediaNode.CAPTURED);
            assertEquals(ScriptedMediaNode.CAPTURED, part.packets());
            assertEquals(CapturedPart.State.STOPPED,
                    ask(() -> members.takeCapture(seen, order.capture(), true), any -> true).state());
            assertEquals(CapturedPart.State.NO_CAPTURE,
                    ask(() -> members.takeCapture(seen, order.capture(), true), any -> true).state());
        }
    }

    /** The second node's two reports do not fit into one page. */
    @Test
    @Order(7)
    void shouldRefuseOnEveryNodeToResumeADisconnectedClient() throws Exception {
        Connected ada = connect(0, "dismissed", "recvonly");
        ask(() -> NODES.get(0).channels().members().reach(
                to -> new MembersActor.Disconnect(MemberSelection.all(new ChannelId("dismissed")), "", to)),
                any -> true);
        ada.client().await("closed");

        ObjectNode connect = Json.object().put("type", "connect").put("role", "recvonly").put("channel_id",
                "dismissed");
        connect.putObject("starling_resume").put("previous_connection_id", ada.id("connection_id"));
        for (StarlingNode node : NODES) {
            Await.await("the dismissal on this node", () -> {
                SignalingClient client = new SignalingClient(node);
                client.say(connect);
                String outcome = assertDoesNotThrow(client::awaitOutcome);
                client.vanish();
                return outcome;
            }, "DISCONNECTED-API"::equals);
        }
    }

    @Test
    @Order(8)
    void shouldTellWhatClientsOfAllNodesToldOfThemselves() throws Exception {
        ChannelId channel = new ChannelId("told");
        Random random = new Random(8);
        List<String> told = new ArrayList<>();
        for (Connected client : List.of(connect(0, "told", "recvonly"), connect(1, "told", "recvonly"),
                connect(1, "told", "recvonly"))) {
            assertTrue(client.client().await("ping").path("stats").booleanValue());
            ObjectNode pong = JsonNodeFactory.instance.objectNode().put("type", "pong");
            StringBuilder noise = new StringBuilder();
            random.ints(60_000, 0, 64).forEach(c -> noise.append((char) ('0' + c)));
            pong.putArray("stats").addObject().put("id", client.id("connection_id")).put("noise", noise.toString());
            told.add(client.id("connection_id") + pong.get("stats"));
            client.client().say(pong);
        }
        connect(1, "told", "recvonly");

        for (StarlingNode asked : NODES) {
            assertEquals(Set.copyOf(told), ask(() -> asked.channels().members().rtcStats(Optional.of(channel)),
                    list -> list.size() == 3).stream()
                    .map(each -> each.connection().connection().value() + each.stats().text())
                    .collect(Collectors.toSet()));
        }
        ask(() -> NODES.get(2).channels().members().rtcStats(Optional.empty()), list -> list.size() == 3);
        assertEquals(1, NODES.get(0).control().rtcStats().size());
        assertEquals(0, NODES.get(2).control().rtcStats().size());
    }
}
