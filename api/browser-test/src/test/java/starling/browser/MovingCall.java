package starling.browser;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
    /** Half a second of audio, which is more than a jitter buffer still holds when the standby takes over. */
    private static final int SAMPLES = 24_000;

    final String channel;
    final List<Participant> people;
    private final List<Integer> sound = new ArrayList<>();
    private final List<Integer> picture = new ArrayList<>();
    private String formerHost = "";
    private List<String> formerSsrcs = List.of();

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

    /** The address of the node that they send to. */
    String host() {
        return people.get(0).report().at("/transport/address").textValue();
    }

    /** Waits until the nodes with these API URLs are standbys for both, for the viewers, and for nobody else. */
    void awaitStandbys(List<String> apiUrls, Participant... viewers) {
        assertTimeoutPreemptively(LIMIT.multipliedBy(2), () -> {
            while (apiUrls.stream().mapToDouble(MovingCall::standbys).sum() != people.size() + viewers.length) {
                goOn();
            }
        }, "no standbys");
        goOn();
        people.forEach(Participant::takePauses);
        formerHost = host();
        formerSsrcs = ssrcs();
    }

    private List<String> ssrcs() {
        return people.stream().flatMap(person -> Stream.of("audio", "video")
                .map(kind -> Participant.inbound(person.report(), other(person), kind).get("ssrc").asText())).toList();
    }

    static double standbys(String apiUrl) {
        return assertDoesNotThrow(() -> NodeProcess.get(apiUrl + "metrics")).body().lines()
                .filter(line -> line.startsWith("starling_standby_connections"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    /** Waits until both hear and see each other through a standby, which must keep the SSRCs. */
    void awaitTakeover() {
        for (Participant person : people) {
            JsonNode report = person.until("r.transport && r.transport.address !== '" + formerHost + "'", LIMIT);
            JsonNode audio = Participant.inbound(report, other(person), "audio");
            person.until("r.inbound.some((s) => s.kind === 'audio' && s.totalSamplesReceived - s.concealedSamples > "
                    + (audio.get("totalSamplesReceived").asLong() - audio.get("concealedSamples").asLong() + SAMPLES)
                    + ")", LIMIT);
        }
        notePauses();
        assertEquals(formerSsrcs, ssrcs(), "SSRCs");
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
        }
        assertNoEvents();
    }

    /** Messages flow both ways now, and none has overtaken another. Returns how many were lost. */
    int assertMessagesContinue() {
        int lost = 0;
        for (Participant person : people) {
            int said = person.stopCounting();
            List<Integer> got;
            int count = 0;
            do {
                got = other(person).untilSaid(LABEL, count + 1, LIMIT).stream().map(Integer::valueOf).toList();
                count = got.size();
            } while (!got.contains(said - 1));
            List<Integer> distinct = got.stream().distinct().toList();
            assertEquals(distinct.stream().sorted().toList(), distinct);
            lost += said - distinct.size();
        }
        return lost;
    }

    /** No disconnect, the same streams, and no notification but those of their coming. */
    void assertNoEvents() {
        for (Participant person : people) {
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
