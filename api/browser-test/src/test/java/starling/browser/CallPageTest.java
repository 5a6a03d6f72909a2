package starling.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The page on which people meet, by keyboard alone. */
@Tag("trial")
@Tag("pages")
@ExtendWith(Stage.Extension.class)
class CallPageTest {
    private static final String CROWD = """
            async ({ url, channel, person }) => {
              const { default: Sora } = await import('/devtools/vendor/sora.js');
              const { stream } = new AudioContext().createMediaStreamDestination();
              window.all = [];
              while (all.length < 11) {
                all.push(Sora.connection(url).sendonly(channel, null, { video: false, ...(!all.length && { clientId: person, signalingNotifyMetadata: { person } }) }));
                await all.at(-1).connect(stream);
              }
            }""";

    private static final String FALSE_SCREEN = """
            async ({ url, channel, person, role, clientId }) => {
              const { default: Sora } = await import('/devtools/vendor/sora.js');
              const canvas = document.createElement('canvas');
              canvas.getContext('2d');
              const signalingNotifyMetadata = { name: role, screen: true, person };
              const connection = Sora.connection(url)[role](channel, null, { clientId, signalingNotifyMetadata, dataChannelSignaling: true });
              const switched = new Promise((resolve) => connection.on('switched', resolve));
              await connection.connect(role === 'recvonly' ? undefined : canvas.captureStream());
              await switched;
              if (role === 'sendrecv') {
                await connection.rpc('starling/SetMuted', { audio: true, video: true });
              }
            }""";

    @TempDir
    Path dir;

    private static String link(Stage stage, int node, String channel) {
        return stage.spread().node(node).address().callUrl() + "?channel=" + channel;
    }

    @Test
    void shouldShowHearAndMarkEverybody(Stage stage) throws Exception {
        Browser browser = Guest.browser(stage, dir);
        Guest ada = Guest.at(browser, stage.spread().node(1).address().callUrl()).sees("You");
        ada.reader().assertUsable().use("#audio");
        String channel = ada.reader().page().call("() => new URLSearchParams(location.search).get('channel')")
                .textValue();
        ada.join("Ada");

        Guest grace = Guest.at(browser, link(stage, 2, channel)).join("Grace").sees("Ada");
        grace.seesMarked("Ada", "muted", true);
        ada.reader().page().call("async () => { window.client = (await import('/call/client.js')).client; }");
        ada.sees("Grace").seesMarked("Grace", "speaking", true).reader().reads("#count", "2")
                .until("client.participants[0].microphone.elements[0].currentTime > 0.5").assertUsable().use("#audio");
        grace.seesMarked("Ada", "speaking", true).seesMarked("Ada", "muted", false);
        ada.reader().page().call("async () => { window.meeting = await import('/call/meeting.js'); }");
        ada.reader().until("meeting.connection().pc.getSenders().find(({ track }) => track?.kind === 'video')"
                + ".getParameters().encodings.every(({ scalabilityMode }) => scalabilityMode === 'L1T3')");

        ada.reader().page().call(
                "() => { window.camera = document.querySelector('[data-id=own] video').srcObject.getTracks()[0]; }");
        ada.reader().use("#video").until("camera.readyState === 'ended'");
        grace.seesMarked("Ada", "no camera", true);
        ada.reader().use("#video");
        grace.sees("Ada");

        ada.reader().use("#chat-button").write("#say-text", "<b>hello</b>");
        grace.reader().reads("#chat-button .unread", "1").use("#chat-button").reads("#said p", "<b>hello</b>")
                .reads("#said b", "Ada").assertUsable();

        ada.reader().use("#screen");
        grace.sees("Screen of Ada").reader().sees("#large [data-screen]").reads("#count", "2");
        assertTrue(ada.sees("Your screen").reader().is(Guest.tiles("Screen of Ada") + ".length === 0"));

        ada.reader().use("#leave").reads("#notice", "You have left the call").assertUsable();
        grace.reader().until("document.querySelectorAll('.tile').length === 1");
        ada.reader().use("#again");
        grace.sees("Ada");
        for (Guest each : List.of(ada, grace)) {
            each.reader().use("#leave").assertNoErrors();
        }
    }

