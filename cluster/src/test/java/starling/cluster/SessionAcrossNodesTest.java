package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import starling.core.member.SessionTerms;
import starling.core.settings.ClusterRelaySettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.SessionSettings;
import starling.media.port.AuthPort;
import starling.media.port.ChannelReport;
import starling.media.port.NodeEvents;
import starling.media.port.SessionFacts;
import starling.media.port.SessionPort;

/** Sessions on three whole nodes, but for HTTP and media, that an application begins, limits and hears the end of. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SessionAcrossNodesTest {
    private static final List<StarlingNode> NODES = new ArrayList<>();
    private static final ConcurrentLinkedQueue<SessionFacts> ASKED = new ConcurrentLinkedQueue<>();
    private static final ConcurrentLinkedQueue<ChannelReport> REPORTS = new ConcurrentLinkedQueue<>();
    private static volatile CompletableFuture<Optional<SessionTerms>> answer = terms(0);

    private static final NodeListeners APPLICATION = new NodeListeners(new NodeEvents() {
        @Override
        public void reported(ChannelReport report) {
            REPORTS.add(report);
        }
    }, vanished -> {}, AuthPort.OPEN, new SessionPort() {
        @Override
        public boolean asks() {
            return true;
        }

        @Override
        public CompletionStage<Optional<SessionTerms>> created(SessionFacts facts) {
            ASKED.add(facts);
            return answer;
        }
    });

    private static CompletableFuture<Optional<SessionTerms>> terms(int maxConnections) {
        return CompletableFuture.completedFuture(Optional.of(new SessionTerms(maxConnections, "")));
    }

    @BeforeAll
    static void startNodes() throws Exception {
        ThreeNodes.form(NODES, (number, port) -> {
            NodeSettings s = ThreeNodes.settings(number, port, true, 100, new ClusterRelaySettings(true, false, true));
            return StarlingNode.start(
                    new NodeSettings(s.nodeName(), s.maxConnections(), s.devtools(), s.logDir(), s.dataDir(),
                            new SessionSettings(Duration.ofSeconds(1), Optional.empty()), s.network(), s.media(),
                            s.signaling(), s.cluster(), s.journal(), s.webhooks(), s.eventWebhook()),
                    new ScriptedMediaNode(), APPLICATION);
        });
    }

    @AfterAll
    static void stopNodes() throws Exception {
        ThreeNodes.stop(NODES);
    }

    @Test
    @Order(1)
    void shouldAskOnceForThoseWhoComeAtOnceOnSeveralNodes() throws Exception {
        answer = new CompletableFuture<>();
        List<SignalingClient> clients = connect("at once", 9);
        Await.await("the application is asked", () -> !ASKED.isEmpty());

        answer.complete(Optional.of(SessionTerms.NONE));

        Set<String> sessions = new HashSet<>();
        for (SignalingClient client : clients) {
            sessions.add(client.await("offer").path("session_id").asText());
        }
        assertEquals(Set.of(ASKED.remove().session().value()), sessions);
        assertEquals(0, ASKED.size());
        clients.forEach(SignalingClient::vanish);
    }

    @Test
    @Order(2)
    void shouldRefuseAllWhoWaitIfTheSessionMayNotBegin() throws Exception {
        answer = new CompletableFuture<>();
        List<SignalingClient> clients = connect("may not", 6);
        Await.await("the application is asked", () -> !ASKED.isEmpty());
        for (StarlingNode node : NODES) {
            Await.await("its clients wait", () -> node.status().connections() >= 2);
        }

        answer.complete(Optional.empty());

        for (SignalingClient client : clients) {
            assertEquals("SESSION-WEBHOOK-ERROR", client.awaitOutcome());
        }
        ASKED.clear();
    }

    @Test
    @Order(3)
    void shouldSeatExactlyAsManyAsTheSessionMayHave() throws Exception {
        answer = terms(4);
        Map<String, List<SignalingClient>> outcomes = new HashMap<>();
        for (SignalingClient client : connect("limited", 30)) {
            outcomes.computeIfAbsent(client.awaitOutcome(), key -> new ArrayList<>()).add(client);
        }
        assertEquals(Map.of("offer", 4, "CONNECTION-LIMIT", 26), Map.of("offer", outcomes.get("offer").size(),
                "CONNECTION-LIMIT", outcomes.get("CONNECTION-LIMIT").size()));

        outcomes.get("offer").get(0).vanish();

        Await.await("a seat comes free", () -> outcome(new SignalingClient(NODES.get(1)).connect("limited", false))
                .equals("offer"));
        assertEquals("CONNECTION-LIMIT", outcome(new SignalingClient(NODES.get(2)).connect("limited", false)));
    }

    @Test
    @Order(5)
    void shouldTellTheEndOfASessionOnceAlthoughItsLastBranchesEndTogether() throws Exception {
        answer = terms(0);
        List<SignalingClient> clients = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            for (SignalingClient client : connect("together " + i, 3)) {
                assertEquals("offer", outcome(client));
                clients.add(client);
            }
        }
        clients.forEach(SignalingClient::vanish);

        awaitEnds("together", 10);
    }

    /** Those it began are told of by others from then on. */
    @Test
    @Order(6)
    @Tag("trial")
    @Tag("cluster")
    void shouldTellTheEndOfSessionsWhoseTellerIsGone() throws Exception {
        List<SignalingClient> clients = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            SignalingClient first = new SignalingClient(NODES.get(2)).connect("teller " + i, false);
            assertEquals("offer", outcome(first));
            for (StarlingNode node : NODES.subList(0, 2)) {
                clients.add(new SignalingClient(node).connect("teller " + i, false));
                assertEquals("offer", outcome(clients.get(clients.size() - 1)));
            }
        }

        NODES.remove(2).terminate().toCompletableFuture().get(30, TimeUnit.SECONDS);
        clients.forEach(SignalingClient::vanish);

        awaitEnds("teller", 6);
    }

    /** As after an update of an app: nobody is in the session any more, and all who come differ from it. */
    @Test
    @Order(7)
    void shouldEndASessionAlthoughOthersAreRefusedAllTheTime() throws Exception {
        SignalingClient last = new SignalingClient(NODES.get(0)).connect("updated", false);
        assertEquals("offer", outcome(last));
        assertEquals("SPOTLIGHT-CONFLICT", outcome(withSpotlight(1, "updated")));
        last.vanish();

        Await.await("those who come have a session of their own", () -> {
            List<SignalingClient> updated = List.of(withSpotlight(1, "updated"), withSpotlight(0, "updated"));
            List<String> outcomes = updated.stream().map(SessionAcrossNodesTest::outcome).toList();
            updated.forEach(SignalingClient::vanish);
            return outcomes.equals(List.of("offer", "offer"));
        });
    }

    private static SignalingClient withSpotlight(int node, String channel) {
        SignalingClient client = new SignalingClient(NODES.get(node));
        client.say(JsonNodeFactory.instance.objectNode().put("type", "connect").put("role", "sendrecv")
                .put("channel_id", channel).put("spotlight", true));
        return client;
    }

    private static List<SignalingClient> connect(String channel, int clients) {
        List<SignalingClient> all = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            all.add(new SignalingClient(NODES.get(i % 3)).connect(channel, false));
        }
        return all;
    }

    private static String outcome(SignalingClient client) {
        try {
            return client.awaitOutcome();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** As many sessions of channels with these names begin as end, and each ends once. */
    private static void awaitEnds(String prefix, int sessions) throws InterruptedException {
        Await.await("no branch is left", () -> NODES.stream().mapToInt(node -> (int) ((RunningNode) node).channels()
                .members().sessions(Optional.empty()).toCompletableFuture().join().stream()
                .filter(session -> session.channel().value().startsWith(prefix)).count()).sum() == 0);
        // A branch is off the list before its node tells what ended with it.
        Await.await("the ends are told", () -> destroyed(prefix).size() >= created(prefix).size());
        assertEquals(sessions, created(prefix).size());
        assertEquals(created(prefix), destroyed(prefix));
    }

    private static List<String> created(String prefix) {
        return REPORTS.stream().filter(report -> report.channel().value().startsWith(prefix))
                .filter(ChannelReport.SessionCreated.class::isInstance).map(ChannelReport.SessionCreated.class::cast)
                .map(begun -> begun.facts().session().value()).sorted().toList();
    }

    private static List<String> destroyed(String prefix) {
        return REPORTS.stream().filter(report -> report.channel().value().startsWith(prefix))
                .filter(ChannelReport.SessionDestroyed.class::isInstance)
                .map(ChannelReport.SessionDestroyed.class::cast).map(over -> over.facts().session().value()).sorted()
                .toList();
    }
}
