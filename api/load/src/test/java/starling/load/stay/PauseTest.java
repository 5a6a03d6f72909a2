package starling.load.stay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class PauseTest {
    private static final long MILLI = 1_000_000L;

    @Test
    void shouldCountOverdueTimeSinceTheResetAndPausesThatStillLast() {
        Pause resumed = new Pause();
        resumed.onPacket(400 * MILLI, -9_000 * MILLI);
        resumed.onPacket(400 * MILLI, 0);
        resumed.reset();
        resumed.onPacket(400 * MILLI, 700 * MILLI);
        Pause waiting = new Pause();
        waiting.onPacket(20 * MILLI, 0);
        ObjectNode json = JsonNodeFactory.instance.objectNode();

        Pause.write(json, "audio", List.of(waiting, resumed, new Pause()), 1_000 * MILLI);
        Pause.write(json, "video", List.of(new Pause()), 1_000 * MILLI);

        assertEquals("{\"audio\":{\"p50\":300.0,\"p99\":980.0,\"max\":980.0}}", json.toString());
    }
}
