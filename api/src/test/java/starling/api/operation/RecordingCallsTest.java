package starling.api.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import starling.api.FakeChannels;
import starling.core.json.JsonText;
import starling.core.media.Codec;

class RecordingCallsTest {
    private final Catalogue catalogue = new Catalogue();

    private JsonNode call(String name, String more) {
        byte[] body = ("{'channel_id':'room'" + more + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return JsonText.parse(catalogue.answer("Sora_20231220." + name, Optional.of(body)).body().toString())
                .orElseThrow().tree();
    }

    /** The members of the example in the original's devtools. */
    @Test
    void shouldRecordIntoMp4() {
        catalogue.channels.videoCodec = Codec.H265;

        JsonNode started = call("StartRecording",
                ",'expire_time':100,'split_duration':10,'split_only':true,'metadata':{'key':'value'},'format':'mp4'");

        assertEquals("mp4", started.path("format").asText(), started.toString());
        assertFalse(started.has("warning"));
        assertEquals(started, call("StopRecording", ""));
    }

    @Test
    void shouldSayWhosePictureHasNoPlaceInWebm() {
        assertFalse(call("StartRecording", "").has("warning"));
        assertEquals("webm", call("StopRecording", "").path("format").asText());
        catalogue.channels.videoCodec = Codec.H265;

        assertEquals(
                "connection_id " + FakeChannels.ONLY.connection() + ": H265 has no place in webm: the picture is not"
                        + " recorded (expected: format mp4, or another codec)",
                call("StartRecording", "").path("warning").asText());
    }
}
