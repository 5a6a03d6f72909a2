package starling.cluster;

import starling.media.features.spotlight.ChangeSpotlight;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.id.ChannelId;
import starling.core.id.ConnectionId;
import starling.core.settings.ClusterRelaySettings;
import starling.core.spotlight.SpotlightChange;
import starling.core.spotlight.SpotlightChange.Outcome;

/** A whole node, but for HTTP and media, whose channels no other node has a part of. */
@Tag("slow")
class SpotlightOnOneNodeTest {
    private static final ChannelId ROOM = new ChannelId("room");

    @ParameterizedTest(name = "clustered {0}, cluster_relay {1}")
    @CsvSource({"false, false", "true, false", "true, true"})
    void shouldLetTheApplicationChangeTheFocusAndItsNumber(boolean clustered, boolean relay) throws Exception {
        StarlingNode node = StarlingNode.start(ThreeNodes.settings(1, ThreeNodes.freePort(1), clustered, 10,
                new ClusterRelaySettings(relay, true, true)), new ScriptedMediaNode());
        if (clustered) {
            ThreeNodes.init(node.cluster(), List.of(ThreeNodes.name(1)));
            ThreeNodes.awaitServing(node);
        }
        SignalingClient first = connect(node, 0);
        ConnectionId speaker = new ConnectionId(first.awaitEvent("connection.created").path("connection_id").asText());

        assertEquals(Outcome.DONE, change(node, SpotlightChange.number(2)));
        assertEquals(Outcome.DONE, change(node, SpotlightChange.of(SpotlightChange.Kind.FOCUS, speaker)));

        assertEquals(2, first.awaitEvent("spotlight.focused").path("spotlight_number").asInt());
        assertEquals("SPOTLIGHT-NUMBER-CONFLICT", connect(node, 5).awaitOutcome());
        assertEquals("offer", connect(node, 2).awaitOutcome());
        node.terminate().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    /** @param number that the client names; 0: none */
    private static SignalingClient connect(StarlingNode node, int number) {
        SignalingClient client = new SignalingClient(node);
        var connect = JsonNodeFactory.instance.objectNode().put("type", "connect").put("role", "sendrecv")
                .put("channel_id", ROOM.value()).put("spotlight", true);
        client.say(number > 0 ? connect.put("spotlight_number", number) : connect);
        return client;
    }

    private static Outcome change(StarlingNode node, SpotlightChange change) throws Exception {
        return node.channels().ask(ROOM, new ChangeSpotlight(change)).toCompletableFuture().get(20, TimeUnit.SECONDS)
                .orElse(SpotlightChange.Outcome.NO_CHANNEL);
    }
}