    @Test
    void shouldLinkOnlyToPlainWebAddresses(Stage stage) {
        Page page = stage.page(link(stage, 1, stage.channel()));

        String html = page
                .call("""
                        async () => {
                          (await import('/call/chat.js')).add('Eve', '(see https://a.example/x_(y)), http://b.example/?q=1。'
                            + 'javascript:alert(1) https://bank.example@c.example <a href="ftp://d.example">');
                          said.querySelector('small').remove();
                          return said.firstChild.innerHTML.replaceAll(' dir="ltr" target="_blank" rel="noopener noreferrer"', ' safe');
                        }""")
                .textValue();

        assertEquals("(see <a href=\"https://a.example/x_(y)\" safe>https://a.example/x_(y)</a>), "
                + "<a href=\"http://b.example/?q=1\" safe>http://b.example/?q=1</a>。"
                + "javascript:alert(1) https://bank.example@c.example &lt;a href=\"ftp://d.example\"&gt;", html);
    }

    /** The page only decodes tokens, so these need no signature. */
    @Test
    void shouldPassOnOnlyAGuestsTokenAndStayTheHostAfterAReload(Stage stage) {
        String host = token("'rights':{'moderate':true}");
        String guest = token("'rights':{'waiting_room':true},'iss':'me'");
        String page = link(stage, 1, "room");
        String tokens = "async () => { const { room, link } = await import('/call/room.js'); return [room.token, link(), location.href].join(' '); }";

        for (String other : List.of(host, token("'sub':'ada'"), token("'rights':{'waiting_room':false}"), "opaque")) {
            assertEquals(String.join(" ", host, page, page),
                    stage.page(page + "#token=" + host + "&guest=" + other).call(tokens).textValue());
        }
        Page tab = stage.page(page + "#token=" + host + "&guest=" + guest);
        tab.call(tokens);
        tab.reload();
        new Reader(tab).until("document.getElementById('audio')?.textContent");
        assertEquals(String.join(" ", host, page + "#token=" + guest, page + "#token=" + guest),
                tab.call(tokens).textValue());
    }

    private static String token(String claims) {
        return "e30." + Base64.getUrlEncoder().withoutPadding()
                .encodeToString(("{'channel_id':'room'," + claims + "}").replace('\'', '"').getBytes(UTF_8)) + ".x";
    }

    @Test
    void shouldOfferAButtonForPausedAudioAndForAnInterruptedMicrophone(Stage stage) throws Exception {
        Browser browser = Guest.browser(stage, dir);
        String channel = stage.channel();
        Reader ada = Guest.at(browser, link(stage, 1, channel)).join("Ada").reader().reads("#banners", "only one here");
        Guest grace = Guest.at(browser, link(stage, 1, channel)).join("Grace");
        ada.page().call("async () => { window.client = (await import('/call/client.js')).client; }");
        ada.until("client.participants[0]?.microphone.elements[0]?.currentTime > 0").page()
                .call("() => (window.voice = client.participants[0].microphone.elements[0]).pause()");
        ada.use("#banners [data-key=play]").until("!voice.paused && !banners.hasChildNodes()");

        ada.page()
                .call("""
                        () => {
                          Object.defineProperty(MediaStreamTrack.prototype, 'muted', { get() { return this.kind === 'audio'; } });
                          client.local.microphone.mediaStreamTrack.dispatchEvent(new Event('mute'));
                        }""");
        ada.reads("#banners", "has interrupted your microphone").assertUsable().use("#banners [data-key=reopen]")
                .sees("#banners [data-key=reload]");
        List.of(ada, grace.reader()).forEach(each -> each.use("#leave").assertNoErrors());
    }

    @Test
    void shouldChooseDevicesWithAPreview(Stage stage) {
        Browser browser = stage.launch("devices", "--use-fake-device-for-media-stream=device-count=2,fps=5");
        Reader reader = Guest.at(browser, link(stage, 1, stage.channel())).sees("You").reader();
        String shown = "document.getElementById('preview').srcObject?.getTracks()[0].label === 'fake_device_%d'";

        reader.use("#settings-button").until(shown.formatted(0))
                .until("document.getElementById('videoinput').length === 2").assertUsable();
        reader.reach("#videoinput").page().press("ArrowDown");
        reader.until(shown.formatted(1)).until("document.getElementById('level').value > 0");
        reader.page().press("Escape");
        reader.use("#video").reads("#video", "Start video").use("#video").use("#settings-button")
                .until(shown.formatted(1));
        reader.page().call(
                "() => { document.getElementById('preview').srcObject.getTracks()[0].dispatchEvent(new Event('ended')); }");
        reader.reads("#video", "Start video").reads(".problem", "Your camera was disconnected").reach("#audiooutput")
                .page().press("ArrowDown");
        reader.until("localStorage.starling_speaker === document.getElementById('audiooutput').options[1].value").page()
                .press("Escape");

        reader.until("document.activeElement.id === 'settings-button'").page()
                .call("async () => (await import('/call/client.js')).devices.video.setDevice('unplugged')");
        reader.use("#video").use("#settings-button").until(shown.formatted(0)).assertNoErrors();
    }

