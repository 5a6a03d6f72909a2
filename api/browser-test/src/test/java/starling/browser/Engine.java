package starling.browser;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** A WebRTC implementation in the client matrix. */
enum Engine {
    CHROMIUM("Chromium", Browser.Kind.CHROMIUM), //
    OLD_CHROMIUM("Chromium", Browser.Kind.CHROMIUM), //
    FIREFOX("Firefox", Browser.Kind.FIREFOX), //
    /** Sora's own SDK; see sdk_clients.py. */
    NATIVE("Python SDK", null),
    /** Plays clients that cannot be installed; see native.mjs. {@code @roamhq/wrtc} has no API that returns its version. */
    MODEL("model on libwebrtc M106", null);

    /** The engines that users have. */
    static final List<Engine> REAL = List.of(CHROMIUM, OLD_CHROMIUM, FIREFOX, NATIVE);

    /**
     * One process of an engine, which holds any number of clients.
     *
     * @param title the name and the version
     * @param methods calls a method of clients.mjs
     * @param page null if the engine is no browser
     */
    record Running(Engine engine, String title, BiFunction<String, ObjectNode, JsonNode> methods, Page page) {
        JsonNode call(String method, ObjectNode argument) {
            return methods.apply(method, argument);
        }
    }

    private final String title;
    /** Null if the engine is no browser. */
    private final Browser.Kind kind;

    Engine(String title, Browser.Kind kind) {
        this.title = title;
        this.kind = kind;
    }

    boolean isInstalled() {
        return this == MODEL || Files.isExecutable(executable());
    }

    boolean isBrowser() {
        return kind != null;
    }

    /** The engine at the other end of the calls. Browsers call the model, so that their cells run where the SDK is not installed. */
    Engine peer() {
        return this == NATIVE ? NATIVE : MODEL;
    }

    /** The JavaScript SDK refuses it in Firefox. */
    boolean sendsSimulcast() {
        return this != FIREFOX;
    }

    Path executable() {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        return switch (this) {
            case CHROMIUM, FIREFOX -> kind.executable();
            case OLD_CHROMIUM -> Path.of(
                    System.getenv().getOrDefault(name(), cache + "/starling/old-chromium/usr/lib/chromium/chromium"));
            case NATIVE -> Path.of(System.getenv().getOrDefault("SORA_PYTHON", cache + "/starling/sora/bin/python"));
            case MODEL -> Path.of("node");
        };
    }

    /** Starts the engine in a network namespace. It ends after the test. */
    Running start(Stage stage, String namespace, PageServer pages, String... browserArguments) throws IOException {
        return start(stage, namespace, pages, executable(), browserArguments);
    }

    /** The same with another executable. */
    Running start(Stage stage, String namespace, PageServer pages, Path executable, String... browserArguments)
            throws IOException {
        Driver driver = stage.closeAfterTest(this == NATIVE
                ? Driver.run(List.of("ip", "netns", "exec", namespace, executable.toString(),
                        Directories.module().resolve("src/test/python/sdk_clients.py").toString()))
                : Driver.start(List.of("ip", "netns", "exec", namespace)));
        if (!isBrowser()) {
            BiFunction<String, ObjectNode, JsonNode> methods = (method, argument) -> driver.command("native",
                    Driver.parameters().put("method", method).set("argument", argument));
            String version = this == NATIVE ? " " + methods.apply("version", Driver.parameters()).asText() : "";
            return new Running(this, title + version, methods, null);
        }
        List<String> arguments = new ArrayList<>(List.of(browserArguments));
        if (kind == Browser.Kind.CHROMIUM) {
            // The default microphone beeps too briefly to count as a speaker in a spotlight channel.
            arguments.add("--use-file-for-fake-audio-capture="
                    + FakeDevices.write(Directories.module().resolve("target/matrix-devices"), name(), 1).microphone());
            arguments.add("--unsafely-treat-insecure-origin-as-secure=" + pages.url());
        }
        Browser browser = stage
                .closeAfterTest(Browser.launch(driver, kind, executable, name(), arguments.toArray(String[]::new)));
        Page page = browser.open(pages.url() + "matrix/index.html");
        return new Running(this, title + " " + browser.version().replaceAll("\\D*(\\d+).*", "$1"),
                (method, argument) -> page.call("(argument) => clients." + method + "(argument)", argument), page);
    }
}
