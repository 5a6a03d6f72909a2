package starling.browser;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Somebody on the page {@code /call/}. */
record Guest(Reader reader) {
    /** With a small camera: pages ask for 1280x720, which two cores do not carry for several of them. */
    static Browser browser(Stage stage, Path directory, String... more) throws IOException {
        return stage.launch("guests",
                Stream.concat(Stream.of(FakeDevices.write(directory, "guest", 1).arguments()), Stream.of(more))
                        .toArray(String[]::new));
    }

    /** In the lobby. */
    static Guest at(Browser browser, String url) {
        Page page = browser.open(url);
        page.call("""
                () => {
                  const toast = document.getElementById('toast');
                  window.told = [];
                  new MutationObserver(() => told.push(toast.textContent)).observe(toast, { childList: true });
                }""");
        return new Guest(new Reader(page));
    }

    Guest join(String name) {
        reader.write("#name", name);
        return isIn();
    }

    Guest isIn() {
        reader.sees("body[data-state=connected]");
        return this;
    }

    /** Evaluates JavaScript in which {@code connection} is the page's SDK connection. */
    String withConnection(String expression) {
        return reader.page()
                .call("async () => { const connection = (await import('/call/meeting.js')).connection(); return String("
                        + expression + "); }")
                .textValue();
    }

    /** The page will not get the reason for the end of this connection, as if it were offline at that moment. */
    Guest missesTheClose() {
        reader.page().call("async () => { window.meeting = await import('/call/meeting.js'); }");
        reader.until("meeting.connection().signalingSwitched");
        withConnection("connection.soraDataChannels.signaling.onmessage = null");
        return this;
    }

    /** By the words that stand above the pictures for some seconds. */
    Guest wasTold(String text) {
        reader.until("told.includes(`" + text + "`)");
        return this;
    }

    /** JavaScript for the tiles with this caption. */
    static String tiles(String title) {
        return "[...document.querySelectorAll('.tile')].filter((tile) => tile.querySelector('b').textContent === `"
                + title + "`)";
    }

    /** Waits for ten more pictures on the only tile with this caption. */
    Guest sees(String title) {
        reader.page().call("() => { window.first = new WeakMap(); }");
        reader.until("((all) => all.length === 1 && all[0].hasAttribute('data-picture') && ((frames) => frames >= 10"
                + " + (first.has(all[0]) ? first : first.set(all[0], frames)).get(all[0]))(all[0].querySelector('video')"
                + ".getVideoPlaybackQuality().totalVideoFrames || 10 * all[0].querySelector('video').currentTime))("
                + tiles(title) + ")");
        return this;
    }

    /** Waits until a tile has a mark, by the words that a screen reader has for it, or has it no longer. */
    Guest seesMarked(String title, String mark, boolean is) {
        reader.until(tiles(title) + ".some((tile) => Boolean(tile.querySelector('[aria-label=\"" + mark + "\"]')) === "
                + is + ")");
        return this;
    }
}
