package starling.browser;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A meeting of four Chromiums on three nodes, two of whom may have the focus. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class SpotlightTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration TURN = Duration.ofSeconds(6);

    private static Participant join(Stage stage, String channel, int node) {
        return stage.participant().join(Participant.options("sendrecv", channel, stage.spread().signalingUrl(node))
                .codec("VP8").bitRate(700).camera(640, 360, 5).spotlight());
    }

    /** Whether a single packet of somebody's sound has come: before that, statistics know of none. */
    private static boolean heard(Participant listener, Participant speaker) {
        for (JsonNode stream : listener.report().get("inbound")) {
            if (stream.get("kind").textValue().equals("audio")
                    && stream.path("participant").asText().equals(speaker.connectionId())) {
                return true;
            }
        }
        return false;
    }

    private static void say(Stage stage, String channel, String operation, Participant who) throws Exception {
        stage.spread().node(2).operation("Sora_20200807." + operation, Driver.parameters().put("channel_id", channel)
                .put("connection_id", who.connectionId()).toString());
    }

    @Test
    void shouldHearAndShowWhoSpeaks(Stage stage) throws Exception {
        String channel = stage.channel();
        Participant ada = join(stage, channel, 1);
        Participant bob = join(stage, channel, 2);
        Participant cem = join(stage, channel, 3);
        Participant dan = join(stage, channel, 1);
        for (Participant other : List.of(ada, cem, dan)) {
            bob.untilShows(other, 160, 90, LIMIT);
        }
        assertFalse(heard(bob, ada), "silence");

        CompletableFuture<JsonNode> speech = ada.speak(TURN);
        bob.untilHears(ada, LIMIT);
        bob.untilNotified("spotlight.focused", ada, LIMIT);
        bob.untilShows(ada, 320, 180, LIMIT);
        cem.untilShows(ada, 320, 180, LIMIT);
        assertFalse(heard(bob, dan), "somebody who is silent");
        speech.join();

        cem.speak(TURN).join();
        bob.untilShows(cem, 320, 180, LIMIT);
        dan.speak(TURN).join();

        bob.untilNotified("spotlight.unfocused", ada, LIMIT);
        bob.untilShows(dan, 320, 180, LIMIT);
        bob.untilShows(ada, 160, 90, LIMIT);
        bob.untilShows(cem, 320, 180, LIMIT);

        say(stage, channel, "FocusSpotlightFixed", ada);
        bob.untilShows(ada, 320, 180, LIMIT);
        say(stage, channel, "UnfocusSpotlight", ada);
        bob.untilShows(ada, 160, 90, LIMIT);
    }
}
