package starling.api.streaming;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.impl.BasicEntityDetails;
import org.apache.hc.core5.http.nio.AsyncClientExchangeHandler;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.http.nio.RequestChannel;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;
import starling.core.json.Fields;
import starling.core.json.JsonText;
import starling.core.streaming.ResultLines;
import starling.core.terms.CloseText;

/** One request to the gateway: sound up, results down, both at once. The library's thread calls, the pump sends; any may ask how it goes. */
final class GatewayExchange implements AsyncClientExchangeHandler {
    private static final int MAX_REASON_BYTES = 200;
    /** A gateway that gives up ends its answer right after the error. A later end has another cause, such as a restart. */
    private static final long ERROR_TO_END_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * How it has ended.
     *
     * @param refused whether the gateway has said that another attempt is of no use
     */
    record End(String reason, boolean refused) {}

    private record ErrorLine(String reason, long receivedNanos) {}

    private final HttpRequest request;
    private final RequestSound sound;
    private final ResultLines lines;
    private final AtomicReference<End> end = new AtomicReference<>();
    private final LongSupplier nanoClock;
    private volatile boolean answered;
    /** The latest result, if it is an error. Suzu also reports errors that it then retries within the same request. */
    private volatile Optional<ErrorLine> lastError = Optional.empty();

    GatewayExchange(HttpRequest request, RequestSound sound, Consumer<JsonText> results, LongSupplier nanoClock) {
        this.request = request;
        this.sound = sound;
        this.nanoClock = nanoClock;
        this.lines = new ResultLines(result -> {
            results.accept(result);
            Fields fields = new Fields(result.members());
            lastError = fields.text("type").filter("error"::equals).map(type -> new ErrorLine(
                    CloseText.cut(fields.text("reason").orElse("no reason"), MAX_REASON_BYTES), nanoClock.getAsLong()));
        }, nanoClock.getAsLong());
    }

    /** See {@link RequestSound#send}; nothing after the end. */
    long send(boolean last, long nowNanos) {
        return end.get() == null ? sound.send(last, nowNanos) : nowNanos;
    }

    /** Whether the gateway has begun a good answer. */
    boolean isAnswered() {
        return answered;
    }

    /** Empty while it goes on. */
    Optional<End> end() {
        return Optional.ofNullable(end.get());
    }

    /** The first reason counts. */
    void end(String reason) {
        end.compareAndSet(null, new End(reason, false));
    }

    @Override
    public void produceRequest(RequestChannel channel, HttpContext context) throws HttpException, IOException {
        channel.sendRequest(request, new BasicEntityDetails(-1, ContentType.APPLICATION_OCTET_STREAM), context);
    }

    @Override
    public int available() {
        return sound.hasBegun() ? 0 : 1; // only to get at the channel: the pump writes
    }

    @Override
    public void produce(DataStreamChannel channel) {
        sound.begin(channel);
    }

    @Override
    public void consumeInformation(HttpResponse response, HttpContext context) {
        // Says nothing of the outcome.
    }

    @Override
    public void consumeResponse(HttpResponse response, @Nullable EntityDetails body, HttpContext context) {
        if (response.getCode() != HttpStatus.SC_OK) {
            end("the gateway answers with status " + response.getCode()
                    + " (expected: 200; check the path of audio_streaming_url, and the language code)");
        } else if (body == null) {
            streamEnd(List.of());
        } else {
            answered = true;
        }
    }

    @Override
    public void updateCapacity(CapacityChannel channel) throws IOException {
        if (end.get() == null) {
            channel.update(GatewayClient.WINDOW_BYTES);
        }
    }

    @Override
    public synchronized void consume(ByteBuffer bytes) {
        if (end.get() == null) {
            lines.read(bytes, nanoClock.getAsLong());
            lines.problem().ifPresent(problem -> end("the gateway answers with " + problem));
        }
        bytes.position(bytes.limit());
    }

    @Override
    public synchronized void streamEnd(@Nullable List<? extends Header> trailers) {
        if (end.get() == null) {
            lines.end();
            end.compareAndSet(null,
                    lastError.filter(error -> nanoClock.getAsLong() - error.receivedNanos() < ERROR_TO_END_NANOS)
                            .map(error -> new End("the gateway has given up: " + error.reason(), true))
                            .orElse(new End("the gateway has ended the stream", false)));
        }
    }

    @Override
    public void failed(Exception cause) {
        over(CloseText.cut(cause.getClass().getSimpleName() + ": " + cause.getMessage(), MAX_REASON_BYTES)
                + (answered ? "" : " (expected: a gateway that speaks HTTP/2 at audio_streaming_url)"));
    }

    @Override
    public void cancel() {
        over("the connection to the gateway is closed");
    }

    @Override
    public void releaseResources() {
        // Its end is told by one of the others, or found by a time-out.
    }

    private synchronized void over(String reason) {
        if (end.get() == null) {
            lines.end();
            end(reason);
        }
    }
}
