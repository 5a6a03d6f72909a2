package starling.api.webhook;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import starling.core.id.ChannelId;

/** What waits when a node ends, and the node's next start; the test answers. */
class LeftWebhooksTest {
    private static final URI URL = URI.create("http://127.0.0.1:1/");
    private static final ChannelId ROOM = new ChannelId("room");

    private record Posted(ObjectNode body, CompletableFuture<WebhookAnswer> answer) {}

    @TempDir
    Path dir;

    private final BlockingQueue<Posted> posted = new LinkedBlockingQueue<>();
    private final BlockingQueue<JsonNode> errors = new LinkedBlockingQueue<>();
    private final WebhookCounters counters = new WebhookCounters();
    private Path file;
    private WebhookDelivery delivery;

    @BeforeEach
    void begin() {
        file = dir.resolve("left.jsonl");
        start();
    }

    @AfterEach
    void end() {
        delivery.close();
    }

    @Test
    void shouldSendInTheNextLifeWhatWaitedInOrderAndOnce() throws Exception {
        send(60);
        Posted first = next();

        delivery.hold();
        first.answer().complete(new WebhookAnswer(200, new byte[0]));
        delivery.close();
        start();

        for (int i = 1; i < 60; i++) {
            Posted next = next();
            assertEquals(i, next.body().path("number").intValue());
            next.answer().complete(new WebhookAnswer(200, new byte[0]));
        }
        assertFalse(Files.exists(file));
        assertEquals(0, posted.size());
        assertEquals(List.of(), List.copyOf(errors));
    }

    @Test
    void shouldSayInTheErrorLogWhatWasSentAndNeverAnswered() throws Exception {
        send(1);
        next();

        delivery.hold();
        delivery.close();

        assertEquals(List.of("0 STOPPED"), told());
        assertFalse(Files.exists(file));
    }

    @Test
    void shouldKeepWhatComesTooLate() throws Exception {
        delivery.hold();
        send(1);
        delivery.close();
        start();

        assertEquals(0, next().body().path("number").intValue());
    }

    @Test
    void shouldSayInTheErrorLogWhatCannotBeKept() throws Exception {
        Files.createDirectory(file);
        send(3);
        next().answer().complete(new WebhookAnswer(200, new byte[0]));
        next();

        delivery.hold();

        assertEquals(List.of("2 STOPPED"), told());
        assertEquals(1, counters.value(WebhookCounter.EVENT_DROPPED));
    }

    @Test
    void shouldPassOverALineThatWasCutOffAndKeepDigits() throws Exception {
        delivery.hold();
        ObjectNode exact = body(1);
        exact.set("event_metadata", DecimalNode.valueOf(new BigDecimal("1.10")));
        byte[] line = "{\"channel_id\":\"room\",\"label\":\"\u00fc".getBytes(StandardCharsets.UTF_8);
        Files.write(file, Arrays.copyOf(line, line.length - 1));
        delivery.send(ROOM, exact, false);
        Files.writeString(file, "{\"number\":2}\n{", StandardOpenOption.APPEND);
        delivery.close();
        start();

        assertEquals("1.10", next().body().path("event_metadata").toString());
        assertEquals(0, posted.size());
        assertFalse(Files.exists(file));
    }

    /** Logs leave out secrets, these bodies have them. */
    @Test
    void shouldBeReadByNobodyElse() throws Exception {
        delivery.hold();
        send(1);

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    private void start() {
        delivery = new WebhookDelivery(WebhookKind.EVENT, Optional.of(URL), (to, headers, body) -> post(body),
                new WebhookDelivery.Logs(line -> true, errors::add, Optional.of(new LeftWebhooks(file))), counters, 2,
                QueueLimit.MEMORY);
        delivery.resume();
    }

    private CompletionStage<WebhookAnswer> post(ObjectNode body) {
        Posted request = new Posted(body, new CompletableFuture<>());
        posted.add(request);
        return request.answer();
    }

    private void send(int count) {
        IntStream.range(0, count).forEach(number -> delivery.send(ROOM, body(number), false));
    }

    private static ObjectNode body(int number) {
        return JsonNodeFactory.instance.objectNode().put("type", "connection.destroyed").put("channel_id", "room")
                .put("number", number);
    }

    private Posted next() throws InterruptedException {
        return posted.poll(20, TimeUnit.SECONDS);
    }

    private List<String> told() {
        List<String> told = new ArrayList<>();
        errors.forEach(line -> told.add(line.at("/req/number") + " " + line.path("error").textValue()));
        return told;
    }
}
