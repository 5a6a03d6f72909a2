package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;

/** Somebody before one of the node's own pages, who has a keyboard and no mouse. */
record Reader(Page page) {
    static final Duration LIMIT = Duration.ofMinutes(1);

    private static final int MOST_STOPS = 80;
    private static final String ELSEWHERE_OR_TOO_WIDE = """
            () => [
              ...performance.getEntriesByType('resource').filter(({ name }) => !name.endsWith('/nodes.json')
                && new URL(name).origin !== location.origin).map(({ name }) => name),
              document.documentElement.scrollWidth > innerWidth && `${document.documentElement.scrollWidth} px wide`,
            ].filter(Boolean).join()""";

    /** Goes there by the tab key. */
    Reader reach(String selector) {
        sees(selector);
        // Past the last control, Firefox gives the focus to its own toolbar, and keys no longer press the page's buttons.
        String key = is("document.activeElement.compareDocumentPosition(document.querySelector(`" + selector
                + "`)) & Node.DOCUMENT_POSITION_PRECEDING") ? "Shift+Tab" : "Tab";
        for (int stops = 0; stops < MOST_STOPS; stops++) {
            if (is("document.activeElement.matches(`" + selector + "`)")) {
                return this;
            }
            page.press(key);
        }
        return fail("the tab key does not lead to " + selector);
    }

    Reader use(String selector) {
        reach(selector).page.press("Enter");
        return this;
    }

    Reader write(String selector, String text) {
        reach(selector).page.type(text);
        page.press("Enter");
        return this;
    }

    /** Says yes to the question that comes. */
    Reader confirm() {
        return use("dialog[open] [value=yes]");
    }

    Reader until(String condition) {
        TwoPeopleTest.until(page, condition, LIMIT);
        return this;
    }

    Reader sees(String selector) {
        return until("document.querySelector(`" + selector + "`)?.checkVisibility()");
    }

    Reader reads(String selector, String text) {
        return until("[...document.querySelectorAll(`" + selector + "`)].some((part) => part.checkVisibility()"
                + " && part.textContent.includes(`" + text + "`))");
    }

    boolean is(String condition) {
        return page.call("() => Boolean(" + condition + ")").booleanValue();
    }

    /** As it is now: on a small phone and a large screen, light and dark. */
    Reader assertUsable() {
        for (boolean dark : new boolean[]{false, true}) {
            page.emulate(dark ? 2560 : 360, dark ? 1300 : 640, dark);
            page.call("() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
            assertEquals("", page.call(ELSEWHERE_OR_TOO_WIDE).textValue());
            assertEquals("[]", page.barriers().toString());
        }
        page.emulate(800, 600, false);
        return this;
    }

    /** Of its scripts, and of its policy for what it loads. */
    void assertNoErrors() {
        for (JsonNode line : page.console()) {
            assertFalse(line.textValue().startsWith("error"), line::textValue);
        }
    }
}
