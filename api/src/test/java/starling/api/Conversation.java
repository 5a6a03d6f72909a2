package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;

/** A client's WebSocket to a node: what the node says but for pings, in order, and the close as the last. */
final class Conversation implements WebSocket.Listener {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final BlockingDeque<String> events = new LinkedBlockingDeque<>();
    private final StringBuilder text = new StringBuilder();
    private WebSocket socket;
    private JsonNode offer;

    private Conversation() {}

    static Conversation open(String address, int signalingPort) throws Exception {
        return open("ws://" + address + ":" + signalingPort, CLIENT.newWebSocketBuilder());
    }

    static Conversation open(String origin, WebSocket.Builder builder) throws Exception {
        Conversation opened = new Conversation();
        opened.socket = builder
                .buildAsync(URI.create(origin + "/signaling"), opened)
                .get(20, TimeUnit.SECONDS);
        return opened;
    }

    /** Opened, and begun with this message. */
    static Conversation begin(String address, int signalingPort, String first) throws Exception {
        Conversation begun = open(address, signalingPort);
        begun.socket.sendText(first, true);
        return begun;
    }

    /** The same by a proxy on this machine. */
    static Conversation beginFor(String client, int signalingPort, String first) throws Exception {
        Conversation begun = open("ws://127.0.0.1:" + signalingPort,
                CLIENT.newWebSocketBuilder().header("X-Forwarded-For", client));
        begun.socket.sendText(first, true);
        return begun;
    }

    WebSocket socket() {
        return socket;
    }

    String next() throws InterruptedException {
        String event = events.poll(30, TimeUnit.SECONDS);
        assertNotNull(event, "nothing within 30 s");
        return event;
    }

    /** What {@link #next} will be. */
    String peek() throws InterruptedException {
        String next = next();
        events.addFirst(next);
        return next;
    }

    /** The node's first message. */
    JsonNode offer() throws Exception {
        if (offer == null) {
            offer = new ObjectMapper().readTree(next());
            assertEquals("offer", offer.path("type").textValue(), offer.toString());
        }
        return offer;
    }

    @Override
    public CompletionStage<?> onText(WebSocket webSocket, CharSequence data, boolean last) {
        text.append(data);
        if (last) {
            String frame = text.toString();
            text.setLength(0);
            if (!frame.contains("\"type\":\"ping\"")) {
                events.add(frame);
            }
        }
        webSocket.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket webSocket, int statusCode, String reason) {
        events.add("close " + statusCode + " " + reason);
        return null;
    }
}
