package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code starling-client} in real browsers. Its logic is tested in {@code api/client/test}. */
@Tag("trial")
@Tag("pages")
@Isolated
@ExtendWith(Stage.Extension.class)
class ClientTest {
    private static final Path SOURCES = Directories.module().resolve("src/test/client");
    private static final String DIRECT = "--allow-loopback-in-peer-connection";
    private static final String HOST = "127.0.0.184";
    private static final String PLAYS = """
            async () => {
              const receivers = room.peerConnection.getReceivers();
              const audio = () => receivers.filter(({ track }) => track.kind === 'audio').map((each) => each.getSynchronizationSources()[0]?.rtpTimestamp).join();
              const [video, before] = [document.querySelector('video'), audio()];
              let frames = 0;
              const count = () => ++frames < 15 && video.requestVideoFrameCallback(count);
              count();
              window.plays = () => frames === 15 && audio() !== before;
            }""";

    @TempDir
    Path dir;

    @Test
    void shouldHoldACallOfThePackedClientThroughADrainAndACrash(Stage stage) throws Exception {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "Firefox is not installed");
        String url = install(stage.pages());
        Cluster cluster = cluster(stage, "packed");
        Reader ada = start(Guest.browser(stage, dir, DIRECT).open(url), cluster.node(1), "ada");
        ada.page().call("() => room.local.microphone.setEnabled(false)");
        Reader fox = start(stage.launch(Browser.Kind.FIREFOX, "firefox", DIRECT).open(url), cluster.node(1), "fox");
        List<Reader> both = List.of(ada, fox);
        plays(fox).until("room.participants[0].microphone.muted && room.participants[0].quality !== 'unknown'");
        ada.page().call("() => room.local.microphone.setEnabled(true)");
        fox.until("room.participants[0].speaking");
        both.forEach(each -> plays(each).page().call("() => { window.first = { ...room.participants[0] }; }"));

        cluster.node(2).operation("Sora_20211215.ChangeMode", "{\"mode\": \"block_new_connection\"}");
        assertEquals(0, cluster.node(1).drain("--move", 30));
        both.forEach(each -> assertTrue(plays(each).is("events.join() === 'joining,connected'")));

        assertEquals(2, cluster.node(3).operation("Sora_20171010.GetStatsReport", "").path("total_ongoing_connections")
                .asInt());
        cluster.node(2).operation("Sora_20211215.ChangeMode", "{\"mode\": \"normal\"}");
        cluster.node(3).kill();
        for (Reader each : both) {
            each.until("room.participants.length === 1 && room.participants[0].connectionId !== first.connectionId"
                    + " && room.participants[0].camera.elements[0].srcObject");
            assertTrue(plays(each).is("room.participants[0].id === first.id"));
        }

