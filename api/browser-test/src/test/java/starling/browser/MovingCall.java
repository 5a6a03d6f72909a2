package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/** Two people in a call with sound, picture and messages, who are to notice nothing while it moves. */
final class MovingCall {
    static final Duration LIMIT = Duration.ofSeconds(60);
    /** Lines for {@code sora.conf}. */
    static final String SETTINGS = """
            data_channel_messaging = true
            cluster_failure_detection = 8 s
            cluster_stable_after = 6 s
            """;
    private static final String LABEL = "#count";
    /** Pictures of two seconds: what a move has broken shows by then, and the next one may follow. */
    private static final int FRAMES = 30;

    final String channel;
    final List<Participant> people;
    private final List<Integer> sound = new ArrayList<>();
    private final List<Integer> picture = new ArrayList<>();

    /** @param how they come, beside what makes them movable */
    MovingCall(String channel, String signalingUrl, Participant one, Participant other,
            UnaryOperator<Participant.Join> how) {
        this.channel = channel;
        this.people = List.of(one, other);
        people.forEach(person -> person.join(how.apply(
                Participant.options("sendrecv", channel, signalingUrl).dataChannels(true).label(LABEL, false, false))));
        goOn();
        for (Participant person : people) {
            person.untilHears(other(person), LIMIT);
            person.watchPauses();
            person.count(LABEL);
        }
    }

    private Participant other(Participant person) {
        return people.get(1 - people.indexOf(person));
    }

    /** Waits until both have seen more of each other. */
    void goOn() {
        List<Integer> before = people.stream().map(person -> person.untilSees(other(person), 1, LIMIT))
                .map(report -> report.findValue("framesDecoded").intValue()).toList();
        for (int i = 0; i < people.size(); i++) {
            people.get(i).untilSees(other(people.get(i)), before.get(i) + FRAMES, LIMIT);
        }
    }

    /** Notes the longest pauses since the last time, at each of them. */
    void notePauses() {
        goOn();
        for (Participant person : people) {
            JsonNode pauses = person.takePauses();
            sound.add(pauses.get("audio").intValue());
            picture.add(pauses.get("video").intValue());
        }
    }

    /** Milliseconds, of sound or picture. */
    int longestPause() {
        return Math.max(Collections.max(sound), Collections.max(picture));
    }

    /** No event but those of their coming, and each message once and in its order. */
    void assertNothingNoticed() {
        for (Participant person : people) {
            int said = person.stopCounting();
            assertEquals(IntStream.range(0, said).mapToObj(Integer::toString).toList(),
                    other(person).untilSaid(LABEL, said, LIMIT));
            JsonNode heard = person.untilHeard("true", LIMIT);
            assertTrue(heard.get("closed").isNull(), heard::toString);
            assertEquals(List.of(other(person).connectionId()), StreamSupport
                    .stream(person.report().get("streams").spliterator(), false).map(JsonNode::textValue).toList());
            List<String> events = heard.get("notifications").findValuesAsText("event_type");
            assertEquals(person == people.get(0) ? 2 : 1, Collections.frequency(events, "connection.created"),
                    events::toString);
            assertFalse(events.contains("connection.destroyed"), events::toString);
        }
    }

    @Override
    public String toString() {
        return "pauses of sound " + sound + ", of pictures " + picture + " ms";
    }
}
