package starling.server;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import starling.server.junit.StarlingNode;

/** A participant of the channel "room" that needs no WebRTC. The node must have {@code agents = true}. */
final class Agent implements WebSocket.Listener {
    final List<String> read = new ArrayList<>();
    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final StringBuilder text = new StringBuilder();

    static Agent join(StarlingNode node, String token) throws InterruptedException {
        Agent agent = new Agent();
        HttpClient.newHttpClient().newWebSocketBuilder().subprotocols("starling-agent")
                .buildAsync(URI.create(node.signalingUrl()), agent).join().sendText("""
                        {"type":"connect","role":"sendrecv","channel_id":"room","metadata":{"access_token":"%s"}}
                        """.formatted(token), true);
        agent.await("connection.created");
        return agent;
    }

    void await(String part) throws InterruptedException {
        String message;
        do {
            message = messages.poll(1, TimeUnit.MINUTES);
            assertNotNull(message, () -> "no " + part + " in " + read);
            read.add(message);
        } while (!message.contains(part));
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
        text.append(part);
        if (last) {
            messages.add(text.toString());
            text.setLength(0);
        }
        socket.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
        messages.add("close " + reason);
        return null;
    }
}
