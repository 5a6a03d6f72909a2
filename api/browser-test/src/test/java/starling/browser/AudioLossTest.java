package starling.browser;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Isolated;
import starling.browser.AudioCalls.Link;
import starling.partition.FreePorts;

/**
 * How much speech a receiver has to invent on a lossy link: through a node without audio repair, through one with its defaults, and
 * without a server. Prints Markdown tables. System properties, each beginning with {@code starling.audio.}:
 * <ul>
 * <li>{@code columns}: some of {@code without,with,always,direct}; {@code always} asks senders for RED from the start
 * <li>{@code cases}: a regular expression found in names such as {@code sender-200ms-x3-10}; the case {@code clean} always runs
 * <li>{@code warmup}, {@code seconds}: how long the links lose packets before and during the measurement
 * <li>{@code pairs}: how many lossy calls run at the same time; lower it if {@code clean} conceals anything
 * <li>{@code conf}: more lines for {@code sora.conf}, separated by semicolons
 * </ul>
 */
@Tag("trial")
@Tag("media")
@Isolated("judges how audio sounds")
class AudioLossTest {
    private static final String WITHOUT = "without";
    private static final String WITH = "with";
    private static final String ALWAYS = "always";
    private static final String DIRECT = "direct";
    private static final String REPAIR_OFF = """
            audio_nack = false
            audio_red_to_receivers = false
            audio_red_from_senders = never
            audio_fec_max_receivers = 0
            """;
    private static final String HOST = "127.0.0.2";
    private static final Link CLEAN = new Link("receiver", 50, 1, 0);
    /** Two equal runs differ by this much: a jitter buffer grows by whole packets, and other packets get lost. */
    private static final double BUFFER_NOISE_MILLIS = 20;
    private static final double CONCEALED_NOISE_PERCENT = 1;
    /** Concealed percent where retransmissions miss the delay budget. docs/media-quality.md states these cases as limits. */
    private static final Map<String, Integer> KNOWN_LIMITS = Map.of("sender-200ms-x3-10", 4, "sender-200ms-x3-20", 10,
            "sender-50ms-x3-10", 3, "sender-50ms-x3-20", 10);

    /** By column. */
    private final Map<String, Map<Link, AudioFigures>> results = new LinkedHashMap<>();
    private final List<Executable> checks = new ArrayList<>();

    @Test
    void shouldConcealLittleSpeechInChromium() throws Exception {
        measure(Browser.Kind.CHROMIUM, "without,with,direct", links());

        results.getOrDefault(WITH, Map.of()).forEach((link, figures) -> checkBelow(link.name() + ": concealed %",
                figures.concealedPercent(), concealedLimit(link)));
        if (results.containsKey(WITH) && results.containsKey(WITHOUT)) {
            AudioFigures with = results.get(WITH).get(CLEAN);
            AudioFigures without = results.get(WITHOUT).get(CLEAN);
            checkBelow("clean: kbit/s received", with.receivedKbps(), without.receivedKbps() * 1.05);
            checkBelow("clean: jitter buffer ms", with.bufferMillis(), without.bufferMillis() + BUFFER_NOISE_MILLIS);
        }
        assertAll(checks);
    }

    @Test
    void shouldBeNoWorseThanWithoutServerInFirefox() throws Exception {
        measure(Browser.Kind.FIREFOX, "with,direct", links());

        if (results.containsKey(WITH) && results.containsKey(DIRECT)) {
            for (String leg : List.of("sender", "receiver")) {
                checkBelow(leg + ": mean concealed %", meanConcealed(WITH, leg),
                        meanConcealed(DIRECT, leg) + CONCEALED_NOISE_PERCENT);
            }
        }
        assertAll(checks);
    }

    @Test
    void shouldRepairAudioThatTheApplicationEncryptsWithoutTheMark() throws Exception {
        int lossPercent = 5;
        List<Link> links = new ArrayList<>();
        for (int clearBytes : List.of(0, 1, 10)) {
            links.add(new Link("sender", 50, 1, lossPercent, clearBytes));
            links.add(new Link("receiver", 50, 1, lossPercent, clearBytes));
        }
        measure(Browser.Kind.CHROMIUM, "with,always", links);

        results.forEach((column, calls) -> calls.forEach((link, figures) -> checkBelow(
                column + ", " + link.name() + ": concealed or silent %", figures.concealedOrSilentPercent(),
                lossPercent)));
        assertAll(checks);
    }

    private static int concealedLimit(Link link) {
        return KNOWN_LIMITS.getOrDefault(link.name(), link.lossPercent() <= 10 ? 1 : 3);
    }

    /** Over the links whose direct call has lasted, so that both columns have the same ones. */
    private double meanConcealed(String column, String leg) {
        return results.get(DIRECT).keySet().stream().filter(link -> link.name().startsWith(leg))
                .mapToDouble(link -> results.get(column).get(link).concealedPercent()).average().orElse(0);
    }

