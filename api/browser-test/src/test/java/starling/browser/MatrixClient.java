package starling.browser;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One connection of any {@link Engine}. */
record MatrixClient(Engine.Running process, String name, String role, List<String> kinds, Video video, String id) {
    /** Only catches hangs. */
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * What a client's camera shows.
     *
     * @param noise the side of a square of noise, in pixels, which decides the size of the frames
     */
    record Video(int width, int fps, int noise) {
        /** Each frame fills a packet. libwebrtc probes bandwidth with copies of recent packets, and would need thousands of tiny ones. */
        static final Video SMALL = new Video(96, 5, 32);
        /** The smallest video of which libwebrtc sends two simulcast encodings. */
        static final Video SIMULCAST = new Video(480, 5, 32);
        /** Uses the default bit rate of 500 kbps, so that a gap loses as many packets as in a real call. */
        static final Video FULL_RATE = new Video(336, 25, 80);
    }

    enum Signaling {
        WEBSOCKET,
        /** With {@code ignore_disconnect_websocket}. */
        DATA_CHANNEL
    }

    /**
     * Clients join one at a time, because a burst of joins overloads newly started nodes on two cores.
     *
     * @param connect the fields of Sora's {@code connect} message
     */
    static synchronized MatrixClient join(Engine.Running process, String url, ObjectNode connect, Video video) {
        ObjectNode options = Driver.parameters().put("url", url).set("connect", connect);
        options.putObject("video").put("width", video.width).put("height", video.width * 2 / 3).put("fps", video.fps)
                .put("noise", video.noise);
        List<String> kinds = Stream.of("audio", "video").filter(kind -> connect.path(kind).asBoolean(true)).toList();
        return new MatrixClient(process, connect.get("client_id").asText(), connect.get("role").asText(), kinds, video,
                process.call("join", options).asText());
    }

    boolean receivesFrom(MatrixClient sender) {
        return !equals(sender) && !role.equals("sendonly") && !sender.role.equals("recvonly");
    }

    /** Returns the report of clients.mjs, and fails if the connection has ended. */
    JsonNode report() {
        return reportAfter(Duration.ZERO);
    }

    JsonNode reportAfter(Duration delay) {
        return assertConnected(read(delay));
    }

    /** The report with {@code streams}, which has the W3C statistics of each received track under its sender's id and its kind. */
    JsonNode detailedReport() {
        return assertConnected(
                process.call("report", Driver.parameters().put("id", id).put("afterMillis", 0).put("detailed", true)));
    }

    private JsonNode assertConnected(JsonNode report) {
        assertFalse(report.has("ended"), () -> this + " was disconnected: " + report.get("ended").asText());
        return report;
    }

    JsonNode await(String what, Predicate<JsonNode> condition) {
        long start = System.nanoTime();
        JsonNode report = read(Duration.ZERO);
        while (!condition.test(report)) {
            if (report.has("ended") || System.nanoTime() - start > TIMEOUT.toNanos()) {
                fail(this + " waited in vain for " + what + ": " + report);
            }
            report = read(Duration.ofMillis(500));
        }
        return report;
    }

    /** Waits until the connection has ended, and returns the reason. */
    String awaitEnd() {
        return await("the end of its connection", report -> report.has("ended")).get("ended").asText();
    }

    /** The address of the node on the selected path. */
    String node() {
        return await("a path", report -> report.at("/path/remote").isTextual()).at("/path/remote").asText();
    }

    void awaitOtherNodeThan(String host) {
        await("a path to another node", report -> !report.at("/path/remote").asText(host).equals(host));
    }

    private JsonNode read(Duration delay) {
        return process.call("report",
                Driver.parameters().put("id", id).put("afterMillis", delay.toMillis()));
    }

    void leave() {
        process.call("leave", Driver.parameters().put("id", id));
    }

    @Override
    public String toString() {
        return name + " (" + process.title() + ", " + id + ")";
    }
}
