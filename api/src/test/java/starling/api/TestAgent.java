package starling.api;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import starling.core.buffer.BigEndian;

/** Speaks the protocol of {@code docs/agents.md}, and keeps what it gets as lines of text. In JSON, single quotes stand for double ones. */
final class TestAgent implements WebSocket.Listener {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final List<String> skipped = new ArrayList<>();
    private final ByteArrayOutputStream binary = new ByteArrayOutputStream();
    private final StringBuilder text = new StringBuilder();
    private volatile boolean reads = true;
    final WebSocket socket;
    String id = "";

    TestAgent(HttpClient client, String url) {
        socket = client.newWebSocketBuilder().subprotocols("starling-agent").buildAsync(URI.create(url), this).join();
    }

    TestAgent send(String json) {
        socket.sendText(json.replace('\'', '"'), true).join();
        return this;
    }

    TestAgent sendHex(String hex) {
        socket.sendBinary(ByteBuffer.wrap(HexFormat.of().parseHex(hex)), true).join();
        return this;
    }

    /** Queues loud packets of 20 ms, which receivers know by the tag. */
    TestAgent queue(int tag, int packets) {
        for (int i = 0; i < packets; i++) {
            sendHex("0114f8c0ffee" + HexFormat.of().toHexDigits((byte) tag));
        }
        return this;
    }

    /** Returns whether the node has played it. */
    boolean say(int tag) throws InterruptedException {
        return queue(tag, 1).sendHex("0300000001").next("mark 1 ").endsWith("1");
    }

    TestAgent message(String message) {
        return sendHex("04022361" + HexFormat.of().formatHex(message.getBytes(StandardCharsets.UTF_8)));
    }

    /** Takes the oldest event that contains all of these. */
    String next(String... parts) throws InterruptedException {
        return next(List.of(parts).toString(), event -> Stream.of(parts).allMatch(event::contains));
    }

    String next(String what, Predicate<String> wanted) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        for (int i = 0;; i++) {
            if (i == skipped.size()) {
                String event = events.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                assertNotNull(event, () -> "no " + what + " in " + skipped);
                skipped.add(event);
            }
            if (wanted.test(skipped.get(i))) {
                return skipped.remove(i);
            }
        }
    }

    void reads(boolean on) {
        reads = on;
        onOpen(socket);
    }

    @Override
    public void onOpen(WebSocket from) {
        if (reads) {
            from.request(1);
        }
    }

    @Override
    public CompletionStage<?> onPing(WebSocket from, ByteBuffer message) {
        events.add("ping");
        onOpen(from);
        return null;
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
        text.append(part);
        if (last) {
            events.add(text.toString().replace('"', '\''));
            text.setLength(0);
        }
        onOpen(from);
        return null;
    }

    @Override
    public CompletionStage<?> onBinary(WebSocket from, ByteBuffer part, boolean last) {
        byte[] bytes = new byte[part.remaining()];
        part.get(bytes);
        binary.writeBytes(bytes);
        if (last) {
            events.add(describe(binary.toByteArray()));
            binary.reset();
        }
        onOpen(from);
        return null;
    }

    private static String describe(byte[] b) {
        String chars = new String(b, StandardCharsets.ISO_8859_1);
        return switch (b[0]) {
            case 1 -> (b[31] == 20 ? "audio " : "silence ") + chars.substring(1, 27) + " " + b[b.length - 1];
            case 2 -> "cleared " + BigEndian.u32(b, 1);
            case 3 -> "mark " + BigEndian.u32(b, 1) + " " + b[5];
            case 4 -> "message " + chars.substring(1, 27) + " " + chars.substring(28);
            default -> "speaking " + chars.substring(1, 27) + " " + b[27];
        };
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        events.add("close " + code + " " + reason);
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        events.add("close by " + error);
    }
}
