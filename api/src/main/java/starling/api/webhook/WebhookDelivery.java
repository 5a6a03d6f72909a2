package starling.api.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import starling.core.id.ChannelId;
import starling.core.id.SessionId;
import starling.core.json.ForeignJson;
import starling.core.json.JsonText;
import starling.core.member.Notify;
import starling.media.port.Clocks;
import starling.media.port.Threads;

/**
 * One kind of webhook from the finished body on: writes its log, posts it if there is a URL, and counts what became of it.
 * {@link #send} is for one thread; answers come on another.
 */
final class WebhookDelivery implements WebhookQueue.Receiver, AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper(ForeignJson.factory().build());
    private static final int LOGGED_ANSWER = 65_536;
    private static final Logger LOG = LoggerFactory.getLogger(WebhookDelivery.class);

    /** How a body gets to a URL; {@link WebhookClient#post} in a node. */
    interface Post {
        CompletionStage<WebhookAnswer> post(URI url, Map<String, String> headers, ObjectNode body);
    }

    /**
     * The files of a webhook.
     *
     * @param left keeps for the next process what this one has no time to send; empty: that is in {@code errors}
     */
    record Logs(LineLog done, LineLog errors, Optional<LeftWebhooks> left) {
        Logs(LineLog done, LineLog errors) {
            this(done, errors, Optional.empty());
        }
    }

    private final WebhookKind kind;
    private final Optional<URI> url;
    private final Logs logs;
    private final WebhookCounters counters;
    private final Post post;
    private final WebhookQueue queue;
    private volatile boolean held;

    /** Delivers by one attempt, from memory. */
    WebhookDelivery(WebhookKind kind, Optional<URI> url, Post post, Logs logs, WebhookCounters counters, int workers,
            QueueLimit limit) {
        this(kind, url, post, logs, counters,
                delivery -> WebhookQueue.inMemory(delivery, workers, limit, Clocks.SYSTEM));
    }

    WebhookDelivery(WebhookKind kind, Optional<URI> url, Post post, Logs logs, WebhookCounters counters,
            Function<WebhookQueue.Receiver, WebhookQueue> queue) {
        this.kind = kind;
        this.url = url;
        this.post = post;
        this.logs = logs;
        this.counters = counters;
        this.queue = queue.apply(this);
    }

    /** @param repeats whether the body says nothing that later ones do not say as well */
    void send(ChannelId channel, ObjectNode body, boolean repeats) {
        if (kind == WebhookKind.EVENT) {
            body.put("log_written", true);
            body.put("log_written", logs.done().write(line(body)));
        } else if (url.isEmpty()) {
            logs.done().write(line(body));
        }
        if (url.isPresent()) {
            enqueue(channel, body, repeats);
        }
    }

    /** Sends what an earlier process had no time for. Any thread. */
    void resume() {
        if (url.isPresent()) {
            logs.left().ifPresent(file -> file.take()
                    .forEach(body -> enqueue(new ChannelId(body.path("channel_id").asText()), body, false)));
        }
    }

    private void enqueue(ChannelId channel, ObjectNode body, boolean repeats) {
        if (queue.offer(channel, body, repeats)) {
            return;
        }
        if (held) {
            left(body);
        } else {
            refused(body);
        }
    }

    /** There is no room for something, of which perhaps only this is known. */
    void refused(ObjectNode known) {
        drop(known, "QUEUE-FULL");
    }

    private void drop(ObjectNode body, String error) {
        counters.count(kind.dropped);
        logs.errors().write(line(body).put("error", error));
    }

    /** From now on nothing is sent; answers are still waited for. */
    void hold() {
        held = true;
        int waiting = queue.unstored();
        queue.hold();
        if (waiting > 0) {
            LOG.warn("WEBHOOKS-LEFT | {} {} webhooks were not sent before the node ended: {}", waiting,
                    kind.name().toLowerCase(Locale.ROOT),
                    logs.left().isPresent()
                            ? "the next start sends those that are not in the error log"
                            : "they are lost");
        }
    }

    @Override
    public void left(ObjectNode body) {
        if (logs.left().isEmpty() || !logs.left().get().add(body)) {
            drop(body, WebhookException.Kind.STOPPED.name());
        }
    }

    /** Something that is told by somebody else, if there is a URL. */
    void log(ObjectNode body) {
        if (url.isEmpty()) {
            logs.done().write(line(body));
        }
    }

    /** Something that a setting keeps from being sent. */
    void ignore() {
        counters.count(kind.ignored);
    }

    /** Something that was lost before it had a body. */
    @Override
    public void lost() {
        counters.count(kind.dropped);
    }

    boolean isIdle() {
        return queue.isIdle();
    }

    long undelivered() {
        return queue.undelivered();
    }

    @Override
    public CompletionStage<WebhookAnswer> post(ObjectNode body) {
        return post.post(url.orElseThrow(), headers(body), body);
    }

    @Override
    public void answered(ObjectNode body, WebhookAnswer answer) {
        counters.count(answer.successful() ? kind.successful : kind.failed);
        if (!answer.successful()) {
            logs.errors().write(line(body).put("error", "STATUS").put("status", answer.status()));
        } else if (kind == WebhookKind.SESSION) {
            ObjectNode line = line(body);
            json(answer.body()).ifPresent(res -> line.set("res", res));
            logs.done().write(line);
        } else if (kind == WebhookKind.STATS) {
            logs.done().write(line(body));
        }
    }

    @Override
    public void failed(ObjectNode body, Throwable failure) {
        counters.count(kind.failed);
        Throwable cause = Threads.unwrap(failure);
        String error = cause instanceof WebhookException known ? known.kind().name() : "INTERNAL";
        logs.errors().write(line(body).put("error", error));
    }

    @Override
    public void expired(ObjectNode body) {
        drop(body, "EXPIRED");
    }

    @Override
    public void close() {
        queue.close();
    }

    /** What goes before this body. */
    private Map<String, String> headers(ObjectNode body) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(kind.typeHeader, body.path("type").asText());
        if (body.path("type").asText().endsWith(".uploaded")) {
            headers.put("sora-archive-uploader-webhook-type", body.path("type").asText()); // where its backends look
        }
        for (String id : new String[]{"session", "connection"}) {
            JsonNode value = JsonText.treeOf(body.path(id + "_id"));
            if (value.isTextual()) {
                headers.put("sora-" + id + "-id", value.textValue());
            }
        }
        return headers;
    }

    private static ObjectNode line(ObjectNode body) {
        ObjectNode line = JsonNodeFactory.instance.objectNode()
                .put("id", SessionId.random(new SplittableRandom()).value())
                .put("timestamp", Notify.timestamp(Instant.now()));
        line.set("req", body);
        return line;
    }

    private static Optional<JsonNode> json(byte[] answer) {
        try {
            JsonNode json = answer.length > LOGGED_ANSWER ? null : MAPPER.readTree(answer);
            return Optional.ofNullable(json).filter(tree -> !tree.isMissingNode());
        } catch (JsonProcessingException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IllegalStateException("reading from memory failed", e);
        }
    }
}
