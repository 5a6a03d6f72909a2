package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code reconnect.js} in real browsers, on the call page and in an application of another origin. */
@Tag("trial")
@Tag("pages")
@Isolated
class ReconnectTest {
    private static final String SETTINGS = "cluster_affinity = false\ndata_channel_messaging = true\n";
    private static final String DIRECT = "--allow-loopback-in-peer-connection";
    private static final String ROOM = "?channel=room";
    private static final long BACK_MILLIS = 4_000;
    private static final String APPLICATION = """
            async ({ url, dataChannels }) => {
              const { default: Sora } = await import('/sora.js');
              const { Reconnector } = await import(new URL('reconnect.js', url.replace('ws', 'http')));
              Object.assign(window, { events: [], pongs: 0 });
              window.client = new Reconnector({
                urls: url,
                create(urls) {
                  const connection = Sora.connection(urls)
                    .recvonly('empty', null, { dataChannelSignaling: dataChannels, ignoreDisconnectWebSocket: dataChannels });
                  const rpc = connection.rpc.bind(connection);
                  return Object.assign(connection, { rpc: (method) => rpc(method).finally(() => pongs++) });
                },
                onConnected: () => events.push('connected'),
                onEnded: ({ reason }) => events.push(reason),
              });
            }""";
    /** Notes when audio and video first arrive on tracks that the page does not have yet. */
    private static final String WATCH = """
            async () => {
              const { connection } = await import('/call/meeting.js');
              const old = connection().pc.getReceivers();
              window.back = {};
              setInterval(() => {
                back.noticed ??= connection() ? undefined : Date.now();
                connection()?.pc.getReceivers().filter((each) => !old.includes(each) && each.getSynchronizationSources().length)
                  .forEach(({ track }) => { back[track.kind] ??= Date.now(); });
              }, 20);
            }""";

    @TempDir
    Path dir;
    /** Instead of a stage, whose cluster would compete for the CPU. */
    private Driver driver;

    @BeforeEach
    void startDriver() throws Exception {
        driver = Driver.start();
    }

    @AfterEach
    void stopBrowsers() throws Exception {
        driver.close();
    }

    private Browser chromium() throws Exception {
        return Browser.launch(driver, Browser.Kind.CHROMIUM, "chromium",
                Stream.concat(Stream.of(FakeDevices.write(dir, "guest", 1).arguments()), Stream.of(DIRECT))
                        .toArray(String[]::new));
    }

    @Test
    void shouldBringChromiumBackAfterACrash() throws Exception {
        Browser browser = chromium();
        crash(browser, browser);
    }

    @Test
    void shouldBringFirefoxBackAfterACrash() throws Exception {
        assumeTrue(Files.isExecutable(Browser.Kind.FIREFOX.executable()), "Firefox is not installed");
        crash(Browser.launch(driver, Browser.Kind.FIREFOX, "firefox", DIRECT), chromium());
    }

    private static void crash(Browser affected, Browser other) throws Exception {
        try (Cluster cluster = Cluster.start("reconnect", "127.0.61.", SETTINGS)) {
            Guest grace = Guest.at(other, cluster.node(1).address().callUrl() + ROOM).join("Grace");
            // A node's first call loads classes, which is not what is measured here.
            Reader first = Guest.at(other, cluster.node(2).address().callUrl() + ROOM).join("First").sees("Grace")
                    .reader();
            first.use("#leave").reads("#notice", "You have left").page().close();
            Guest ada = Guest.at(affected, cluster.node(3).address().callUrl() + ROOM).join("Ada").sees("Grace");
            List<Reader> both = List.of(ada.reader(), grace.sees("Ada").reader());
            both.forEach(each -> each.page().call(WATCH));

            long killedMillis = System.currentTimeMillis();
            cluster.node(3).kill();

            List<Long> backMillis = both.stream().map(each -> each.until("back.audio && back.video").page()
                    .call("() => Math.max(back.audio, back.video)").longValue() - killedMillis).toList();
            System.out.println("node killed: " + affected.version() + " noticed after "
                    + (ada.reader().page().call("() => back.noticed").longValue() - killedMillis)
                    + " ms, receives and is received after " + backMillis + " ms");
            ada.sees("Grace");
            assertTrue(grace.sees("Ada").reader().is("!back.noticed"), "the client of a healthy node stays");
            assertTrue(backMillis.stream().allMatch(millis -> millis < BACK_MILLIS), backMillis::toString);
        }
    }

