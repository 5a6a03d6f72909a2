package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import starling.core.media.Codec;

class KeyFrameFillerTest {
    private static final int SPS = 7;
    private static final int IDR = 5;
    private static final int DELTA = 1;

    private final KeyFrameFiller filler = new KeyFrameFiller(96, Codec.H264);
    private final ByteBuffer packet = ByteBuffer.allocate(1500);
    /** Sequence number, milliseconds and NAL type of each packet that FFmpeg gets. */
    private final List<String> passed = new ArrayList<>();

    private void receive(int millis, int sequence, int type) {
        packet.clear().put((byte) 0x80).put((byte) (type == SPS ? 96 : 0x80 | 96)).putShort((short) sequence)
                .putInt(90 * millis).putInt(1).put((byte) type).put((byte) 0x80).flip();
        filler.rewrite(packet, 48L * millis);
        note();
    }

    private void fill(int millis) {
        while (filler.fill(packet, 48L * millis)) {
            note();
        }
    }

    private void note() {
        if (packet.hasRemaining()) {
            passed.add(packet.getShort(2) + "@" + packet.getInt(4) / 90 + ":" + packet.get(12));
        }
    }

    @Test
    void shouldRepeatTheKeyFrameInAPauseAndContinueWithTheNextOne() {
        receive(0, -1, SPS);
        receive(0, 0, IDR);
        receive(100, 1, DELTA);
        fill(2_500);
        fill(3_100);
        receive(3_200, 2, DELTA);
        receive(3_300, 3, SPS);
        receive(3_300, 4, IDR);
        receive(3_400, 5, DELTA);

        assertEquals("[-1@0:7, 0@0:5, 1@100:1, 2@600:7, 3@600:5, 4@1100:7, 5@1100:5, 6@3300:7, 7@3300:5, 8@3400:1]",
                passed.toString());
    }

    @Test
    void shouldContinueWithASenderWhoseClockHasStoodStill() {
        receive(0, 1, IDR);
        fill(3_100);

        receive(100, 2, IDR);

        assertEquals("[1@0:5, 2@500:5, 3@1000:5, 4@100:5]", passed.toString());
    }

    @Test
    void shouldNotRepeatAKeyFrameThatLacksAPacket() {
        receive(0, 1, SPS);
        receive(0, 3, IDR);
        fill(5_000);

        assertEquals(2, passed.size());
    }

    @Test
    void shouldStopWhenTheNodeIsSilent() {
        receive(0, 1, SPS);
        receive(0, 2, IDR);
        fill(12_001);

        assertEquals(2, passed.size());
    }

    @Test
    void shouldPassMalformedPacketsOn() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            random.nextBytes(packet.array());
            int length = random.nextInt(100);
            filler.rewrite(packet.clear().put(1, (byte) 96).limit(length), 0);
            assertEquals(length, packet.remaining());
        }
    }
}
