package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A host runs a meeting on {@code /call/} by keyboard, with the links of {@code starling invite --meeting}. Screenshots go to {@code target/hosted}. */
@Tag("trial")
@Tag("pages")
@Isolated
class HostedMeetingTest {
    private static final String DIRECT = "--allow-loopback-in-peer-connection";
    /** A desktop with small text, in place of the browser's test picture. */
    private static final String SLIDE = """
            () => {
              const canvas = Object.assign(document.createElement('canvas'), { width: 1600, height: 900 });
              const pen = Object.assign(canvas.getContext('2d'), { font: '16px monospace' });
              setInterval(() => {
                Object.assign(pen, { fillStyle: 'white' }).fillRect(0, 0, 1600, 900);
                pen.fillStyle = 'black';
                for (let line = 1; line < 36; line++) {
                  pen.fillText(`${line}. Text of this size is common on a shared screen. `.repeat(3), 20, 25 * line);
                }
              }, 400);
              navigator.mediaDevices.getDisplayMedia = async () => canvas.captureStream();
            }""";

    @TempDir
    Path dir;

    @Test
    void shouldAdmitModerateAndTransferGuestsThroughACrash() throws Exception {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "Firefox is not installed");
        Path keys = Files.writeString(dir.resolve("keys"), "test HS256 ABCDEFGHIJKLMNOPQRSTUVWXYZ012345");
        try (Cluster cluster = Cluster.start("hosted-nodes", "127.0.62.",
                "cluster_affinity = false\ndata_channel_messaging = true\ninvitation_keys_file = " + keys + "\n");
                Driver driver = Driver.start()) {
            Browser chromium = Browser.launch(driver, Browser.Kind.CHROMIUM, "chromium",
                    Stream.concat(Stream.of(FakeDevices.write(dir, "guest", 1).arguments()), Stream.of(DIRECT))
                            .toArray(String[]::new));
            List<String> links = InvitationTest.meetingLinks(cluster.node(1), "room", "--name", "Ada");
            String guests = links.get(1).substring(links.get(1).indexOf('#'));

            Guest grace = knock(Guest.at(chromium, cluster.node(2).address().callUrl() + guests), "Grace");
            grace.reader().assertUsable();
            photograph(grace, "waiting");
            Guest host = Guest.at(chromium, links.get(0));
            host.reader().use("#audio").use("#video").use("#join").reads("#banners", "Grace is waiting to join.");
            photograph(host, "knock");
            assertTrue(grace.reader().is("document.querySelectorAll('.tile').length === 1"), "a guest sees nobody");
            grace.reader().use("#video");
            host.reader().use("#banners [data-key=admit]");
            host.sees("Grace");
            grace.isIn().reader().use("#video");

            String third = cluster.node(3).address().callUrl();
            Guest fox = knock(Guest.at(Browser.launch(driver, Browser.Kind.FIREFOX, "firefox", DIRECT), third + guests),
                    "Fox");
            Guest kenji = knock(Guest.at(chromium, third + "?lang=ja" + guests), "<b>Kenji</b>");
            photograph(kenji, "waiting-ja");
            waitThroughACrash(host, cluster.node(3));
            host.reader().use("#admit-all");
            fox.isIn().reader().reads("#count", "4");

            moderate(host, grace, kenji.isIn());
            transfer(host, grace, fox);
            shareScreen(grace, fox, host);
            turnAway(host, kenji);
            List.of(host, grace).forEach(each -> each.reader().use("#leave"));
        }
    }

    /** With the camera off, because two cores do not carry three nodes and four videos. */
    private static Guest knock(Guest guest, String name) {
        guest.reader().use("#video").page().fill("#name", name);
        guest.reader().use("#join").sees("#waiting").until("document.activeElement.id === 'waiting-head'");
        return guest;
    }

    private static void waitThroughACrash(Guest host, NodeProcess node) {
        host.reader().reads("#banners", "2 people are waiting").use("#banners [data-key=list]")
                .reads("#guest-list", "<b>Kenji</b>");
        photograph(host, "guests");
        host.reader().page().call("""
                async () => {
                  window.client = (await import('/call/client.js')).client;
                  window.before = client.guests.map(({ connectionId }) => connectionId);
                }""");
        long killedMillis = System.currentTimeMillis();
        node.kill();
        host.reader().until("client.guests.filter(({ connectionId }) => !before.includes(connectionId)).length === 2");
        System.out.println("node killed: both wait again after " + (System.currentTimeMillis() - killedMillis) + " ms");
        host.reader().until("client.guests.length === 2");
        System.out.println("their old entries are gone after " + (System.currentTimeMillis() - killedMillis) + " ms");
    }

    private static void moderate(Guest host, Guest grace, Guest kenji) {
        kenji.reader().use("#hand");
        grace.seesMarked("<b>Kenji</b>", "hand raised", true).reader().use("#hand");
        host.reader().reads("#people-list li:nth-child(1)", "Kenji").reads("#people-list li:nth-child(2)", "Grace")
                .reads("#people-list li:nth-child(2) .hand", "2").use("[aria-label='Mute Grace']");
        grace.wasTold("A host has turned off your microphone.");
        host.seesMarked("Grace", "muted", true).reader().until("document.activeElement.id === 'people-head'")
                .assertUsable();
        photograph(host, "people");
        assertTrue(kenji.reader().use("#count").reads("#people-list", "ホスト")
                .is("!document.querySelector('#people [data-key=remove]') && switches.hidden"));
        photograph(kenji, "people-ja");
    }

    private static void transfer(Guest host, Guest grace, Guest fox) {
        host.reader().page().call("""
                () => Promise.all(client.participants.filter(({ name }) => ['Grace', 'Fox'].includes(name))
                  .map((each) => client.transfer(each, 'room/breakout/1')))""");
        grace.wasTold("You are now in room/breakout/1.").reader().reads("#room", "room/breakout/1");
        fox.reader().reads("#room", "room/breakout/1");
        fox.isIn().seesMarked("Grace", "muted", true).seesMarked("Grace", "hand raised", true);
        host.reader().until("client.participants.length === 1");
    }

    /** In the breakout room, and after the return to the channel whose waiting room is on. */
    private static void shareScreen(Guest grace, Guest fox, Guest host) {
        grace.reader().page().call(SLIDE);
        grace.reader().use("#screen");
        fox.sees("Screen of Grace").reader().page().click("#leave");
        fox.reader().reads("#notice", "You have left").page().close();
        grace.reader().use("#leave").use("#again");
        grace.isIn().reader().reads("#count", "3").use("#screen");
        Reader viewer = host.sees("Screen of Grace").reader();
        viewer.use("#count");
        photograph(host, "screen");
        viewer.use("#large [data-key=zoom]").assertUsable().use("#large [data-key=full]")
                .until("document.fullscreenElement").page().press("Escape");
        viewer.until("!document.fullscreenElement && !document.querySelector('[data-full]')");
        photograph(host, "zoomed");
        viewer.use("[aria-label='Pin Grace']")
                .until("large.childElementCount === 1 && !large.querySelector('[data-screen]')")
                .until("document.activeElement.ariaLabel === 'Unpin Grace'").use("[aria-label='Unpin Grace']")
                .sees("#large [data-screen]");
        grace.reader().use("#screen");
    }

    private static void turnAway(Guest host, Guest kenji) {
        host.reader().use("#count").use("[aria-label='Remove <b>Kenji</b>']").confirm();
        kenji.reader().reads("#notice", "通話から退出させられました").use("#again").sees("#waiting");
        host.reader().use("#guest-list [data-key=refuse]");
        kenji.reader().reads("#notice", "ホストが参加を許可しませんでした");
        photograph(kenji, "refused-ja");
        kenji.reader().use("#again").sees("#waiting");
        host.reader().sees("#guest-list li").reach("#lock").page().press("Space");
        host.reader().confirm().sees("#locked");
        kenji.reader().reads("#notice", "通話はロックされています");

        host.reader().reach("#lock").page().press("Space");
        host.reader().until("!client.locked");
        kenji.reader().use("#again").sees("#waiting");
        host.reader().sees("#guest-list li").reach("#waiting-room").page().press("Space");
        host.reader().confirm().until("!document.getElementById('waiting-room').checked");
        assertEquals("room", kenji.isIn().withConnection("connection.channelId"));
    }

    private static void photograph(Guest guest, String name) {
        Page page = guest.reader().page();
        for (int width : new int[]{360, 1200}) {
            page.emulate(width, 700, width > 360);
            page.call("() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
            page.screenshot(Path.of("target/hosted/" + name + "-" + width + ".png"));
        }
        page.emulate(800, 600, false);
    }
}
