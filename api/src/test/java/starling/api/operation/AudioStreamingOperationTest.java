package starling.api.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is refused; what is done needs real nodes. */
class AudioStreamingOperationTest {
    @ParameterizedTest
    @CsvSource({"StartAudioStreaming, room, AudioStreamingDisabled, audio_streaming_url: not set",
            "StopAudioStreaming, room, AudioStreamingNotFound, is not streamed",
            "StopAudioStreaming, none, ChannelNotFound, none",
            "SubscribeAudioStreamingResultPush, room, ConnectionNotFound, connection_id"})
    void shouldSayWhyNot(String operation, String channel, String error, String message) {
        String body = "{\"channel_id\":\"" + channel + "\",\"connection_id\":\"00000000000000000000000000\"}";

        ApiAnswer answer = new Catalogue().answer("Sora_20221221." + operation,
                Optional.of(body.getBytes(StandardCharsets.UTF_8)));

        assertEquals(400, answer.status());
        assertTrue(answer.body().toString().contains(error) && answer.body().toString().contains(message),
                answer.toString());
    }
}