    @Test
    void shouldReconnectIdleApplicationsOnlyAfterACrash() throws Exception {
        try (Cluster cluster = Cluster.start("reconnect", "127.0.61.", SETTINGS);
                PageServer pages = PageServer.start()) {
            Browser browser = chromium();
            Reader movable = application(browser.open(pages.url()), cluster.signalingUrl(2), true);
            List<Reader> both = List.of(movable,
                    application(browser.open(pages.url()), cluster.signalingUrl(3), false));
            movable.until("pongs >= 2");
            assertEquals(1, cluster.node(1).operation("Starling_20261225.MoveChannel",
                    "{\"channel_id\": \"empty\", \"node_name\": \"" + cluster.node(3).address().name() + "\"}")
                    .path("moved").asInt());
            movable.page().call("() => { pongs = 0; }");
            movable.until("pongs >= 2");

            cluster.node(3).kill();

            both.forEach(each -> each.until("events.length >= 2"));
            movable.page().call("() => { pongs = 0; }");
            movable.until("pongs >= 1");
            // One of the two has the channel now; the other answers with a redirect.
            for (int node = 1; node <= 2; node++) {
                cluster.node(node).post("Sora_20151104.DisconnectChannel", "{\"channel_id\": \"empty\"}");
            }
            for (Reader each : both) {
                assertEquals("connected,connected,DISCONNECTED-API",
                        each.until("events.length >= 3").page().call("() => events.join()").textValue());
            }
        }
    }

    @Test
    void shouldContinueWithAnExpiredInvitationUntilRemoved() throws Exception {
        Path keys = Files.writeString(dir.resolve("keys"), "test HS256 ABCDEFGHIJKLMNOPQRSTUVWXYZ012345");
        try (Cluster cluster = Cluster.start("reconnect", "127.0.61.",
                SETTINGS + "invitation_keys_file = " + keys + "\n")) {
            Browser browser = chromium();
            NodeProcess first = cluster.node(1);
            Guest host = Guest.at(browser, CallPageTest.invite(first)).join("Host");
            String link = CallPageTest.invite(cluster.node(3), "--valid", "20s");
            long expiredMillis = System.currentTimeMillis() + 20_000;
            Guest ada = Guest.at(browser, link).join("Ada");
            String client = "{\"channel_id\": \"room\", \"client_id\": \"" + ada.withConnection("connection.clientId")
                    + "\"%s}";
            first.operation("Starling_20261226.Mute", client.formatted(", \"may_unmute\": false"));
            ada.reader().until("Date.now() > " + expiredMillis).use("#screen");
            host.sees("Screen of Ada");
            Guest.at(browser, link).reader().use("#join").reads("#notice", "The invitation has expired");

            ada.reader().use("#screen");
            cluster.node(3).kill();
            ada.wasTold("You are back in the call.").sees("Host").reader().use("#audio");
            ada.wasTold("Only a host can allow that.").missesTheClose();
            first.operation("Starling_20261226.RemoveClient", client.formatted(""));
            ada.reader().reads("#notice", "You were removed from the call");
        }
    }

    private static Reader application(Page page, String url, boolean dataChannels) {
        page.call(APPLICATION, Driver.parameters().put("url", url).put("dataChannels", dataChannels));
        return new Reader(page).until("client.isConnected");
    }
}
