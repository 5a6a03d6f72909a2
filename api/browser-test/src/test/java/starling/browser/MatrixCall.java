package starling.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import starling.browser.MatrixClient.Signaling;
import starling.browser.MatrixClient.Video;
import starling.testing.Timing;

/** The clients of one channel. Asserts that each of them decodes the audio and video of all others. */
final class MatrixCall implements AutoCloseable {
    /** Leaves the {@code connect} message as it is. */
    static final Consumer<ObjectNode> DEFAULTS = connect -> {};
    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final int QUIET_WINDOWS = 3;
    private static final int SAMPLE_RATE = 48_000;
    /** libwebrtc caches its statistics for 50 ms. */
    private static final Duration POLL = Duration.ofMillis(60);
    private static final Duration PAUSE = Duration.ofMillis(600);
    private static final Duration RUN = Duration.ofSeconds(2);

    /** One track at one receiver. */
    private record Flow(MatrixClient sender, String kind, MatrixClient receiver) {
        /** The seconds of media that were decoded between two reports. Concealed and silent audio does not count. */
        double seconds(Map<MatrixClient, JsonNode> before, Map<MatrixClient, JsonNode> after) {
            ToDoubleFunction<String> increase = counter -> {
                String path = "/received/" + sender.id() + "/" + counter;
                return after.get(receiver).at(path).asDouble() - before.get(receiver).at(path).asDouble();
            };
            if (kind.equals("video")) {
                return increase.applyAsDouble("frames") / sender.video().fps();
            }
            return increase.applyAsDouble("energy") > 0 ? increase.applyAsDouble("samples") / SAMPLE_RATE : 0;
        }

        @Override
        public String toString() {
            return kind + " of " + sender.name() + " at " + receiver.name();
        }
    }

    final String channel;
    /** What clients send that join from now on, unless they use simulcast. */
    Video video = Video.SMALL;
    private final List<MatrixClient> clients = new ArrayList<>();
    private Map<MatrixClient, String> mutedKinds = Map.of();

    MatrixCall(String channel) {
        this.channel = channel;
    }

    /** @param options changes the {@code connect} message */
    MatrixClient join(String name, Engine.Running process, Signaling signaling, String url,
            Consumer<ObjectNode> options) {
        boolean dataChannel = signaling == Signaling.DATA_CHANNEL;
        ObjectNode connect = Driver.parameters().put("role", "sendrecv").put("channel_id", channel)
                .put("client_id", name)
                .put("data_channel_signaling", dataChannel).put("ignore_disconnect_websocket", dataChannel);
        connect.putObject("video").put("codec_type", "VP8");
        options.accept(connect);
        MatrixClient client = MatrixClient.join(process, url, connect,
                connect.path("simulcast").asBoolean() ? Video.SIMULCAST : video);
        clients.add(client);
        client.await(signaling + " signaling", report -> report.path("switched").asBoolean() == dataChannel);
        return client;
    }

    void leave(MatrixClient client) {
        clients.remove(client);
        client.leave();
    }

    /** From now on, nobody may decode the given kind of track from these senders. */
    void expectMuted(Map<MatrixClient, String> kinds) {
        mutedKinds = kinds;
    }

    /** Waits for a second in which all media flows. */
    void awaitMedia(String event) {
        long start = System.nanoTime();
        Map<MatrixClient, JsonNode> before = reportsAfter(Duration.ZERO);
        for (;;) {
            Map<MatrixClient, JsonNode> after = reportsAfter(Duration.ofSeconds(1));
            List<String> problems = problems(before, after, 0);
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            if (problems.isEmpty()) {
                return;
            }
            assertTrue(waited.compareTo(MatrixClient.TIMEOUT) < 0,
                    () -> waited.toSeconds() + " s after " + event + ": " + problems + "\n" + after);
            before = after;
        }
    }

    /**
     * Waits for media, and then watches 15 quiet seconds. Nobody may be disconnected, and each track must be decoded in each 5 s. Trials
     * also require half of all frames and samples.
     */
    void watch(String event) {
        awaitMedia(event);
        Map<MatrixClient, JsonNode> first = reportsAfter(Duration.ZERO);
        Map<MatrixClient, JsonNode> before = first;
        for (int window = 0; window < QUIET_WINDOWS; window++) {
            Map<MatrixClient, JsonNode> after = reportsAfter(WINDOW);
            List<String> problems = problems(before, after, 0);
            assertTrue(problems.isEmpty(), () -> "in 5 quiet seconds after " + event + ": " + problems + "\n" + after);
            before = after;
        }
        List<String> problems = problems(first, before, QUIET_WINDOWS * WINDOW.toSeconds() / 2.0);
        Timing.judge(problems.isEmpty(), "in 15 quiet seconds after " + event + ": " + problems);
    }

    /**
     * In a call of two, returns for each receiver how long it takes from now until its video runs again, which is for 2 s without a pause. The first frame
     * says less, because a few retransmitted frames may be followed by a freeze.
     */
    Map<MatrixClient, Duration> timeUntilVideoRuns() {
        long start = System.nanoTime();
        Map<MatrixClient, Long> runStarts = new HashMap<>();
        Map<MatrixClient, Long> lastFrames = new HashMap<>();
        Map<MatrixClient, Duration> times = new HashMap<>();
        List<Flow> flows = flows().stream().filter(flow -> flow.kind().equals("video")).toList();
        Map<MatrixClient, JsonNode> before = reportsAfter(Duration.ZERO);
        while (times.size() < flows.size()) {
            Map<MatrixClient, JsonNode> after = reportsAfter(POLL);
            long now = System.nanoTime() - start;
            assertTrue(now < MatrixClient.TIMEOUT.toNanos(), () -> "video does not run again: " + after);
            for (Flow flow : flows) {
                MatrixClient receiver = flow.receiver();
                if (flow.seconds(before, after) > 0) {
                    lastFrames.put(receiver, now);
                    long runStart = runStarts.computeIfAbsent(receiver, any -> now);
                    if (now - runStart > RUN.toNanos()) {
                        times.putIfAbsent(receiver, Duration.ofNanos(runStart));
                    }
                } else if (now - lastFrames.getOrDefault(receiver, now) > PAUSE.toNanos()) {
                    runStarts.remove(receiver);
                }
            }
            before = after;
        }
        return times;
    }

    private Map<MatrixClient, JsonNode> reportsAfter(Duration delay) {
        Map<MatrixClient, JsonNode> reports = new LinkedHashMap<>();
        for (MatrixClient client : clients) {
            reports.put(client, client.reportAfter(reports.isEmpty() ? delay : Duration.ZERO));
        }
        return reports;
    }

    private List<String> problems(Map<MatrixClient, JsonNode> before, Map<MatrixClient, JsonNode> after,
            double minSeconds) {
        List<String> problems = new ArrayList<>();
        for (Flow flow : flows()) {
            double seconds = flow.seconds(before, after);
            boolean muted = flow.kind().equals(mutedKinds.get(flow.sender()));
            if (muted ? seconds > 0 : seconds <= minSeconds) {
                problems.add(String.format(Locale.ROOT, "%.1f s of %s%s", seconds, muted ? "muted " : "", flow));
            }
        }
        return problems;
    }

    private List<Flow> flows() {
        return clients.stream().flatMap(receiver -> clients.stream().filter(receiver::receivesFrom)
                .flatMap(sender -> sender.kinds().stream().map(kind -> new Flow(sender, kind, receiver))))
                .toList();
    }

    @Override
    public void close() {
        List.copyOf(clients).forEach(this::leave);
    }
}
