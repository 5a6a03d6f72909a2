package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import starling.testing.Timing;

/** Messages between clients of three nodes with the official SDK. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class MessagingTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    /** The SDK spends much CPU time on each compressed message. */
    private static final int MESSAGES = Timing.isJudged() ? 200 : 30;
    private static final List<String> LABELS = List.of("#plain", "#compressed", "#named", "#both");

    private static Participant.Join options(Stage stage, String role, String channel, int node) {
        return Participant.options(role, channel, stage.spread().signalingUrl(node)).smallCamera().codec("VP8")
                .dataChannels(true);
    }

    private static Participant join(Stage stage, Participant.Join options) {
        Participant joined = stage.participant().join(options);
        joined.untilHeard("r.ways.includes('switched websocket')", LIMIT);
        return joined;
    }

    /** Without a WebSocket nobody would notice the end of a page before ICE fails. */
    private static void leave(Participant... participants) {
        for (Participant participant : participants) {
            participant.leave();
        }
    }

    private static List<String> texts(String text) {
        return IntStream.range(0, MESSAGES).mapToObj(number -> text + " " + number).toList();
    }

    /**
     * In which form somebody gets them is for each to say: one has compressed what is plain for the other. The newcomer speaks first: what he says
     * follows the news of what he reads, without which another node has nothing for him.
     */
    @Test
    @Tag("signaling")
    void shouldTellEverythingInOrderToOtherNodes(Stage stage) {
        String channel = stage.channel();
        Participant ada = join(stage, options(stage, "sendrecv", channel, 1).label("#plain", false, false)
                .label("#compressed", true, false).label("#named", false, true).label("#both", true, true));
        Participant bob = join(stage, options(stage, "sendrecv", channel, 2).label("#plain", true, true)
                .label("#compressed", false, true).label("#named", true, false).label("#both", false, false));

        for (String label : LABELS) {
            bob.say(label, "bob", MESSAGES);
        }
        assertEquals(texts("bob"), ada.untilSaid("#plain", MESSAGES, LIMIT));
        assertEquals(texts("bob"), ada.untilSaid("#compressed", MESSAGES, LIMIT));
        assertEquals(texts(bob.connectionId() + ": bob"), ada.untilSaid("#named", MESSAGES, LIMIT));
        assertEquals(texts(bob.connectionId() + ": bob"), ada.untilSaid("#both", MESSAGES, LIMIT));
        for (String label : LABELS) {
            ada.say(label, "ada", MESSAGES);
        }
        assertEquals(texts(ada.connectionId() + ": ada"), bob.untilSaid("#plain", MESSAGES, LIMIT));
        assertEquals(texts(ada.connectionId() + ": ada"), bob.untilSaid("#compressed", MESSAGES, LIMIT));
        assertEquals(texts("ada"), bob.untilSaid("#named", MESSAGES, LIMIT));
        assertEquals(texts("ada"), bob.untilSaid("#both", MESSAGES, LIMIT));
        leave(ada, bob);
    }

    /** The last words are for all three: who has them has everything before. Those on other nodes speak first, as above. */
    @Test
    void shouldBringWhatIsSaidToSomeToThoseAlone(Stage stage) {
        String channel = stage.channel();
        Participant ada = join(stage,
                options(stage, "messaging", channel, 1).label("#chat", true, true).listingReceivers());
        Participant near = join(stage, chat(stage, channel, 1));
        Participant bob = join(stage, chat(stage, channel, 2).listingReceivers());
        Participant eve = join(stage,
                options(stage, "messaging", channel, 3).label("#chat", true, true).listingReceivers());
        bob.sayTo("#chat", "here", 1, ada);
        ada.untilSaid("#chat", 1, LIMIT);
        eve.sayTo("#chat", "here", 1, ada);
        assertEquals(List.of(bob.connectionId() + ": here 0", eve.connectionId() + ": here 0"),
                ada.untilSaid("#chat", 2, LIMIT));

        ada.sayTo("#chat", "bob", 2, bob, bob, ada);
        ada.sayTo("#chat", "two", 1, eve, near);
        ada.sayTo("#chat", "three", 1, near, bob, eve);

        assertEquals(List.of("bob 0", "bob 1", "three 0"), bob.untilSaid("#chat", 3, LIMIT));
        assertEquals(List.of("two 0", "three 0"), near.untilSaid("#chat", 2, LIMIT));
        assertEquals(List.of(ada.connectionId() + ": two 0", ada.connectionId() + ": three 0"),
                eve.untilSaid("#chat", 2, LIMIT));
        leave(ada, near, bob, eve);
    }

    @Test
    void shouldLetSomebodyInForMessagesAlone(Stage stage) {
        String channel = stage.channel();
        Participant ada = join(stage, options(stage, "sendrecv", channel, 1).label("#chat", false, true));
        Participant writer = join(stage, options(stage, "messaging", channel, 3).label("#chat", true, true));
        ada.untilNotified("connection.created", writer, LIMIT);

        writer.say("#chat", "writer", MESSAGES);
        assertEquals(texts(writer.connectionId() + ": writer"), ada.untilSaid("#chat", MESSAGES, LIMIT));
        ada.say("#chat", "ada", MESSAGES);
        assertEquals(texts(ada.connectionId() + ": ada"), writer.untilSaid("#chat", MESSAGES, LIMIT));
        assertEquals(1, writer.report().path("sections").asInt(), "sections of the writer's offer");
        assertEquals(0, ada.report().path("reOffers").asInt(), "nothing comes from the writer");
        leave(ada, writer);
    }

    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldBringWhatFiftySayAtOnceToEachOther(Stage stage) {
        int people = 50;
        Participant crowd = stage.participant();
        crowd.gather(
                Participant.options("messaging", stage.channel(), stage.spread().signalingUrls()).dataChannels(true)
                        .label("#chat", false, true),
                people);

        Map<String, Map<String, String>> heard = crowd.converse("#chat", 10, LIMIT);

        assertEquals(people, heard.size());
        heard.forEach((one, said) -> {
            Map<String, String> expected = new HashMap<>();
            heard.keySet().forEach(other -> expected.put(other, "0 1 2 3 4 5 6 7 8 9"));
            expected.remove(one);
            assertEquals(expected, said, one);
        });
        crowd.leave();
    }

    /** Whatever he is ended for, his silence or what waits for him: that what waits ends him has tests in virtual time. */
    @Test
    @Tag("trial")
    @Tag("signaling")
    void shouldEndWhoStopsReadingAndNobodyElse(Stage stage) throws Exception {
        String channel = stage.channel();
        Browser stopping = stage.launch("stopping", "--allow-loopback-in-peer-connection");
        Participant stopped = stage.participant(stopping).join(chat(stage, channel, 2));
        stopped.untilHeard("r.ways.includes('switched websocket')", LIMIT);
        Participant speaker = join(stage, chat(stage, channel, 1));
        Participant reader = join(stage, chat(stage, channel, 3));
        reader.say("#chat", "here", 1);
        speaker.untilSaid("#chat", 1, LIMIT);
        Participant neighbour = join(stage, chat(stage, channel, 2));
        String large = "x".repeat(30_000);

        stopping.signal(Browser.Signal.SIGSTOP);
        for (int portion = 1; portion <= 3; portion++) {
            speaker.say("#chat", large, 20);
            List<String> expected = IntStream.range(0, 20 * portion).mapToObj(number -> " " + number % 20).toList();
            for (Participant other : List.of(neighbour, reader)) {
                List<String> said = other.untilSaid("#chat", 20 * portion, LIMIT);
                assertEquals(expected, said.stream().map(text -> text.substring(large.length())).toList());
            }
        }
        speaker.untilNotified("connection.destroyed", stopped, LIMIT);
        for (Participant other : List.of(speaker, neighbour, reader)) {
            other.untilHeard("r.closed === null && r.notifications.filter("
                    + "(n) => n.event_type === 'connection.destroyed').length === 1", LIMIT);
        }
        leave(speaker, neighbour, reader);
    }

    private static Participant.Join chat(Stage stage, String channel, int node) {
        return options(stage, "messaging", channel, node).label("#chat", false, false);
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldWriteToEachOtherOnTheDevtoolsPage(Stage stage) {
        String query = "?connect=1&labels=chat&size=320x180&fps=10&channel=" + stage.channel();
        Page ada = stage.page(stage.spread().node(1).address().devtoolsUrl() + query + "&name=Ada");
        TwoPeopleTest.until(ada, "document.querySelector('#log li[data-title=switched]')", LIMIT);
        Page bob = stage.page(stage.spread().node(2).address().devtoolsUrl() + query + "&name=Bob");
        for (Page page : List.of(ada, bob)) {
            TwoPeopleTest.until(page, "document.querySelector('#log li[data-title=switched]')"
                    + " && document.getElementById('count-all').textContent === '2'", LIMIT);
        }

        bob.fill("#say-text", "Good morning");
        bob.click("#say button");

        TwoPeopleTest.until(ada, WRITTEN + " === '#chat Bob Good morning'", LIMIT);
        TwoPeopleTest.until(bob, WRITTEN + " === '#chat you Good morning'", LIMIT);
    }

    /** The only line of the panel, without its time. */
    private static final String WRITTEN = "[...document.querySelectorAll('#said li > :not(time)')]"
            + ".map((part) => part.textContent).join(' ')";
}