    private void checkBelow(String what, double value, double limit) {
        checks.add(() -> assertTrue(value < limit, what + " is " + value + ", expected below " + limit));
    }

    private void measure(Browser.Kind kind, String columns, List<Link> all) throws Exception {
        Pattern wanted = Pattern.compile(property("cases", ""));
        List<Link> links = all.stream().filter(link -> wanted.matcher(link.name()).find()).toList();
        try (Driver driver = Driver.start(); PageServer pages = PageServer.start()) {
            for (String column : property("columns", columns).split(",", -1)) {
                assertTrue(List.of(WITHOUT, WITH, ALWAYS, DIRECT).contains(column),
                        "column " + column + ": expected without, with, always or direct");
                measureColumn(driver, pages, kind, column, links);
            }
        }
        System.out
                .println("\n" + kind + ": concealed speech\n\n| case | " + String.join(" | ", results.keySet()) + " |\n"
                        + "|---".repeat(results.size() + 1) + "|");
        for (Link link : results.values().iterator().next().keySet()) {
            System.out.println(results.values().stream()
                    .map(column -> column.containsKey(link) ? column.get(link).summary() : "ended")
                    .collect(Collectors.joining(" | ", "| " + link.name() + " | ", " |")));
        }
    }

    private void measureColumn(Driver driver, PageServer pages, Browser.Kind kind, String column, List<Link> links)
            throws Exception {
        int pairs = Integer.parseInt(property("pairs", "8"));
        NodeProcess node = column.equals(DIRECT) ? null : startNode(column);
        try {
            if (node != null) {
                node.awaitStarted();
                node.initCluster(List.of(node));
                node.awaitReady();
            }
            for (int first = 0; first == 0 || first < links.size(); first += pairs) {
                List<Link> batch = new ArrayList<>(List.of(CLEAN));
                batch.addAll(links.subList(first, Math.min(links.size(), first + pairs)));
                try (AudioCalls calls = new AudioCalls(driver, pages, kind)) {
                    calls.speak();
                    for (Link link : batch) {
                        if (node == null) {
                            calls.callDirectly(link);
                        } else {
                            calls.callThrough(node.address(), link, link.name() + "." + first);
                        }
                    }
                    Map<Link, AudioFigures> figures = calls.measure(Integer.parseInt(property("warmup", "15")),
                            Integer.parseInt(property("seconds", "40")));
                    if (node == null) {
                        // Without a node, Firefox ends a call after 30 s of lost checks. Its silence would make the reference easy to beat.
                        figures.keySet().removeIf(link -> !link.equals(CLEAN) && calls.hasFailed(link));
                    }
                    keep(column, kind + ", " + column, figures);
                }
            }
        } finally {
            if (node != null) {
                node.kill();
            }
        }
    }

    private void keep(String column, String title, Map<Link, AudioFigures> batch) {
        System.out.println("\n" + title + "\n\n" + AudioFigures.HEADER);
        batch.forEach((link, figures) -> System.out.println(figures.row(link.name())));
        checkBelow(title + ": clean, concealed % (lower starling.audio.pairs)", batch.get(CLEAN).concealedPercent(), 1);
        batch.forEach((link, figures) -> checkBelow(title + ": " + link.name() + ", % not played",
                100 - figures.playedPercent(), 10));
        results.computeIfAbsent(column, name -> new LinkedHashMap<>()).putAll(batch);
    }

    private static List<Link> links() {
        List<Link> links = new ArrayList<>();
        for (String leg : List.of("sender", "receiver")) {
            for (int rtt : List.of(50, 200)) {
                for (int burst : List.of(1, 3)) {
                    links.add(new Link(leg, rtt, burst, 10));
                    links.add(new Link(leg, rtt, burst, 20));
                }
            }
        }
        return links;
    }

    /** Not on the {@link Stage}, whose cluster and browser would take processor time from the calls. */
    private static NodeProcess startNode(String column) throws IOException {
        Path directory = Directories.module().resolve("target/audio-" + column);
        Cluster.delete(directory);
        String more = (column.equals(WITHOUT) ? REPAIR_OFF : "")
                + (column.equals(ALWAYS) ? "audio_red_from_senders = always\n" : "")
                + property("conf", "").replace(';', '\n') + "\n";
        return NodeProcess.start(new NodeAddress(1, HOST, FreePorts.freePorts(1, HOST), FreePorts.freePorts(1, HOST),
                FreePorts.freePorts(Cluster.PORTS, HOST), FreePorts.freePorts(NodeAddress.MEDIA_LOOPS, HOST), more),
                directory);
    }

    private static String property(String name, String byDefault) {
        return System.getProperty("starling.audio." + name, byDefault);
    }
}
