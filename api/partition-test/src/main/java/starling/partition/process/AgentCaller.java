package starling.partition.process;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import starling.load.media.PayloadStamp;
import starling.partition.system.Client;
import starling.partition.system.History;
import starling.partition.system.Testbed;

/** A voice agent, by the protocol in docs/agents.md. */
@NullMarked
final class AgentCaller extends Caller {
    private static final byte AUDIO = 1;
    private static final byte LIVE_AND_LOUD = (byte) (128 + 20);

    private final HttpClient http;
    private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
    /** Completes when the socket takes the next message. */
    private CompletableFuture<WebSocket> writable = new CompletableFuture<>();
    private int sent;

    AgentCaller(History history, Client client, HttpClient http) {
        super(history, client);
        this.http = http;
    }

    @Override
    CompletableFuture<?> join(NodeFiles node) {
        open(URI.create(node.signalingUrl()), false);
        return connected;
    }

    private synchronized void open(URI url, boolean redirected) {
        String connect = credentials().put("type", "connect").put("role", "sendrecv").put("channel_id", client.channel)
                .put("redirect", redirected).toString();
        writable = http.newWebSocketBuilder().subprotocols("starling-agent").buildAsync(url, new Receiver(url))
                .thenCompose(socket -> socket.sendText(connect, true)).whenComplete((socket, failure) -> {
                    if (failure != null) {
                        connected.completeExceptionally(failure);
                    }
                });
    }

    @Override
    synchronized void speak() {
        if (writable.isDone()) {
            ByteBuffer packet = ByteBuffer.wrap(packet(2, ++sent)).put(0, AUDIO).put(1, LIVE_AND_LOUD);
            writable = writable.thenCompose(socket -> socket.sendBinary(packet, true));
        }
    }

    @Override
    synchronized void leave() {
        writable = writable.thenCompose(socket -> socket.sendClose(WebSocket.NORMAL_CLOSURE, ""));
    }

    private final class Receiver implements WebSocket.Listener {
        private final URI url;
        private final StringBuilder text = new StringBuilder();
        private final ByteArrayOutputStream binary = new ByteArrayOutputStream();
        private boolean redirected;

        Receiver(URI url) {
            this.url = url;
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                JsonNode message = Testbed.json(text.toString());
                text.setLength(0);
                switch (message.path("type").asText()) {
                    case "redirect" -> {
                        redirected = true;
                        open(URI.create(message.path("location").asText()), true);
                    }
                    case "connected" -> {
                        onNode(url.getHost(), false);
                        connected.complete(true);
                    }
                    default -> onMessage(message);
                }
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean last) {
            while (part.hasRemaining()) {
                binary.write(part.get());
            }
            if (last) {
                byte[] message = binary.toByteArray();
                binary.reset();
                if (PayloadStamp.isAt(message, 0, message.length)) {
                    onStamp(message, message.length - PayloadStamp.LENGTH);
                }
            }
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            onError(socket, new IOException("closed by the server: " + code + " " + reason));
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            if (!redirected) {
                onEnd(String.valueOf(error.getMessage()));
                connected.completeExceptionally(error);
            }
        }
    }
}
