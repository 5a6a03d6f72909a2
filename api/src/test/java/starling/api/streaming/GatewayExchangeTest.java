package starling.api.streaming;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.json.JsonText;

/** What follows an error line decides whether a speaker is given up. */
class GatewayExchangeTest {
    private static final String ERROR = "{\"type\":\"error\",\"reason\":\"OutOfRange\"}";
    private static final String RESULT = "{\"type\":\"gcp\",\"message\":\"Hello\"}";
    private static final Optional<GatewayExchange.End> RETRIED = Optional
            .of(new GatewayExchange.End("the gateway has ended the stream", false));

    private long nowNanos;
    private final List<JsonText> results = new ArrayList<>();
    private final GatewayExchange exchange = new GatewayExchange(new BasicHttpRequest("POST", "/speech"), null,
            results::add, () -> nowNanos);

    @Test
    void shouldGoOnWhileTheGatewayRetriesByItself() {
        receive(ERROR + "\n" + ERROR + "\n");
        receive(RESULT + "\n");

        assertEquals(Optional.empty(), exchange.end());
        assertEquals(List.of(ERROR, ERROR, RESULT), results.stream().map(result -> result.tree().toString()).toList());

        exchange.streamEnd(null);
        assertEquals(RETRIED, exchange.end());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n\n"})
    void shouldGiveUpIfTheAnswerEndsWithAnError(String lineEnd) {
        receive(RESULT + "\n" + ERROR + lineEnd);
        exchange.streamEnd(null);

        assertEquals(Optional.of(new GatewayExchange.End("the gateway has given up: OutOfRange", true)),
                exchange.end());
    }

    /** The last result of a silent speaker can be an old error. */
    @Test
    void shouldRetryIfTheAnswerEndsLongAfterAnError() {
        receive(ERROR + "\n");
        nowNanos += Duration.ofSeconds(5).toNanos();
        exchange.streamEnd(null);

        assertEquals(RETRIED, exchange.end());
    }

    @Test
    void shouldRetryIfTheConnectionBreaksAfterAnError() {
        receive(ERROR + "\n");
        exchange.failed(new IOException("Connection reset"));

        assertEquals(Optional.of(false), exchange.end().map(GatewayExchange.End::refused));
    }

    private void receive(String text) {
        exchange.consume(StandardCharsets.UTF_8.encode(text));
    }
}
