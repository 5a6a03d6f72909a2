package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The first of these is the one call that is always proved; each other way to make it has the tag. */
@ExtendWith(Stage.Extension.class)
class TwoPeopleTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void shouldSeeAndHearEachOtherThroughDifferentNodes(Stage stage) {
        talk(stage, stage.participant(), stage.participant());
    }

    @Test
    @Tag("trial")
    @Tag("network")
    void shouldReachTurnAtLoopbackWithoutSpecialFlags(Stage stage) {
        Browser ordinary = stage.launch("ordinary");

        talk(stage, stage.participant(ordinary), stage.participant(ordinary));
    }

    @Test
    @Tag("slow")
    void shouldSeeAndHearEachOtherOnTheDevtoolsPage(Stage stage) {
        String query = "?channel=" + stage.channel() + "&size=320x180&fps=15";
        Page first = stage.page(stage.cluster().node(1).address().devtoolsUrl() + query
                + "&name=Ada&dataChannelSignaling=true");
        Page second = stage.page(stage.cluster().node(2).address().devtoolsUrl() + query + "&name=Grace");

        first.click("#connect");
        second.click("#connect");

        for (Page page : new Page[]{first, second}) {
            page.call(DEVTOOLS_UNTIL,
                    Driver.parameters().put("condition", SHOWN_ON_DEVTOOLS).put("milliseconds", LIMIT.toMillis()));
        }
        first.screenshot(Path.of("target/devtools.png"));
        String idOnFirst = first.call("() => document.getElementById('connection-id').textContent").textValue();
        String tileOnSecond = second
                .call("() => document.querySelector('figure[data-connection-id]').dataset.connectionId")
                .textValue();
        assertEquals(idOnFirst, tileOnSecond, "the tile names the other's connection");
        assertEquals("Ada",
                second.call("() => document.querySelector('figure[data-connection-id] b').textContent").textValue());
        second.click("#disconnect");
        until(first, "!document.querySelector('figure[data-connection-id]')", LIMIT);
        assertEquals("datachannel", first.call(WAY_OF_THE_LATEST_GOODBYE).textValue());
        assertNoErrors(first);
        assertNoErrors(second);
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldSayOnTheDevtoolsPageWhatCannotBe(Stage stage) {
        String url = stage.cluster().node(1).address().devtoolsUrl() + "?connect=1&name=Ada&channel=lobby";

        Page lacking = stage.page(url + "&codec=H265");
        until(lacking, SAYS + ".startsWith('This browser cannot send H265. Choose VP8, VP9, ')", LIMIT);
        until(stage.page(url + "&metadata={\"a\":1"),
                SAYS + ".startsWith('The metadata is not valid JSON: {\"a\":1 (')",
                LIMIT);

        assertEquals("idle", lacking.call("() => document.getElementById('state').dataset.state").textValue());
        assertEquals("?channel=lobby&codec=H265&role=sendrecv&source=test", lacking
                .call("async () => new URL((await import('/devtools/settings.js')).link()).search").textValue());
    }

    /** Browsers play no tone before that, and give up the wish for one when the call ends. */
    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldLeaveTheDevtoolsPageBeforeAnybodyHasClicked(Stage stage) {
        Browser careful = stage.launch("careful", "--allow-loopback-in-peer-connection",
                "--autoplay-policy=document-user-activation-required");
        Page page = careful.open(stage.cluster().node(1).address().devtoolsUrl() + "?connect=1&channel="
                + stage.channel());
        until(page, "document.getElementById('state').dataset.state === 'connected'", LIMIT);

        page.call("() => document.getElementById('disconnect').click()");

        until(page, "document.getElementById('state').dataset.state === 'idle'", LIMIT);
        assertNoErrors(page);
    }

    /** In words: colours alone tell not everybody. */
    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldSayOnTheDevtoolsPageWhoHasTheFocus(Stage stage) {
        Page page = stage
                .page(stage.cluster().node(1).address().devtoolsUrl() + "?connect=1&spotlight=true&fps=10&channel="
                        + stage.channel());
        until(page, "document.getElementById('state').dataset.state === 'connected'", LIMIT);

        assertEquals("focus: you; focus, fixed", page.call(FOCUSED).textValue());
    }

    private static final String FOCUSED = """
            async () => {
              const own = document.getElementById('connection-id').textContent;
              const { onNotify } = await import('/devtools/channel.js');
              onNotify({ event_type: 'spotlight.focused', connection_id: own, fixed: true }, own);
              return [...document.querySelectorAll('#focus, #own .focus')].map((part) => part.textContent).join('; ');
            }""";

    /** What the page tells the person before it. */
    static final String SAYS = "document.getElementById('message').textContent";

    private static final String WAY_OF_THE_LATEST_GOODBYE = """
            () => [...document.querySelectorAll('#log li[data-title="notify connection.destroyed"]')]
              .pop().dataset.transport""";

    private static final String SHOWN_ON_DEVTOOLS = """
            () => {
              const figure = document.querySelector('figure[data-connection-id]');
              const rows = [...document.querySelectorAll('#streams tr[data-direction=in]')];
              const kilobits = (kind) => Number(rows.find((r) => r.dataset.kind === kind)?.children[4].textContent ?? 0);
              return document.getElementById('state').dataset.state === 'connected'
                && document.getElementById('count-all').textContent === '2'
                && figure?.querySelector('video').videoWidth > 0
                && kilobits('audio') > 0 && kilobits('video') > 0 && figure.querySelector('meter').value > 0
                && document.querySelector('#log li[data-title=offer]') !== null;
            }""";

    static final String DEVTOOLS_UNTIL = """
            async ({ condition, milliseconds }) => {
              const fits = (0, eval)(condition);
              const end = performance.now() + milliseconds;
              while (!fits()) {
                if (performance.now() > end) {
                  throw new Error(`not within ${milliseconds} ms: ${condition}\\n${document.body.innerText}`);
                }
                await new Promise((resolve) => setTimeout(resolve, 100));
              }
            }""";

    /** Waits until the page fits the JavaScript condition. */
    static void until(Page page, String condition, Duration limit) {
        page.call(DEVTOOLS_UNTIL, Driver.parameters().put("condition", "() => " + condition)
                .put("milliseconds", limit.toMillis()));
    }

    private static void assertNoErrors(Page page) {
        for (JsonNode line : page.console()) {
            assertTrue(!line.textValue().startsWith("error"), () -> "console: " + line.textValue());
        }
    }

    /** On a busy machine a browser may have TCP first. It leaves that for UDP, or else has given up asking for UDP by then. */
    private static final String OVER_UDP = "r.transport?.relayProtocol === 'udp' || !r.relays.includes('udp')";

    private static void talk(Stage stage, Participant first, Participant second) {
        String channel = stage.channel();
        first.join(Participant.options("sendrecv", channel, stage.cluster().signalingUrl(1)));
        String elsewhere = stage.cluster().signalingUrl(first.served().equals(stage.cluster().signalingUrl(2)) ? 3 : 2);
        second.join(Participant.options("sendrecv", channel, elsewhere));

        first.untilSees(second, 30, LIMIT);
        second.untilSees(first, 30, LIMIT);
        JsonNode atFirst = first.until(OVER_UDP, LIMIT);
        JsonNode atSecond = second.until(OVER_UDP, LIMIT);
        first.untilHears(second, LIMIT);
        second.untilHears(first, LIMIT);

        assertEquals(first.served(), second.served(), "one node holds the channel");
        assertNotEquals(second.contacted(), second.served(), "the second was redirected");
        assertEquals(first.sessionId(), second.sessionId());
        for (JsonNode report : new JsonNode[]{atFirst, atSecond}) {
            assertEquals("relay", report.at("/transport/from").textValue(), "through TURN");
            assertEquals(1, report.get("streams").size(), "streams of others");
        }
        JsonNode created = second.untilNotified("connection.created", second, LIMIT);
        assertEquals(2, created.get("channel_connections").intValue());
    }
}
