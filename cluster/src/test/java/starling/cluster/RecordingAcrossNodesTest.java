package starling.cluster;

import starling.media.features.recording.ChangeRecording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import starling.core.id.ChannelId;
import starling.core.id.RecordingId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.RecordingChange;
import starling.core.member.RecordingOrder;
import starling.core.member.RecordingTerms;
import starling.core.settings.ClusterRelaySettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.RecordingSettings;
import starling.core.settings.SessionSettings;
import starling.media.port.AuthPort;
import starling.media.port.ChannelReport;
import starling.media.port.NodeEvents;
import starling.media.port.SessionPort;

/** Recordings of channels on three whole nodes, but for HTTP and media: everybody says a little. One story in order. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecordingAcrossNodesTest {
    private static final List<StarlingNode> NODES = new ArrayList<>();
    /** With the number of the node that tells. */
    private static final Queue<Map.Entry<Integer, ChannelReport.Recorded>> TOLD = new ConcurrentLinkedQueue<>();
    private static int port;

    @TempDir
    private static Path directory;

    private static StarlingNode start(int number) {
        NodeSettings s = ThreeNodes.settings(number, port, true, 100, new ClusterRelaySettings(true, false, true));
        RecordingSettings recording = new RecordingSettings(directory.resolve("node-" + number).toString(),
                new RecordingTerms.Limits(86_400, 86_400, false));
        NodeEvents events = new NodeEvents() {
            @Override
            public void reported(ChannelReport report) {
                if (report instanceof ChannelReport.Recorded recorded) {
                    TOLD.add(Map.entry(number, recorded));
                }
            }
        };
        return StarlingNode.start(
                new NodeSettings(s.nodeName(), s.maxConnections(), s.devtools(), s.logDir(), s.dataDir(),
                        new SessionSettings(Duration.ofSeconds(1), Optional.empty()), s.network(), s.media(),
                        s.signaling(), s.cluster(), s.journal(), s.webhooks(), s.eventWebhook(), s.tls(),
                        recording, s.forwarding(), s.logs(), s.apiReading(), s.capture(), s.audioStreaming(),
                        s.invitations(), s.callPage(), s.jobs()),
                new ScriptedMediaNode(), new NodeListeners(events, vanished -> {}, AuthPort.OPEN, SessionPort.OPEN));
    }

    @BeforeAll
    static void startNodes() throws Exception {
        ThreeNodes.form(NODES, (number, free) -> {
            port = free;
            return start(number);
        });
    }

    @AfterAll
    static void stopNodes() throws Exception {
        ThreeNodes.stop(NODES);
    }

    private static SignalingClient enter(int number, String channel) throws Exception {
        SignalingClient client = new SignalingClient(NODES.get(number - 1)).connect(channel, false);
        client.awaitEvent("connection.created");
        return client;
    }

    /** Any node may be asked. */
    private static void change(int number, String channel, String order) throws Exception {
        assertEquals(Optional.empty(), NODES.get(number - 1).channels()
                .ask(new ChannelId(channel),
                        new ChangeRecording(new RecordingChange(order, Instant.now().toEpochMilli())))
                .toCompletableFuture().get(20, TimeUnit.SECONDS).orElseThrow().problem());
    }

    private static RecordingOrder record(int number, String channel) throws Exception {
        SessionId session = NODES.get(number - 1).channels().members().sessions(Optional.of(new ChannelId(channel)))
                .toCompletableFuture().get(20, TimeUnit.SECONDS).get(0).session();
        RecordingOrder order = new RecordingOrder(RecordingId.random(new SecureRandom()), session, Instant.now(),
                new RecordingTerms(0, 0, false, JsonText.NONE));
        change(number, channel, order.text());
        return order;
    }

    private static List<JsonNode> told(String channel, String type) {
        return TOLD.stream().map(Map.Entry::getValue)
                .filter(each -> each.channel().value().equals(channel) && each.type().equals(type))
                .map(each -> each.data().tree()).toList();
    }

    private static void awaitTold(String channel, String type, int times) throws InterruptedException {
        Await.await(times + " times " + type + " of " + channel, () -> told(channel, type).size() >= times);
    }

    private static JsonNode awaitReport(String channel) throws InterruptedException {
        awaitTold(channel, "recording.report", 1);
        return told(channel, "recording.report").get(0);
    }

    /** Each connection's node. */
    private static Map<String, String> nodes(JsonNode list) {
        Map<String, String> nodes = new TreeMap<>();
        list.forEach(each -> nodes.put(each.path("connection_id").asText(), each.path("node_name").asText()));
        assertEquals(list.size(), nodes.size(), list.toString());
        return nodes;
    }

    private static Map<String, String> started(String channel) {
        Map<String, String> started = new HashMap<>();
        TOLD.stream().filter(each -> each.getValue().channel().value().equals(channel)
                && each.getValue().type().equals("archive.started"))
                .forEach(each -> started.put(each.getValue().data().tree().path("connection_id").asText(),
                        ThreeNodes.name(each.getKey())));
        return started;
    }

    @Test
    @Order(1)
    void shouldReportOnceWhatAllNodesHaveRecorded() throws Exception {
        enter(1, "room");
        enter(2, "room");
        RecordingOrder order = record(3, "room");
        awaitTold("room", "archive.started", 2);

        change(2, "room", "");

        JsonNode report = awaitReport("room");
        assertEquals(started("room"), nodes(report.path("archives")));
        assertEquals(List.of(ThreeNodes.name(1), ThreeNodes.name(2)),
                nodes(report.path("archives")).values().stream().sorted().toList());
        assertEquals("[]", report.path("failed_archives").toString());
        assertEquals(order.id().value(), report.path("recording_id").asText());
        assertEquals(order.session().value(), report.path("session_id").asText());
        for (JsonNode archive : report.path("archives")) {
            assertTrue(Files.exists(Path.of(archive.path("file_path").asText())), archive.toString());
            assertTrue(Files.exists(Path.of(archive.path("metadata_file_path").asText())), archive.toString());
        }
        assertEquals(1, told("room", "recording.started").size());
    }

    /** It is gone for the others before its clients and its recorder hear of anything. */
    private static void kill(int number) throws Exception {
        ClusterSystem life = ((NodeSupervisor) NODES.get(number - 1).cluster()).current().orElseThrow();
        life.terminate();
        life.terminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        stop(number);
    }

    private static void stop(int number) throws Exception {
        NODES.get(number - 1).terminate().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    private static void startAgain(int number) throws InterruptedException {
        NODES.set(number - 1, start(number));
        ThreeNodes.awaitReady(NODES);
    }

    private static void awaitAlone(SignalingClient client) throws Exception {
        JsonNode event = client.await("notify");
        while (event.path("channel_connections").asInt(0) != 1) { // events of recordings have no such field
            event = client.await("notify");
        }
    }

    @Test
    @Order(2)
    @Tag("trial")
    @Tag("cluster")
    void shouldNameWhomANodeThatDiedHadRecorded() throws Exception {
        SignalingClient stays = enter(1, "dies");
        SignalingClient leaves = enter(3, "dies");
        enter(3, "dies");
        record(1, "dies");
        awaitTold("dies", "archive.started", 3);
        leaves.vanish();
        awaitTold("dies", "archive.available", 1);

        kill(3);
        awaitAlone(stays);
        change(1, "dies", "");

        JsonNode report = awaitReport("dies");
        assertEquals(List.of(ThreeNodes.name(1)), List.copyOf(nodes(report.path("archives")).values()));
        assertEquals(List.of(ThreeNodes.name(3), ThreeNodes.name(3)),
                List.copyOf(nodes(report.path("failed_archives")).values()));
        startAgain(3);
        assertEquals(1, told("dies", "recording.report").size());
    }

    @Test
    @Order(3)
    void shouldReportOnceAlthoughANodeStopsWhenAllHaveLeft() throws Exception {
        SignalingClient first = enter(1, "stops");
        SignalingClient last = enter(2, "stops");
        record(1, "stops");
        awaitTold("stops", "archive.started", 2);
        first.vanish();
        awaitAlone(last);

        stop(2);
        awaitReport("stops");
        startAgain(2);
        Await.await("no branch is left", () -> NODES.stream()
                .allMatch(node -> node.control().channels().stream()
                        .noneMatch(c -> c.channel().value().equals("stops"))));

        assertEquals(1, told("stops", "recording.report").size());
    }

    /** As for maintenance: the last one does not leave the report to others. */
    @Test
    @Order(4)
    void shouldReportOnceWhenAllNodesStopOneAfterTheOther() throws Exception {
        enter(1, "all stop");
        enter(2, "all stop");
        record(1, "all stop");
        awaitTold("all stop", "archive.started", 2);

        stop(1);
        stop(2);
        JsonNode report = awaitReport("all stop");
        assertEquals(List.of(ThreeNodes.name(2)), List.copyOf(nodes(report.path("archives")).values()));
        assertEquals(List.of(ThreeNodes.name(1)), List.copyOf(nodes(report.path("failed_archives")).values()));
        NODES.set(0, start(1));
        startAgain(2);

        assertEquals(1, told("all stop", "recording.report").size());
    }
}
