package starling.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A page in a browser. */
final class Page implements AutoCloseable {
    private final Driver driver;
    private final String name;

    Page(Driver driver, String name) {
        this.driver = driver;
        this.name = name;
    }

    /** Runs a JavaScript function of one argument in the page and waits for what it (or its promise) returns. */
    JsonNode call(String function, JsonNode argument) {
        return driver.command("call", called(function, argument));
    }

    /** The same, without waiting. */
    CompletableFuture<JsonNode> start(String function, JsonNode argument) {
        return driver.send("call", called(function, argument));
    }

    private ObjectNode called(String function, JsonNode argument) {
        ObjectNode parameters = parameters().put("script", function);
        parameters.set("argument", argument);
        return parameters;
    }

    JsonNode call(String function) {
        return call(function, Driver.parameters());
    }

    /** Goes there, loses the first requests for a file as when the network changes, and waits until one gets through. */
    void visitLosing(String url, String file, int times) {
        driver.command("visitLosing", parameters().put("url", url).put("losing", "**/" + file).put("times", times));
    }

    void fill(String selector, String text) {
        driver.command("fill", parameters().put("selector", selector).put("text", text));
    }

    void click(String selector) {
        driver.command("click", parameters().put("selector", selector));
    }

    /** @param keys as in {@code Enter} or {@code Shift+Tab} */
    void press(String keys) {
        driver.command("press", parameters().put("keys", keys));
    }

    /** Into whatever has the focus. */
    void type(String text) {
        driver.command("type", parameters().put("text", text));
    }

    /** Chromium only. */
    void emulate(int width, int height, boolean dark) {
        driver.command("emulate", parameters().put("width", width).put("height", height).put("dark", dark));
    }

    /** What keeps people with disabilities from using it as it is now, as far as axe can tell. */
    JsonNode barriers() {
        return driver.command("axe", parameters());
    }

    void screenshot(Path file) {
        driver.command("screenshot", parameters().put("path", file.toAbsolutePath().toString()));
    }

    /** What the page wrote to its console, errors included. */
    JsonNode console() {
        return driver.command("console", parameters());
    }

    @Override
    public void close() {
        driver.command("close", parameters());
    }

    /** Returns when the page has loaded again. */
    void reload() {
        driver.command("reload", parameters());
    }

    /** Closes the tab as a user does. */
    void closeTab() {
        driver.command("closeTab", parameters());
    }

    private ObjectNode parameters() {
        return Driver.parameters().put("page", name);
    }
}
