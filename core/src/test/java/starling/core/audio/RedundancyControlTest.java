package starling.core.audio;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.PacketBuffer;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpExtensionWriter;
import starling.core.rtp.RtpHeader;

class RedundancyControlTest {
    private static final long MILLIS = 1_000_000L;

    private final LossMeter loss = new LossMeter();
    private final RedundancyControl control = new RedundancyControl();

    private int depthAfter(int seconds, int lossPercent, int rttMillis, boolean queueing) {
        for (int i = 0; i < seconds; i++) {
            loss.onSecond(100, lossPercent, rttMillis * MILLIS, queueing);
            control.onSecond(loss);
        }
        return control.depth();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "5, 2", "6, 3", "35, 3", "50, 0"})
    void shouldFollowTheLossUnlessItLooksPoliced(int percent, int depth) {
        assertEquals(depth, depthAfter(10, percent, 300, false));
    }

    @ParameterizedTest
    @CsvSource({"400, false", "50, true"})
    void shouldAddNothingToCongestion(int rttMillis, boolean queueing) {
        depthAfter(5, 0, 50, false);
        assertEquals(0, depthAfter(2, 20, rttMillis, queueing));
        assertEquals(0, depthAfter(12, 0, 50, false));

        assertEquals(3, depthAfter(5, 10, 50, false));
        assertEquals(0, depthAfter(3, 10, rttMillis, queueing), "the redundancy itself may fill the queue");
        assertEquals(1, depthAfter(5, 10, 50, false));
    }

    @Test
    void shouldSpendItsBudgetOnSpeechFirst() {
        depthAfter(5, 10, 50, false);
        PacketBuffer speech = withLevel(20);
        PacketBuffer noise = withLevel(70);
        int protectedSpeech = 0;

        for (int frame = 0; frame < 500; frame++) {
            long now = 20 * MILLIS * frame;
            for (int track = 0; track < 20; track++) {
                if (control.depthFor(track < 19 ? noise : speech, now) > 0) {
                    control.onSent(493, now);
                    protectedSpeech += track < 19 ? 0 : 1;
                }
            }
        }

        assertEquals(500, protectedSpeech);
        assertTrue(control.bytes() * 0.8 <= 1.05 * RedundancyControl.BUDGET_BPS, control.bytes() + " bytes in 10 s");
    }

    private static PacketBuffer withLevel(int level) {
        PacketBuffer packet = new PacketBuffer();
        RtpHeader.writeFixed(packet.bytes, packet.offset, 109, false, 0, 0, 1);
        new RtpExtensionWriter().begin(packet.bytes, packet.offset)
                .add(HeaderExtension.AUDIO_LEVEL.id(), 0x80 | level, 1).finish();
        return packet;
    }
}
