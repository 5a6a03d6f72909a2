package starling.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import starling.core.json.JsonText;
import starling.media.port.SignalingInput;
import starling.media.port.SignalingSocket;

/** A client on a socket that is a queue; it answers every ping, and every offer that is read. */
final class SignalingClient implements SignalingSocket {
    private static final JsonMapper JSON = new JsonMapper();
    /** A node that was killed is gone for the others after up to a minute, if the machine is busy. */
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final BlockingQueue<String> frames = new LinkedBlockingQueue<>();
    private final SignalingInput input;

    SignalingClient(StarlingNode node) {
        this(node::accept);
    }

    /** @param node takes a socket */
    SignalingClient(Function<SignalingSocket, SignalingInput> node) {
        input = node.apply(this);
    }

    @Override
    public InetAddress client() {
        return InetAddress.getLoopbackAddress();
    }

    @Override
    public boolean send(String text) {
        if (text.startsWith("{\"type\":\"ping\"")) {
            input.text("{\"type\":\"pong\"}");
        }
        return frames.add(text);
    }

    @Override
    public void handled(String text) {}

    @Override
    public void authorize() {}

    @Override
    public void close(int code, String reason) {
        frames.add("{\"type\":\"closed\",\"code\":" + code + ",\"reason\":\"" + reason + "\"}");
    }

    SignalingClient connect(String channel, boolean redirected) {
        return connect(channel, "sendrecv", redirected);
    }

    SignalingClient connect(String channel, String role, boolean redirected) {
        input.text(JSON.createObjectNode().put("type", "connect").put("role", role).put("channel_id", channel)
                .put("redirect", redirected).toString());
        return this;
    }

    void say(JsonNode message) {
        input.text(message.toString());
    }

    /** The socket is gone without a word. */
    void vanish() {
        input.closed();
    }

    /** Reads on to the next message of this type; what may come in between is answered as a client would. */
    JsonNode await(String type) throws Exception {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            String frame = frames.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            assertTrue(frame != null, "no " + type + " within " + LIMIT);
            JsonNode message = JSON.readTree(frame);
            if (message.path("sdp").isTextual()) {
                input.text(answer(message));
            }
            if (message.path("type").asText().equals(type)) {
                return message;
            }
            assertTrue(!message.path("type").asText().equals("closed"), frame);
        }
    }

    /** All that has come, without waiting; offers are answered. */
    List<JsonNode> take() {
        List<JsonNode> messages = new ArrayList<>();
        for (String frame = frames.poll(); frame != null; frame = frames.poll()) {
            JsonNode message = JsonText.parse(frame).orElseThrow().tree();
            if (message.path("sdp").isTextual()) {
                input.text(answer(message));
            }
            messages.add(message);
        }
        return messages;
    }

    /** {@code offer}, which is answered, or the close's reason. */
    String awaitOutcome() throws Exception {
        String frame = frames.poll(30, TimeUnit.SECONDS);
        assertTrue(frame != null, "neither offer nor close within 30 s");
        JsonNode message = JSON.readTree(frame);
        if (message.path("sdp").isTextual()) {
            input.text(answer(message));
        }
        String type = message.path("type").asText();
        return type.equals("closed") ? message.path("reason").asText() : type;
    }

    /** Where the client is sent; empty if it is served where it is. */
    String awaitRedirect() throws Exception {
        String frame = frames.poll(20, TimeUnit.SECONDS);
        assertTrue(frame != null, "neither offer nor redirect within 20 s");
        return JSON.readTree(frame).path("location").asText();
    }

    /** The next notify event, which must be of this type. */
    JsonNode awaitEvent(String eventType) throws Exception {
        JsonNode event = await("notify");
        assertEquals(eventType, event.path("event_type").asText(), event.toString());
        return event;
    }

    /**
     * What a newcomer is told of himself and of the others: they come with his own event or, if his node has not heard of them
     * within a second, one by one after it.
     */
    List<JsonNode> awaitAll(int connections) throws Exception {
        JsonNode last = awaitEvent("connection.created");
        List<JsonNode> told = new ArrayList<>(List.of(last));
        last.path("data").forEach(told::add);
        while (told.size() < connections) {
            last = awaitEvent("connection.created");
            told.add(last);
        }
        assertEquals(connections, last.path("channel_connections").asInt(), last.toString());
        return told;
    }

    private static String answer(JsonNode offer) {
        String sdp = offer.path("sdp").asText().lines().filter(line -> !line.startsWith("a=ssrc"))
                .map(line -> switch (line) {
                    case "a=setup:actpass" -> "a=setup:active";
                    case "a=sendonly" -> "a=recvonly";
                    case "a=recvonly" -> "a=sendonly";
                    default -> line;
                }).collect(Collectors.joining("\r\n", "", "\r\n"));
        String type = offer.path("type").asText().equals("offer") ? "answer" : "re-answer";
        return JSON.createObjectNode().put("type", type).put("sdp", sdp).toString();
    }
}