        ada.page().call("""
                async () => {
                  await room.send('<b>');
                  await room.setChannelState({ slide: 3 });
                  await room.setLocked(true);
                  await room.mute(room.participants[0]);
                  await room.setPermissions(room.participants[0], { send_video: false });
                }""");
        fox.until("events.includes('ada: <b>') && room.channelState.slide === 3 && room.locked"
                + " && room.local.microphone.muted && room.local.camera.muted");
        ada.page().call("() => room.remove(room.participants[0])");
        fox.until("room.error?.code === 'removed'");
    }

    @Test
    void shouldHoldAMeetingWithAProcessorMessagesAndFilesThroughADrain(Stage stage) throws Exception {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "Firefox is not installed");
        String url = install(stage.pages());
        Cluster cluster = cluster(stage, "meeting");
        String viewerToken = token(cluster.node(2), "--client-id", "guest", "--name", "Guest");
        Consumer<ObjectNode> processed = options -> options.put("processed", true).putObject("camera").put("width", 320)
                .put("height", 180).put("frameRate", 10);
        Reader ada = start(Guest.browser(stage, dir, DIRECT).open(url), cluster.node(1), "ada", processed);
        ada.page().call("""
                () => {
                  room.on('participantJoined', () => [1, 2, 3, 4, 5, 6].forEach((n) => room.send(`welcome ${n}`)));
                  return room.setAttributes({ hand: 'up' });
                }""");
        Reader fox = start(stage.launch(Browser.Kind.FIREFOX, "firefox", DIRECT).open(url), cluster.node(1), "fox",
                processed);
        List<Reader> both = List.of(ada, fox);
        both.forEach(ClientTest::seesOnlyProcessedVideo);

        for (Reader each : both) {
            each.page().call("() => room.local.camera.setDevice(room.local.camera.deviceId)");
            each.page().call("() => { window.video = document.querySelector('video'); video.remove(); }");
            each.page().call("() => { room.participants[0].camera.attach(document.body.appendChild(video)); }");
        }
        both.forEach(ClientTest::seesOnlyProcessedVideo);

        Reader guest = start(stage.launch(Browser.Kind.CHROMIUM, "viewer", DIRECT).open(url), cluster.node(2), "guest",
                options -> options.put("role", "recvonly").put("token", viewerToken));
        for (Reader late : List.of(fox, guest)) {
            late.until("room.participants.find(({ clientId }) => clientId === 'ada')?.attributes.hand === 'up'")
                    .until("[1, 2, 3, 4, 5, 6].every((n) => events.includes(`ada: welcome ${n}`))");
        }
        assertTrue(
                guest.page().call("() => room.setAttributes({ name: 'Ada' }).catch(({ message }) => message)").asText()
                        .contains("name is fixed by the token"));

        both.forEach(each -> each.page()
                .call("""
                        async () => {
                          const file = new File(Array.from({ length: 320 }, () => crypto.getRandomValues(new Uint8Array(62_500))), 'large.bin');
                          const to = room.participants.filter(({ role }) => role === 'sendrecv');
                          Object.assign(window, { expected: `large.bin ${await digest(file)}`, drained: false, sent: 0 });
                          window.sending = async () => {
                            do {
                              await sendStream(room, file, { to, onProgress: (bytes) => { window.progress = bytes; } });
                              sent++;
                            } while (!drained);
                          };
                          await room.send('private', { to });
                        }"""));
        // It sends until the node is drained, so that the migration falls into a file.
        ada.page().call("() => { window.done = sending(); }");
        ada.until("window.progress > 0");
        assertEquals(0, cluster.node(1).drain("--move", 30));
        both.forEach(each -> each.page().call("() => { drained = true; }"));
        ada.page().call("() => done");
        fox.page().call("() => sending()");
        for (Reader each : both) {
            String expected = both.get(1 - both.indexOf(each)).page().call("() => expected").asText();
            each.until("files.length > 0 && files.every((file) => file === '" + expected + "')");
        }

        fox.page().call("() => room.setAttributes({ hand: 'up' })");
        guest.until("room.participants.every(({ attributes }) => attributes.hand === 'up')");
        assertTrue(ada.is("events.includes('fox: private')") && fox.is("events.includes('ada: private')"));
        assertTrue(guest.is("files.length === 0 && !events.join().includes('private')"));
        guest.page().call("() => room.leave()");
        ada.page().call(
                "async () => { for (let i = 0; i < 100; i++) await room.send(new Uint8Array(200_000).fill(120)); }");
        fox.until("events.filter(({ length }) => length > 200_000).length === 100");

        both.forEach(ClientTest::seesOnlyProcessedVideo);
        both.forEach(each -> assertTrue(each.is("!events.includes('reconnecting') && !room.audioBlocked")));
        assertEquals("processor", ada.page()
                .call("() => room.local.camera.setProcessor(() => JSON.parse('')).catch(({ code }) => code)")
                .textValue());
        assertTrue(fox.until("room.participants[0].camera.muted").is("counts.raw === 0"));
    }

    @Test
    void shouldKeepDevicesAndTokensPrivateInReact(Stage stage) throws Exception {
        Path keys = Files.writeString(dir.resolve("keys"), "test HS256 ABCDEFGHIJKLMNOPQRSTUVWXYZ012345");
        NodeProcess node = stage.node("client", HOST, "invitation_keys_file = " + keys + "\n");
        String url = install(stage.pages());
        Browser browser = stage.launch("react", "--use-fake-device-for-media-stream=device-count=2,fps=5");
        Reader viewer = new Reader(browser.open(url));
        viewer.page().call("(options) => render(options)",
                options(node).put("channel", "room").put("role", "recvonly").put("token", token(node, "--role",
                        "recvonly")));
        Reader ada = new Reader(browser.open(url));
        ObjectNode options = options(node).put("channel", "lobby");
        options.putObject("metadata").put("access_token", "secret").put("seat", 1);

        ada.page().call("(options) => render(options)", options);
        ada.until("window.room?.error?.code === 'token'");
        assertEquals(0, node.command("invite", "lobby").waitFor());
        options.put("token", Files.readAllLines(node.directory().resolve("invite.log")).get(0));
        ada.page().call("(options) => render(options)", options);
        ada.until("room.state === 'connected'").page().call("""
                async () => {
                  const devices = await navigator.mediaDevices.enumerateDevices();
                  await room.local.camera.setDevice(devices.find(({ label }) => label === 'fake_device_1').deviceId);
                  await room.local.camera.setEnabled(false);
                  await room.local.microphone.setEnabled(false);
                  opened = 0;
                }""");
        ada.page().call("(options) => render(options)", options.put("channel", "room").put("token", token(node)));

        viewer.until("room.participants[0]?.camera.available && room.participants[0].camera.muted"
                + " && room.participants[0].microphone.muted");
        assertTrue(ada.is("opened === 0"));
        assertEquals("seat,person",
                viewer.page().call("() => Object.keys(room.participants[0].metadata).join()").textValue());
        assertTrue(ada.page().console().toString().contains("authMetadata"));
        ada.page().call("() => room.local.camera.setEnabled(true)");
        assertTrue(ada.is("room.local.camera.mediaStreamTrack.label === 'fake_device_1'"));
        viewer.until("!room.participants[0].camera.muted");
        assertEquals("not-permitted,not-permitted,not-permitted,0",
                viewer.page()
                        .call("""
                                async () => {
                                  const { camera, microphone, screen } = room.local;
                                  const codes = [camera, microphone, screen].map((track) => track.setEnabled(true).catch(({ code }) => code));
                                  return [...await Promise.all(codes), opened].join();
                                }""")
                        .textValue());
    }

    @Test
    void shouldReceiveOnlyWhatIsVisible(Stage stage) throws Exception {
        NodeProcess node = stage.node("client", HOST, "adapt_to_receivers = false\noverload_protection = false\n");
        Process senders = LoadProcess.start("client", List.of("--url=" + node.address().signalingUrl(), "--senders=25",
                "--receivers=0", "--simulcast", "--video-kbps=1500", "--channel-prefix=room", "--seconds=300"));
        stage.closeAfterTest(senders::destroyForcibly);
        Page page = stage.page(trials(stage));

        JsonNode adaptive = page.call("downlink", options(node));

        System.out.println("client: kbit/s " + adaptive);
        assertTrue(adaptive.get("video").asInt() > 0);
        // The senders' rate is the baseline, because a browser on two cores cannot receive that much.
        assertTrue(adaptive.get("total").asInt() <= 0.15 * 25 * 1500, adaptive::toString);
    }

    @Test
    void shouldShowTheRightVideoWithinASecond(Stage stage) throws Exception {
        ObjectNode options = options(stage.node("client", HOST, ""));
        Browser browser = Guest.browser(stage, dir, DIRECT);
        browser.open(trials(stage)).call("join", options);
        Page viewer = browser.open(trials(stage));
        viewer.call("join", options.put("role", "recvonly"));
        plays(new Reader(viewer));

        // After 5 s the node stops what nobody receives at the sender.
        List<JsonNode> results = List.of(viewer.call("() => switches({ holdMs: 8000 })"),
                viewer.call("() => switches({ holdMs: 500 })"));

        System.out.println("client: ms until the right video, after 8 s and 0.5 s " + results);
        results.forEach(result -> result.forEach(millis -> assertTrue(millis.asInt() <= 1000, results::toString)));
    }

    @Test
    void shouldLeaveNothingBehind(Stage stage) throws Exception {
        ObjectNode options = options(stage.node("client", HOST, "")).put("camera", false);
        stage.page(trials(stage)).call("join", options.deepCopy().put("role", "sendonly"));

        assertEquals("[]", stage.page(trials(stage)).call("leftovers", options).toString());
    }

    @Test
    @EnabledIfSystemProperty(named = "upgrade.from", matches = ".+")
    void shouldCallThroughAReleasedNode(Stage stage) throws Exception {
        Cluster cluster = stage.closeAfterTest(
                Cluster.start("client-upgrade", "127.0.184.", "cluster_affinity = false\noverload_protection = false\n",
                        ReleaseBefore.build(System.getProperty("upgrade.from"))));
        String module = stage.pages().add("client.js",
                Files.readString(Directories.root().resolve("api/target/classes/pages/shared/starling-client.js")));
        Browser browser = Guest.browser(stage, dir);
        List<Page> both = List.of(browser.open(trials(stage)), browser.open(trials(stage)));

        both.forEach(each -> each.call("join", options(cluster.node(1)).put("module", module)));

        both.forEach(each -> plays(new Reader(each)).until("room.participants[0].speaking").assertNoErrors());

        // During an upgrade, with the channel's coordinator on the released node.
        both.get(1).call("() => room.leave()");
        cluster.node(2).kill();
        cluster.restart(2, Directories.root());
        cluster.node(1).awaitConnected(cluster.size());
        Page upgraded = browser.open(trials(stage));
        upgraded.call("join", options(cluster.node(2)));
        plays(new Reader(upgraded)).until("room.local.quality !== 'unknown'").assertNoErrors();
        plays(new Reader(both.get(0))).assertNoErrors();
    }

    private String install(PageServer pages) throws Exception {
        Process build = new ProcessBuilder("sh", SOURCES.resolve("install.sh").toString(), dir.toString())
                .redirectErrorStream(true).start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, build.waitFor(), output);
        pages.add("bundle.js", Files.readString(dir.resolve("bundle.js")));
        pages.add("e2ee-worker.js", Files.readString(dir.resolve("node_modules/starling-client/dist/e2ee-worker.js")));
        return pages.add("app.html", "<body><script type=module src=bundle.js></script>");
    }

    private Cluster cluster(Stage stage, String name) throws Exception {
        Path keys = Files.writeString(dir.resolve("keys"), "test HS256 ABCDEFGHIJKLMNOPQRSTUVWXYZ012345");
        return stage.closeAfterTest(
                Cluster.start(name, "127.0.184.", "cluster_affinity = false\noverload_protection = false\n"
                        + "e2ee_allowed = true\ndata_channel_messaging = true\ninvitation_keys_file = " + keys + "\n"));
    }

    private static void seesOnlyProcessedVideo(Reader reader) {
        plays(reader).page().call("() => { counts.marked = 0; }");
        assertEquals(0, reader.until("counts.marked >= 15").page().call("() => counts.raw").asInt());
    }

    private static Reader start(Page page, NodeProcess node, String clientId) throws Exception {
        return start(page, node, clientId, options -> {});
    }

    private static Reader start(Page page, NodeProcess node, String clientId, Consumer<ObjectNode> change)
            throws Exception {
        ObjectNode options = options(node).put("channel", "room").put("token",
                token(node, "--client-id", clientId, "--rights", "moderate"));
        options.putObject("encryption").put("secret", "0123456789abcdef0123456789abcdef");
        change.accept(options);
        page.call("async (options) => { await start(options); }", options);
        return new Reader(page);
    }

    private static String token(NodeProcess node, String... arguments) throws Exception {
        return CallPageTest.invite(node, arguments).replaceFirst(".*#token=", "");
    }

    private static Reader plays(Reader reader) {
        reader.until("room.peerConnection && document.querySelector('video')?.videoWidth").page().call(PLAYS);
        return reader.until("plays()");
    }

    private static String trials(Stage stage) throws Exception {
        return stage.pages().add("client.html", "<link rel=icon href=data:,><body><script type=module>"
                + Files.readString(SOURCES.resolve("trials.js")) + "</script>");
    }

    private static ObjectNode options(NodeProcess node) {
        return Driver.parameters().put("url", node.address().signalingUrl()).put("channel", "room-0").put("module",
                node.address().callUrl() + "../starling-client.js");
    }
}
