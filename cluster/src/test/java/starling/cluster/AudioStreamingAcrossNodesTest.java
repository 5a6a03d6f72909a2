package starling.cluster;

import starling.media.features.speech.StreamAudio;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.id.SessionId;
import starling.core.json.JsonText;
import starling.core.member.Member;
import starling.core.member.SessionTerms;
import starling.core.settings.ClusterRelaySettings;
import starling.core.settings.NodeSettings;
import starling.core.settings.SessionSettings;
import starling.media.port.AuthPort;
import starling.media.port.ChannelReport;
import starling.media.port.NodeEvents;
import starling.media.port.SessionFacts;
import starling.media.port.SessionPort;
import starling.media.streaming.AudioStreamingPort;

/** Audio streaming on three whole nodes, but for HTTP, media and the gateway. */
@Tag("slow")
class AudioStreamingAcrossNodesTest {
    private static final List<StarlingNode> NODES = new ArrayList<>();
    private static final Map<String, AudioStreamingPort.Listener> STREAMED = new ConcurrentHashMap<>();
    private static final Set<String> UNSUBSCRIBED = ConcurrentHashMap.newKeySet();
    private static final Queue<ChannelReport.Streamed> TOLD = new ConcurrentLinkedQueue<>();

    private record Person(SignalingClient client, String id) {}

    private static final class Gateway implements AudioStreamingPort, NodeEvents {
        @Override
        public void begin(Member member, SessionId session, Listener listener) {
            STREAMED.put(member.connectionId().value(), listener);
        }

        @Override
        public void end(ConnectionId connection) {
            STREAMED.remove(connection.value());
        }

        @Override
        public boolean isSubscribed(ConnectionId connection) {
            return !UNSUBSCRIBED.contains(connection.value());
        }

        @Override
        public void reported(ChannelReport report) {
            if (report instanceof ChannelReport.Streamed streamed) {
                TOLD.add(streamed);
            }
        }
    }

    private static final class Application implements SessionPort {
        @Override
        public boolean asks() {
            return true;
        }

        @Override
        public CompletionStage<Optional<SessionTerms>> created(SessionFacts facts) {
            return CompletableFuture
                    .completedStage(Optional.of(SessionTerms.NONE.streamed(facts.channel().value().equals("auto"))));
        }
    }

    @BeforeAll
    static void startNodes() throws Exception {
        ThreeNodes.form(NODES, (number, port) -> {
            NodeSettings s = ThreeNodes.settings(number, port, true, 100, new ClusterRelaySettings(true, false, true));
            Gateway gateway = new Gateway();
            return StarlingNode.start(
                    new NodeSettings(s.nodeName(), s.maxConnections(), s.devtools(), s.logDir(), s.dataDir(),
                            new SessionSettings(Duration.ofSeconds(1), Optional.empty()), s.network(), s.media(),
                            s.signaling(),
                            s.cluster(), s.journal(), s.webhooks(), s.eventWebhook()),
                    new ScriptedMediaNode(),
                    new NodeListeners(gateway, vanished -> {}, AuthPort.OPEN, new Application(), gateway));
        });
    }

    @AfterAll
    static void stopNodes() throws Exception {
        ThreeNodes.stop(NODES);
    }

    private static Person enter(int number, String channel, int connections) throws Exception {
        SignalingClient client = new SignalingClient(NODES.get(number - 1)).connect(channel, false);
        String id = client.await("offer").path("connection_id").asText();
        client.awaitAll(connections);
        return new Person(client, id);
    }

    private static Optional<Boolean> stream(int number, String channel, boolean on) throws Exception {
        return NODES.get(number - 1).channels().ask(new ChannelId(channel), new StreamAudio(on)).toCompletableFuture()
                .get(30,
                        TimeUnit.SECONDS);
    }

    private static void awaitStreamed(boolean streamed, Person... people) throws InterruptedException {
        Await.await("streamed: " + streamed,
                () -> Stream.of(people).allMatch(each -> STREAMED.containsKey(each.id) == streamed));
    }

    private static void awaitTold(String channel, String... events) throws InterruptedException {
        Await.await("webhooks", () -> TOLD.stream().filter(each -> each.channel().value().equals(channel))
                .map(each -> each.type().replace("audio-streaming.", "")).toList(), List.of(events)::equals);
    }

    private static void say(Person speaker, int number) {
        STREAMED.get(speaker.id).onResult(JsonText.parse("{\"n\":" + number + "}").orElseThrow());
    }

    private static void assertPushed(Person to, Person speaker, int number) throws Exception {
        assertEquals(
                "{\"type\":\"audio_streaming_result\",\"connection_id\":\"" + speaker.id + "\",\"result\":{\"n\":"
                        + number + "}}",
                to.client.await("push").path("data").toString());
    }

    @Test
    void shouldStreamOnAllNodesAndPushToWhoWantsIt() throws Exception {
        Person first = enter(1, "room", 1);
        Person second = enter(2, "room", 2);
        assertEquals(Optional.of(false), stream(3, "room", true));
        assertEquals(Optional.of(true), stream(1, "room", true));
        Person late = enter(3, "room", 3);
        Person beside = enter(2, "room", 4);
        awaitStreamed(true, first, second, late, beside);

        UNSUBSCRIBED.add(second.id);
        say(first, 1);
        for (Person each : List.of(first, late, beside)) {
            assertPushed(each, first, 1);
        }
        UNSUBSCRIBED.remove(second.id);
        say(late, 2);
        for (Person each : List.of(first, second, late, beside)) {
            assertPushed(each, late, 2);
        }
        STREAMED.get(late.id).onFailed("gone", true);
        assertEquals(late.id, first.client.awaitEvent("audio-streaming.failed").path("failed_connection_id").asText());

        assertEquals(Optional.of(true), stream(2, "room", false));
        awaitStreamed(false, first, second, late, beside);
        awaitTold("room", "started", "failed", "stopped");
        assertEquals(Optional.empty(), stream(2, "nobody's", true));
    }

    @Test
    void shouldBeginAndEndWithTheSession() throws Exception {
        Person first = enter(1, "auto", 1);
        Person second = enter(2, "auto", 2);
        awaitStreamed(true, first, second);

        first.client.vanish();
        awaitStreamed(false, first);
        assertTrue(STREAMED.containsKey(second.id));
        second.client.vanish();

        awaitStreamed(false, second);
        awaitTold("auto", "started", "stopped");
    }
}
