package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for every page of a node. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class PagesTest {
    private static final int MOST_BYTES = 300_000;
    private static final String LOADED = "() => [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')]"
            + ".reduce((sum, entry) => sum + entry.transferSize, 0)";

    /** Each with a part of it and words that its script puts there. */
    static Stream<Arguments> pages() {
        return Stream.of(arguments(true, "", "#pages", "録画"), arguments(true, "cluster/", "#nodes .badge", "稼働中"),
                arguments(true, "why/", "#which", "調べる"), arguments(true, "recordings/", "#when", "保存先"),
                arguments(false, "call/", "#audio", "ミュート"), arguments(false, "devtools/", "#nobody", "接続していません"));
    }

    /** In Japanese, for which there is most to load. */
    private static String url(Stage stage, boolean forOperators, String path) {
        NodeAddress node = stage.cluster().node(1).address();
        return (forOperators ? node.apiUrl() : node.callUrl().replace("call/", "")) + path + "?lang=ja";
    }

    /** One test, so that the pages share a browser. */
    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldBeLightAndUsableByEverybody(Stage stage) {
        assertAll(pages().map(Arguments::get).map(page -> () -> assertAll("/" + page[1],
                () -> assertLightAndUsable((boolean) page[0], (String) page[1], (String) page[2], (String) page[3],
                        stage))));
    }

    private static void assertLightAndUsable(boolean forOperators, String path, String part, String words,
            Stage stage) {
        Reader reader = new Reader(stage.page(url(stage, forOperators, path))).reads(part, words);

        int bytes = reader.page().call(LOADED).intValue();
        System.out.println("/" + path + ": " + bytes + " bytes");
        assertTrue(bytes > 0 && bytes < MOST_BYTES, bytes + " bytes");
        reader.assertUsable().assertNoErrors();
        reader.page().close();
    }

    @ParameterizedTest
    @MethodSource("pages")
    @Tag("trial")
    @Tag("pages")
    void shouldComeUpAlthoughAModuleWasLostTwice(boolean forOperators, String path, String part, String words,
            Stage stage) {
        Page page = stage.page("about:blank");

        page.visitLosing(url(stage, forOperators, path), "shared/words.js", 2);

        new Reader(page).reads(part, words);
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldLoadTheCallPageAgainIfAModuleWasLost(Stage stage) {
        shouldComeUpAlthoughAModuleWasLostTwice(false, "call/", "#audio", "ミュート", stage);
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldFoldTheFormOfTheDevtoolsAwayAndKeepTheFocus(Stage stage) {
        String url = stage.cluster().node(1).address().devtoolsUrl() + "?size=320x180&fps=10&channel="
                + stage.channel();
        stage.page(url + "&connect=1");
        Reader reader = new Reader(stage.page(url));

        reader.use("#connect").sees("figure[data-connection-id]").until("document.activeElement.id === 'disconnect'")
                .assertUsable();
        reader.page().emulate(360, 640, false);

        assertTrue(reader.is("document.getElementById('own').getBoundingClientRect().bottom < innerHeight"));
        reader.use("#mute-audio").reads("#mute-audio", "unmute").use("#disconnect").sees("#channel");
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldPlayARecordingToWhoKnowsTheToken(Stage stage) throws Exception {
        NodeProcess node = stage.node("pages", "127.0.0.143", "");
        stage.page(node.address().devtoolsUrl() + "?connect=1&size=320x180&fps=10&channel=film&name=Ada");
        Reader reader = new Reader(stage.page(node.address().apiUrl() + "recordings/"));
        reader.use("#channels button").confirm().reads("#channels .badge", "since");
        Path archive = node.directory().resolve("archive");
        node.await("write pictures", () -> {
            try (Stream<Path> files = Files.walk(Files.createDirectories(archive))) {
                return files.anyMatch(file -> file.toFile().isFile() && file.toFile().length() > 20_000);
            }
        });
        reader.use("#channels button").confirm().reads("#newest td:nth-child(4)", "1");
        node.stop();
        node.awaitStopped();
        reader.reads("#when.stale", "out of date");

        NodeAddress was = node.address();
        NodeProcess closed = NodeProcess
                .start(new NodeAddress(was.number(), was.host(), was.signalingPort(), was.apiPort(),
                        was.clusterPort(), was.mediaPort(), "api_token = the-token-of-this-test\n"), node.directory());
        stage.closeAfterTest(closed::kill);
        reader.write("#token", "another").reads("#when", "This is not the api_token").assertUsable().write("#token",
                "the-token-of-this-test");

        reader.use("#newest button").reads("#players b", "Ada")
                .until("document.querySelector('#players video').videoWidth > 0").assertUsable();
    }
}
