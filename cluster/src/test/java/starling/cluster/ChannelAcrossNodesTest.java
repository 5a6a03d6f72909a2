package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.cluster.typed.Cluster;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.member.NotifyMetadata;
import starling.core.settings.ClusterRelaySettings;
import starling.media.members.MemberMetadata;

/**
 * One channel on three whole nodes, but for HTTP and media, with relay and without affinity. One story in order, because a
 * cluster takes seconds to form.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ChannelAcrossNodesTest {
    private static final List<StarlingNode> NODES = new ArrayList<>();

    @BeforeAll
    static void startNodes() throws Exception {
        ThreeNodes.form(NODES, (number, port) -> StarlingNode.start(
                ThreeNodes.settings(number, port, true, 100, new ClusterRelaySettings(true, false, true)),
                new ScriptedMediaNode()));
    }

    @AfterAll
    static void stopNodes() throws Exception {
        ThreeNodes.stop(NODES);
    }

    @Test
    @Order(1)
    void shouldTellMembersOfAllNodesOfEachOther() throws Exception {
        SignalingClient one = new SignalingClient(NODES.get(0)).connect("room", false);
        JsonNode first = one.awaitEvent("connection.created");
        SignalingClient two = new SignalingClient(NODES.get(1)).connect("room", "sendonly", false);
        List<JsonNode> toldTwo = two.awaitAll(2);
        JsonNode second = toldTwo.get(0);
        assertEquals(first.path("connection_id"), toldTwo.get(1).path("connection_id"));
        assertEquals(first.path("session_id"), second.path("session_id"));

        JsonNode heard = one.awaitEvent("connection.created");
        assertEquals(second.path("connection_id"), heard.path("connection_id"));
        assertEquals(1, heard.path("channel_sendonly_connections").asInt());
        assertEquals(1, heard.path("channel_sendrecv_connections").asInt());

        SignalingClient three = new SignalingClient(NODES.get(2)).connect("room", "recvonly", false);
        List<JsonNode> toldThree = three.awaitAll(3);
        JsonNode third = toldThree.get(0);
        assertEquals(Set.of(first.path("connection_id"), second.path("connection_id")),
                Set.of(toldThree.get(1).path("connection_id"), toldThree.get(2).path("connection_id")));
        assertEquals(1, one.awaitEvent("connection.created").path("channel_recvonly_connections").asInt());
        assertEquals(third.path("connection_id"), two.awaitEvent("connection.created").path("connection_id"));

        three.vanish();
        assertEquals(2, one.awaitEvent("connection.destroyed").path("channel_connections").asInt());
        assertEquals(third.path("connection_id"), two.awaitEvent("connection.destroyed").path("connection_id"));
        one.vanish();
        two.awaitEvent("connection.destroyed");
        two.vanish();
    }

    /** What is put on one node is told on the others, to who is there and to who comes. */
    @Test
    @Order(2)
    void shouldTellMetadataThatTheApplicationHasPut() throws Exception {
        ChannelId room = new ChannelId("metadata");
        SignalingClient one = new SignalingClient(NODES.get(0)).connect("metadata", false);
        ConnectionId id = new ConnectionId(one.awaitEvent("connection.created").path("connection_id").asText());
        SignalingClient two = new SignalingClient(NODES.get(1)).connect("metadata", false);
        JsonNode ofOne = two.awaitAll(2).get(1);
        assertEquals(id.value(), ofOne.path("connection_id").asText());
        assertTrue(ofOne.path("metadata").isNull());
        NodeControl owner = NODES.get(0).control();

        assertEquals(new NotifyMetadata.NoConnection(), owner.editNotifyMetadata(new ChannelId("other"), id,
                new NotifyMetadata.DeleteItem("a")));
        assertEquals(new NotifyMetadata.NoConnection(),
                NODES.get(1).control().editNotifyMetadata(room, id, new NotifyMetadata.DeleteItem("a")));
        for (int n = 0; n < 10; n++) {
            owner.editNotifyMetadata(room, id, new NotifyMetadata.PutItem("n", IntNode.valueOf(n)));
        }
        SignalingClient marker = new SignalingClient(NODES.get(0)).connect("metadata", "recvonly", false);
        assertEquals("{\"n\":9}",
                marker.awaitEvent("connection.created").path("data").path(0).path("metadata").toString());
        two.awaitEvent("connection.created");
        SignalingClient three = new SignalingClient(NODES.get(2)).connect("metadata", false);

        List<JsonNode> toldThree = three.awaitAll(4);
        assertEquals(List.of("{\"n\":9}"),
                toldThree.stream().filter(told -> told.path("connection_id").asText().equals(id.value()))
                        .map(told -> told.path("metadata").toString()).toList());
        for (StarlingNode node : NODES) {
            // A list lacks what a busy node has not told within two seconds.
            List<MemberMetadata> all = Await.await("metadata of all", () -> node.channels().members().metadata(room)
                    .toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join(), list -> list.size() == 4);
            assertEquals(List.of("{\"n\":9}"), all.stream().filter(item -> item.connection().equals(id))
                    .map(MemberMetadata::metadata).toList());
        }
        two.awaitEvent("connection.created");
        one.vanish();
        assertEquals("{\"n\":9}", two.awaitEvent("connection.destroyed").path("metadata").toString());
        two.vanish();
        three.vanish();
        marker.vanish();
    }

    /** All at the same moment on a new channel: whoever decides must give all the same session. */
    @Test
    @Order(2)
    void shouldGiveOneSessionToThoseWhoComeAtOnce() throws Exception {
        List<SignalingClient> clients = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            clients.add(new SignalingClient(NODES.get(i % 3)).connect("at once", false));
        }

        Set<String> sessions = new HashSet<>();
        for (SignalingClient client : clients) {
            sessions.add(client.await("offer").path("session_id").asText());
        }

        assertEquals(1, sessions.size(), sessions.toString());
        clients.forEach(SignalingClient::vanish);
    }

    /** All have it or none has, whoever comes first and wherever. */
    @Test
    @Order(2)
    void shouldGiveAllOfASessionTheSameSpotlight() throws Exception {
        for (int room = 0; room < 4; room++) {
            List<SignalingClient> clients = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                clients.add(new SignalingClient(NODES.get(i % 3)));
                clients.get(i).say(JsonNodeFactory.instance.objectNode().put("type", "connect").put("role", "sendrecv")
                        .put("channel_id", "spotlight " + room).put("spotlight", i % 2 == 0));
            }

            Map<Boolean, Set<String>> outcomes = new HashMap<>();
            for (int i = 0; i < 6; i++) {
                outcomes.computeIfAbsent(i % 2 == 0, key -> new HashSet<>()).add(clients.get(i).awaitOutcome());
            }

            assertEquals(Set.of(Set.of("offer"), Set.of("SPOTLIGHT-CONFLICT")), Set.copyOf(outcomes.values()));
            clients.forEach(SignalingClient::vanish);
        }
    }

    /** Its clustered half falls silent and is removed, as after a kill or a cut; then it returns. */
    @Test
    @Order(3)
    @Tag("trial")
    @Tag("cluster")
    void shouldEndTheMembersOfALostNodeOnceAndFindThemAgain() throws Exception {
        SignalingClient one = new SignalingClient(NODES.get(0)).connect("survives", false);
        one.awaitEvent("connection.created");
        SignalingClient three = new SignalingClient(NODES.get(2)).connect("survives", false);
        JsonNode lost = three.awaitEvent("connection.created");
        one.awaitEvent("connection.created");
        NodeSupervisor supervisor = (NodeSupervisor) NODES.get(2).cluster();
        ClusterSystem firstLife = supervisor.current().orElseThrow();

        firstLife.terminate();

        JsonNode gone = one.awaitEvent("connection.destroyed");
        assertEquals(lost.path("connection_id"), gone.path("connection_id"));
        assertEquals(1, gone.path("channel_connections").asInt());
        JsonNode back = one.awaitEvent("connection.created");
        assertEquals(lost.path("connection_id"), back.path("connection_id"));
        assertEquals(2, back.path("channel_connections").asInt());
        assertTrue(Cluster.get(firstLife.system()).isTerminated());
        three.vanish();
        one.awaitEvent("connection.destroyed");
        one.vanish();
    }

    /** The channel's bookkeeping of some of these was on the node that stops. */
    @Test
    @Order(4)
    void shouldGoOnWhenANodeStops() throws Exception {
        ThreeNodes.awaitReady(NODES);
        List<SignalingClient> ones = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            SignalingClient one = new SignalingClient(NODES.get(0)).connect("goes on " + i, false);
            one.awaitEvent("connection.created");
            new SignalingClient(NODES.get(2)).connect("goes on " + i, false).awaitEvent("connection.created");
            one.awaitEvent("connection.created");
            ones.add(one);
        }

        NODES.remove(2).terminate().toCompletableFuture().get(30, TimeUnit.SECONDS);

        for (int i = 0; i < 6; i++) {
            assertEquals(1, ones.get(i).awaitEvent("connection.destroyed").path("channel_connections").asInt());
            SignalingClient two = new SignalingClient(NODES.get(1)).connect("goes on " + i, false);
            two.awaitAll(2);
            assertEquals(2, ones.get(i).awaitEvent("connection.created").path("channel_connections").asInt());
        }
    }
}
