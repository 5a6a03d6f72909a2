package starling.load.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;
import starling.core.datachannel.ChannelOffer;
import starling.core.datachannel.ClientChannels;
import starling.core.datachannel.DataChannels;
import starling.core.json.Json;
import starling.core.limit.SharedBudget;
import starling.core.sctp.SctpEnd;

/**
 * One client's signaling over the data channels that the server opens ({@code docs/signaling.md}, "Signaling over data channels"), and
 * what it says to other clients.
 * Belongs to one thread. What it sends is plain JSON, which a server takes as well as zlib.
 */
final class SignalingChannels implements ClientChannels.Output {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ThreadLocal<Inflater> INFLATER = ThreadLocal.withInitial(Inflater::new);
    /** For messages that are not complete yet. */
    private static final long MEMORY_BYTES = 4L << 20;

    /** Takes SCTP packets. */
    interface Records {
        void send(byte[] b, int off, int len);
    }

    /** What its owner hears, and answers if it is an offer. */
    interface Messages {
        /** @param bytes of the message as it came, compressed */
        void told(JsonNode message, int bytes);
    }

    private final Records records;
    private final LongSupplier clock;
    private final Messages messages;
    private final Consumer<String> ends;
    private final @Nullable ClientMessages said;
    private final ClientChannels channels;
    private final Map<String, Integer> ids = new HashMap<>();

    /**
     * @param clock nanoseconds
     * @param ends told why the server, or the association, ended the connection
     * @param said between clients; null = nothing
     */
    SignalingChannels(Records records, int serverPort, RandomGenerator random, LongSupplier clock,
            Messages messages, Consumer<String> ends, @Nullable ClientMessages said) {
        this.records = records;
        this.clock = clock;
        this.messages = messages;
        this.ends = ends;
        this.said = said;
        this.channels = new ClientChannels(DataChannels.LOCAL_PORT, serverPort, random,
                new SharedBudget(MEMORY_BYTES).open(this, () -> {}), this);
    }

    /** Begins the association. */
    void connect() {
        channels.connect(clock.getAsLong());
    }

    /** An SCTP packet came in. */
    void onPacket(byte[] b, int off, int len) {
        channels.onPacket(b, off, len, clock.getAsLong());
    }

    /** Sends what is due; returns when there is more. */
    long sendDue() {
        long nowNanos = clock.getAsLong();
        if (nowNanos >= channels.nextDeadlineNanos()) {
            channels.onDeadline(nowNanos);
        }
        Integer id = ids.get(ClientMessages.LABEL);
        if (said == null || id == null) {
            return channels.nextDeadlineNanos();
        }
        while (said.nextNanos() <= nowNanos) {
            channels.send(id, false, said.say(nowNanos), nowNanos);
        }
        return Math.min(said.nextNanos(), channels.nextDeadlineNanos());
    }

    void reAnswer(String sdp) {
        say("signaling", Json.object().put("type", "re-answer").put("sdp", sdp));
    }

    /** Says goodbye; nothing if the server has opened no channel yet. */
    void disconnect() {
        say("signaling", Json.object().put("type", "disconnect").put("reason", "NO-ERROR"));
    }

    private void say(String label, ObjectNode message) {
        Integer id = ids.get(label);
        if (id != null) {
            channels.send(id, true, message.toString().getBytes(StandardCharsets.UTF_8), clock.getAsLong());
        }
    }

    @Override
    public void send(byte[] b, int off, int len) {
        records.send(b, off, len);
    }

    @Override
    public void opened(int id, ChannelOffer offer) {
        ids.put(offer.label(), id);
    }

    @Override
    public void received(int id, boolean text, byte[] message) {
        if (said != null && Objects.equals(ids.get(ClientMessages.LABEL), id)) {
            said.hear(message, clock.getAsLong());
            return;
        }
        JsonNode received;
        Inflater inflater = INFLATER.get();
        inflater.reset();
        try (InflaterInputStream inflated = new InflaterInputStream(new ByteArrayInputStream(message), inflater)) {
            received = JSON.readTree(inflated);
        } catch (IOException e) {
            ends.accept("data channel: no JSON in a zlib stream: " + e.getMessage());
            return;
        }
        messages.told(received, message.length);
        switch (received.path("type").asText()) {
            case "req-stats" -> say("stats", statistics());
            case "close" -> ends.accept("closed by the server: " + received.path("code").asInt() + " "
                    + received.path("reason").asText());
            default -> {
            }
        }
    }

    private static ObjectNode statistics() {
        ObjectNode message = Json.object().put("type", "stats");
        message.putArray("reports");
        return message;
    }

    /** The server closes them behind {@code close}, or with the connection. */
    @Override
    public void closed(int id) {
        ids.values().remove(id);
    }

    @Override
    public void ended(SctpEnd why) {
        ends.accept("SCTP: " + why);
    }
}