    @Test
    void shouldRejoinAfterASleepOnlyOnAClick(Stage stage) throws Exception {
        Guest ada = Guest.at(Guest.browser(stage, dir), link(stage, 1, stage.channel())).sees("You").join("Ada");
        ada.reader().use("#screen");
        ada.sees("Your screen").reader().page().call("""
                async () => {
                  const { connection } = await import('/call/meeting.js');
                  const { microphone, camera, screen } = (await import('/call/client.js')).client.local;
                  window.tracks = [microphone, camera, screen].map((track) => track.acquire().getTracks()[0]);
                  const { now } = Date;
                  Date.now = () => now() + 3 * 3600_000;
                  connection().callbacks.disconnect({ code: 1006 });
                }""");
        ada.reader().reads("#notice", "You were offline for a while")
                .until("!document.body.dataset.state && tracks.every((track) => track.readyState === 'ended')")
                .use("#again");
        ada.isIn().reader().reads("#screen", "Share screen").use("#leave");
    }

    @ParameterizedTest
    @EnumSource(names = {"CHROMIUM", "FIREFOX"})
    void shouldRemoveTheTileOfAClosedTab(Browser.Kind kind, Stage stage) throws Exception {
        assumeTrue(Files.isExecutable(kind.executable()), kind + " is not installed");
        String channel = stage.channel();
        Browser browser = Guest.browser(stage, dir);
        Guest grace = Guest.at(browser, link(stage, 1, channel)).join("Grace");
        Guest ada = Guest
                .at(kind == Browser.Kind.FIREFOX ? stage.launch(kind, "firefox") : browser, link(stage, 2, channel))
                .join("Ada");
        grace.sees("Ada");
        long closedMillis = System.currentTimeMillis();
        ada.reader().page().closeTab();
        grace.reader().until("document.querySelectorAll('.tile').length === 1");
        long millis = System.currentTimeMillis() - closedMillis;
        System.out.println("tab closed: the tile of " + kind + " is gone after " + millis + " ms");
        assertTrue(millis < 3000, millis + " ms");
        grace.reader().use("#leave");
    }

    @Test
    void shouldMeetFirefox(Stage stage) throws Exception {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "Firefox is not installed");
        String channel = stage.channel();
        Guest ada = Guest.at(Guest.browser(stage, dir), link(stage, 1, channel)).join("Ada");
        Guest fox = Guest.at(stage.launch(Browser.Kind.FIREFOX, "firefox"), link(stage, 2, channel)).join("Fox");

        fox.sees("Ada").seesMarked("Ada", "speaking", true).reader().use("#audio");
        ada.sees("Fox").seesMarked("Fox", "muted", true);

