package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The pages of the README and the manual make a call, as they stand there. */
@Tag("slow")
@ExtendWith(Stage.Extension.class)
class ReadmeTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Pattern PAGE = Pattern.compile("```html\n(.+?)```", Pattern.DOTALL);
    /** Tests come without the Internet: they take the same version from the node's devtools page. */
    private static final Pattern SDK = Pattern
            .compile("https://cdn\\.jsdelivr\\.net/npm/sora-js-sdk@([0-9.]+)/dist/sora\\.js");
    private static final String SEES = """
            async ({ milliseconds }) => {
              const end = performance.now() + milliseconds;
              const videos = () => [...document.querySelectorAll('video')].filter((v) => v.videoWidth > 0 && v.currentTime > 0.5);
              while (videos().length === 0) {
                if (performance.now() > end) {
                  throw new Error('nobody is seen');
                }
                await new Promise((resolve) => setTimeout(resolve, 100));
              }
            }""";

    @Test
    void shouldHoldAMeetingInTwentyLines(Stage stage, @TempDir Path dir) throws IOException {
        String page = page("docs/client.md");
        assertEquals(page, page("README.md"));
        assertTrue(page.lines().count() <= 20);
        String url = stage.pages().add("meeting.html",
                page.replace("127.0.0.1:5000", URI.create(stage.cluster().signalingUrl(1)).getAuthority())
                        .replace("'hello'", "'" + stage.channel() + "'").replace("const room", "window.room"));
        Browser browser = Guest.browser(stage, dir);
        Reader first = new Reader(browser.open(url)).use("button");
        Reader second = new Reader(browser.open(url)).use("button");
        String playing = "[...document.querySelectorAll('main video')].filter((v) => v.videoWidth > 0).length === 2";

        first.until(playing).page().click("input");
        second.until(playing).until("room.participants[0].microphone.muted").page().call("""
                () => {
                  window.before = room.local.connectionId;
                  room.connection.callbacks.disconnect({ code: 1006 });
                }""");

        second.until("room.local.connectionId !== before").reads("output", "connected");
        String id = second.page().call("() => room.local.connectionId").textValue();
        first.until("room.participants[0]?.connectionId === '" + id + "' && " + playing);
    }

    private static String page(String file) throws IOException {
        Matcher page = PAGE.matcher(Files.readString(Directories.root().resolve(file)));
        assertTrue(page.find(), file + " has no page");
        return page.group(1);
    }

    @Test
    @Tag("trial")
    @Tag("pages")
    void shouldMakeACallWithTheSoraSdk(Stage stage) throws IOException {
        Matcher sdk = SDK.matcher(page("docs/signaling.md"));
        assertTrue(sdk.find(), "the page takes the SDK from elsewhere");
        String packed = Files.readString(Directories.root().resolve("api/src/main/devtools/package.json"));
        assertTrue(packed.contains("\"sora-js-sdk\": \"" + sdk.group(1) + "\""), "the page has SDK " + sdk.group(1));
        String url = stage.pages().add("readme.html", sdk.replaceFirst("/sora.js")
                .replace("ws://127.0.0.1:5000/signaling", stage.cluster().signalingUrl(1)));

        Page[] people = {stage.page(url), stage.page(url)};
        for (Page each : people) {
            each.click("button");
        }

        for (Page each : people) {
            each.call(SEES, Driver.parameters().put("milliseconds", LIMIT.toMillis()));
        }
    }
}
