package starling.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Audio-only calls that run at the same time in a browser of their own, each over its own {@link LossyRelay}. */
final class AudioCalls implements AutoCloseable {
    private static final long SEED = 20_261_227;
    private static final int CONNECT_SECONDS = 30;
    private static final String TEXT = "Good morning everybody. Can you all hear me well. I am on a train today and the network is poor. "
            + "Let us begin with the figures of last week. We shipped seven orders more than we had planned.";

    /**
     * @param leg {@code sender} or {@code receiver}: whose link loses packets, in both directions
     * @param clearBytes how much of each frame the application's own encryption leaves clear; -1: no encryption
     */
    record Link(String leg, int rttMillis, int burst, int lossPercent, int clearBytes) {
        Link(String leg, int rttMillis, int burst, int lossPercent) {
            this(leg, rttMillis, burst, lossPercent, -1);
        }

        String name() {
            return lossPercent == 0
                    ? "clean"
                    : leg + "-" + rttMillis + "ms-x" + burst + "-" + lossPercent
                            + (clearBytes < 0 ? "" : "-clear" + clearBytes);
        }
    }

    private final Map<Link, LossyRelay> relays = new LinkedHashMap<>();
    private final Browser browser;
    private final Page page;

    AudioCalls(Driver driver, PageServer pages, Browser.Kind kind) {
        browser = Browser.launch(driver, kind, "audio", "--allow-loopback-in-peer-connection");
        page = browser.open(pages.url() + "audio.html");
    }

    /** Gives the senders something to say. */
    void speak() throws IOException, InterruptedException {
        Path wav = Directories.module().resolve("target/speech.wav");
        // With the noise of a room in the pauses, as a microphone has.
        Process ffmpeg = new ProcessBuilder("ffmpeg", "-nostdin", "-loglevel", "error", "-y", "-f", "lavfi", "-i",
                "flite=voice=slt:text='" + TEXT + "'", "-af", "aresample=48000,aeval=val(0)+0.002*(random(0)-0.5)",
                wav.toString())
                .inheritIO().start();
        assertTrue(ffmpeg.waitFor(1, TimeUnit.MINUTES) && ffmpeg.exitValue() == 0,
                "needs an ffmpeg with the flite filter, as Debian's");
        call("speak", Driver.parameters().put("wav", Files.readAllBytes(wav)));
    }

    /** @param channel not used before */
    void callThrough(NodeAddress node, Link link, String channel) throws IOException {
        LossyRelay relay = relay(link, IntStream.range(0, NodeAddress.MEDIA_LOOPS)
                .mapToObj(loop -> new InetSocketAddress(node.host(), node.mediaPort() + loop)).toList());
        ObjectNode argument = named(link).put("url", node.signalingUrl()).put("channel", channel).put("lossyLeg",
                link.leg()).put("clearBytes", link.clearBytes());
        relay.addresses().forEach(argument.putObject("turn")::put);
        call("callThroughNode", argument);
    }

    /** Without a server there is one link, so the leg means nothing. */
    void callDirectly(Link link) throws IOException {
        int port = call("offerDirectly", named(link)).intValue();
        LossyRelay relay = relay(link, List.of(new InetSocketAddress("127.0.0.1", port)));
        call("connectDirectly", named(link).put("relay", relay.addresses().values().iterator().next()));
    }

    /** Losses begin when all calls are up: a handshake that loses a fifth of its packets can take a minute. */
    Map<Link, AudioFigures> measure(int warmUpSeconds, int seconds) {
        call("untilAllHear", Driver.parameters().put("seconds", CONNECT_SECONDS));
        relays.values().forEach(LossyRelay::loseAgain);
        JsonNode before = call("statsAfter", Driver.parameters().put("seconds", warmUpSeconds));
        JsonNode after = call("statsAfter", Driver.parameters().put("seconds", seconds));
        Map<Link, AudioFigures> figures = new LinkedHashMap<>();
        relays.keySet()
                .forEach(link -> figures.put(link, new AudioFigures(before.get(link.name()), after.get(link.name()))));
        return figures;
    }

    /** Whether ICE has failed at either end. */
    boolean hasFailed(Link link) {
        return Stream.of("sender", "receiver").map(leg -> call("ice", named(link).put("leg", leg)))
                .anyMatch(ice -> ice.get("history").toString().contains("failed"));
    }

    private LossyRelay relay(Link link, List<InetSocketAddress> to) throws IOException {
        LossyRelay relay = new LossyRelay(to, LossyRelay.Impairment.bothWays(link.lossPercent() / 100.0, link.burst(),
                Duration.ofMillis(link.rttMillis()).toNanos() / 2), SEED + link.name().hashCode());
        relay.loseNoMore();
        relays.put(link, relay);
        return relay;
    }

    private static ObjectNode named(Link link) {
        return Driver.parameters().put("name", link.name());
    }

    private JsonNode call(String function, JsonNode argument) {
        return page.call("(argument) => audio." + function + "(argument)", argument);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        browser.close();
        for (LossyRelay relay : relays.values()) {
            relay.close();
        }
    }
}