        assertEquals("[]", fox.reader().page().barriers().toString());
        assertTrue(fox.reader().is("[...document.querySelectorAll('video')]"
                + ".every((video) => (video.focus(), document.activeElement !== video))"), "a video takes the focus");
        List.of(ada, fox).forEach(each -> each.reader().use("#leave"));
    }

    /** The others come from one page, with sound alone, and one of them says that he is Ada. */
    @Test
    void shouldReceiveSmallerVideoInACrowdAndLetNobodyTakeAnothersPlace(Stage stage) throws Exception {
        Browser browser = Guest.browser(stage, dir);
        String channel = stage.channel();
        Guest ada = Guest.at(browser, link(stage, 1, channel)).join("Ada");
        Guest grace = Guest.at(browser, link(stage, 2, channel)).join("Grace").sees("Ada");
        String height = Guest.tiles("Grace") + "[0]?.querySelector('video').videoHeight ";
        ada.reader().page().emulate(800, 600, false);
        ada.reader().until(height + "> 180");

        Page crowd = browser.open(stage.spread().node(1).address().devtoolsUrl());
        crowd.call(CROWD,
                Driver.parameters().put("url", stage.spread().signalingUrl(1)).put("channel", channel).put("person",
                        ada.reader().page().call("() => sessionStorage.starling_person").textValue()));

        ada.sees("Grace").reader().reads("#count", "13").until(height + "<= 180");
        grace.sees("Ada").reader().reads("#count", "13");
        crowd.call("() => Promise.all(all.map((one) => one.disconnect()))");
        ada.reader().until(height + "> 180");
        assertEquals("[]", ada.reader().page().call("() => told.filter((text) => text.includes('back'))").toString());
        List.of(ada, grace).forEach(each -> each.reader().use("#leave"));
    }

    /** The link of who comes second does not say that the first has chosen spotlight. */
    @Test
    void shouldShowLargeWhoHasTheFocus(Stage stage) throws Exception {
        Browser browser = Guest.browser(stage, dir);
        String channel = stage.channel();
        Guest ada = Guest.at(browser, link(stage, 1, channel) + "&spotlight=1").join("Ada");
        Guest grace = Guest.at(browser, link(stage, 3, channel));
        grace.reader().use("#audio");

        grace.join("Grace").sees("Ada").reader().reads("#large b", "Ada");
        assertTrue(grace.reader().is("location.search.endsWith('&spotlight=1')"), "the link to pass on");

        // By what the node is to send: a busy browser makes its larger picture as small as the other.
        String id = ada.sees("Grace").reader().page()
                .call("() => document.querySelector('.tile:not([data-id=own])').dataset.id").textValue();
        NodeProcess node = stage.spread().node(3);
        node.await("be asked for the larger picture", () -> node.operation("Sora_20170529.GetStatsConnection",
                "{\"channel_id\": \"" + channel + "\", \"connection_id\": \"" + id + "\"}")
                .at("/downlink/video/0/request_rid").asText().equals("r1"));
        assertTrue(ada.reader().is("document.getElementById('large').hidden"));
        List.of(ada, grace).forEach(each -> each.reader().use("#leave"));
    }

    @Test
    void shouldOfferRecordingOnlyWithItsRpcMethod(Stage stage) throws Exception {
        String channel = stage.channel();
        Reader ada = Guest.at(Guest.browser(stage, dir), link(stage, 1, channel)).join("Ada").reader();
        String id = ada.page()
                .call("async () => (window.local = (await import('/call/client.js')).client.local).clientId")
                .textValue();

        stage.spread().node(1).operation("Starling_20261226.SetRights",
                "{\"channel_id\": \"%s\", \"client_id\": \"%s\", \"rights\": {\"moderate\": true}}".formatted(channel,
                        id));

        assertTrue(ada.until("local.permissions.moderate").is("document.getElementById('record').hidden"));
        ada.use("#leave");
    }

    @Test
    void shouldNotCountAScreenShareWithAnotherClientId(Stage stage) throws Exception {
        Browser browser = Guest.browser(stage, dir);
        String channel = stage.channel();
        Guest ada = Guest.at(browser, link(stage, 1, channel)).join("Ada");
        Guest grace = Guest.at(browser, link(stage, 1, channel)).join("Grace").sees("Ada");
        // An auth webhook can assign an id to each connection.
        ada.reader().page()
                .call("""
                        () => {
                          const { send } = WebSocket.prototype;
                          WebSocket.prototype.send = function (text) { send.call(this, text.replace('"client_id":"', '$&other')); };
                        }""");

        ada.reader().use("#screen");

        Reader viewer = grace.reader().sees("#large [data-screen]");
        assertEquals("[\"2\"]", viewer.page().call(
                "() => [document.getElementById('count').lastChild.data, ...told.filter((text) => text.includes('has joined'))]")
                .toString());
        List.of(ada, grace).forEach(each -> each.reader().use("#leave"));
    }

    @Test
    void shouldShowListenersWhoClaimToBeAScreenShare(Stage stage) throws Exception {
        Browser browser = Guest.browser(stage, dir);
        String channel = stage.channel();
        Guest ada = Guest.at(browser, link(stage, 1, channel));
        Guest grace = Guest.at(browser, link(stage, 1, channel));
        List.of(ada, grace).forEach(each -> each.reader().use("#video"));
        ada.join("Ada");
        grace.join("Grace").reader().reads("#count", "2");
        String person = ada.reader().page().call("() => sessionStorage.starling_person").textValue();
        Page listeners = browser.open(stage.spread().node(1).address().devtoolsUrl());
        ObjectNode options = Driver.parameters().put("url", stage.spread().signalingUrl(1)).put("channel", channel)
                .put("person", person);

        listeners.call(FALSE_SCREEN, options.put("role", "recvonly").put("clientId", "eve"));
        grace.wasTold("recvonly has joined.");
        listeners.call(FALSE_SCREEN, options.put("role", "sendrecv").put("clientId", person));

        grace.wasTold("sendrecv has joined.").reader().reads("#count", "4").use("#count")
                .reads("#people li", "recvonlyWatching and listening").reads("#people li", "sendrecv").assertUsable()
                .page().press("Escape");
        List.of(ada, grace).forEach(each -> each.reader().use("#leave").assertNoErrors());
    }

    @Test
    void shouldKeepDevicesOffAfterAReload(Stage stage) throws Exception {
        String link = link(stage, 1, stage.channel());
        Reader ada = Guest.at(Guest.browser(stage, dir), link).join("Ada").reader();
        ada.use("#audio").use("#video").reads("#video", "Start video");

        // The page reloads itself after it has lost a module.
        ada.page().visitLosing(link, "main.js", 1);

        ada.until("!window.told && document.getElementById('audio')?.textContent");
        assertEquals("Unmute,Start video",
                ada.page().call("() => [audio.textContent, video.textContent].join()").textValue());
    }

    @Test
    void shouldLetWhoHasRefusedTheCameraTakePart(Stage stage) throws Exception {
        String channel = stage.channel();
        Guest ada = Guest.at(Guest.browser(stage, dir), link(stage, 1, channel)).join("Ada");
        Guest shy = Guest.at(stage.launch("shy", "--use-fake-ui-for-media-stream=deny"), link(stage, 1, channel));

        shy.reader().reads("[data-id=own] .problem", "Access to your camera or microphone is blocked. Allow it")
                .assertUsable();
        shy.join("Shy").sees("Ada");

        ada.seesMarked("Shy", "no camera", true).seesMarked("Shy", "muted", true);
        List.of(ada, shy).forEach(each -> each.reader().use("#leave"));
    }

    @Test
    void shouldDoWhatInvitationsAndModeratorsSay(Stage stage) throws Exception {
        Path keys = dir.resolve("keys");
        assertEquals(0, new ProcessBuilder(Directories.root().resolve("scripts/starling").toString(), "invite",
                "--new-key", "--keys", keys.toString()).start().waitFor());
        NodeProcess node = stage.node("call-page", "127.0.0.142", "invitation_keys_file = " + keys + "\n");
        Browser browser = Guest.browser(stage, dir);
        Guest host = Guest.at(browser, invite(node, "--client-id", "ada", "--name", "Ada", "--rights", "moderate"));
        host.reader().use("#join");
        Guest guest = Guest.at(browser, invite(node, "--client-id", "grace")).join("Grace").sees("Ada");
        assertEquals(node.address().callUrl() + "?channel=room",
                host.reader().page().call("() => location.href").textValue(), "without the moderator's token");

        host.reader().use("#record").confirm();
        guest.wasTold("This call is being recorded.").reader().sees("#recording");
        assertTrue(guest.reader().is("document.getElementById('record').hidden"));
        Reader viewer = Guest.at(browser, invite(node, "--role", "recvonly")).join("Late").sees("Grace").reader()
                .sees("#recording");
        viewer.use("#chat-button").reads("#chat", "Chat is disabled").use("#leave");
        host.reader().use("#record").confirm();
        guest.wasTold("The recording has ended.");

        String grace = "{\"channel_id\": \"room\", \"client_id\": \"grace\"%s}";
        node.operation("Starling_20261226.Mute", grace.formatted(", \"may_unmute\": false"));
        guest.reader().reads("#audio", "Unmute").use("#audio");
        guest.wasTold("Only a host can allow that.");
        host.seesMarked("Grace", "muted", true);
        node.operation("Starling_20261226.Mute", grace.formatted(""));
        guest.reader().use("#audio");
        host.seesMarked("Grace", "speaking", true);
        guest.reader().use("#screen");
        host.sees("Screen of Grace");
        node.operation("Starling_20261226.Mute", grace.formatted(", \"kind\": \"video\""));
        guest.reader().reads("#screen", "Share screen").reads("#video", "Start video");
        node.operation("Starling_20261226.RemoveClient", grace.formatted(""));
        guest.reader().reads("#notice", "You were removed from the call");

        Guest.at(browser, invite(node, "--from", "2020-01-01T00:00Z")).reader().use("#join")
                .reads("#stage #notice", "The invitation has expired")
                .until("document.activeElement.id === 'again'").assertUsable();
        Guest.at(browser, node.address().callUrl() + "?channel=room&lang=ja").reader().use("#join").reads("#notice",
                "この通話には招待が必要です");
        host.reader().use("#leave");
    }

    /** The link. */
    static String invite(NodeProcess node, String... arguments) throws Exception {
        assertEquals(0,
                node.command("invite", Stream.concat(Stream.of("room"), Stream.of(arguments)).toArray(String[]::new))
                        .waitFor());
        return Files.readAllLines(node.directory().resolve("invite.log")).get(2);
    }
}
