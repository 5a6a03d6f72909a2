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
    private RedundancyControl.Link link = RedundancyControl.Link.withoutVideo(64);

    private int distanceAfter(int seconds, int lossPercent, int rttMillis, boolean queueing) {
        for (int i = 0; i < seconds; i++) {
            loss.onSecond(100, lossPercent, rttMillis * MILLIS, queueing);
            control.onSecond(loss, link);
        }
        return control.distance();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "7, 1", "8, 2", "35, 2", "50, 0"})
    void shouldFollowTheLossUnlessItLooksPoliced(int percent, int distance) {
        assertEquals(distance, distanceAfter(10, percent, 300, false));
    }

    @ParameterizedTest
    @CsvSource({"400, false", "50, true"})
    void shouldAddNothingToCongestion(int rttMillis, boolean queueing) {
        distanceAfter(5, 0, 50, false);
        assertEquals(0, distanceAfter(2, 20, rttMillis, queueing));
        assertEquals(0, distanceAfter(12, 0, 50, false));

        assertEquals(2, distanceAfter(5, 10, 50, false));
        assertEquals(0, distanceAfter(1, 10, rttMillis, queueing), "the redundancy itself may fill the queue");
        assertEquals(2, distanceAfter(2, 10, 50, false));
    }

    @Test
    void shouldNotLeaveLossToRetransmissionThatIsOff() {
        link = new RedundancyControl.Link(64, 400, 0, false);

        assertEquals(1, distanceAfter(10, 5, 50, false));
    }

    @Test
    void shouldTryEverMoreRarelyWhereRedundancyCausesCongestion() {
        int congestedSeconds = 0;
        for (int second = 0; second < 120; second++) {
            congestedSeconds += distanceAfter(1, 10, 50, control.distance() > 0) > 0 ? 1 : 0;
        }
        assertEquals(7, congestedSeconds);
    }

    @ParameterizedTest
    @CsvSource({"5, 50, 400, 0, 0, true", "5, 50, 2000, 300, 198, false", "5, 200, 400, 0, 100, true",
            "10, 50, 400, 0, 100, true", "10, 50, 100, 0, 70, true"})
    void shouldTakeFromVideoOnlyWhereRetransmissionIsNotEnough(int percent, int rttMillis, int estimateKbps,
            int spareKbps, int redKbps, boolean fec) {
        link = new RedundancyControl.Link(3 * 64, estimateKbps, spareKbps, true);
        distanceAfter(10, percent, rttMillis, false);
        PacketBuffer speech = withLevel(20);

        for (long now = 0; now < 10_000 * MILLIS; now += 20 * MILLIS / 3) {
            if (control.distanceFor(speech, now) > 0) {
                control.onSent(165, now);
            }
        }

        assertEquals(redKbps, control.bytes() * 8 / 10_000.0, 0.03 * redKbps);
        assertEquals(fec, control.needsFec());
    }

    @Test
    void shouldSpendItsBudgetOnSpeechFirst() {
        distanceAfter(5, 10, 50, false);
        PacketBuffer speech = withLevel(20);
        PacketBuffer noise = withLevel(70);
        int protectedSpeech = 0;

        for (int frame = 0; frame < 500; frame++) {
            long now = 20 * MILLIS * frame;
            for (int track = 0; track < 20; track++) {
                if (control.distanceFor(track < 19 ? noise : speech, now) > 0) {
                    control.onSent(493, now);
                    protectedSpeech += track < 19 ? 0 : 1;
                }
            }
        }

        assertEquals(500, protectedSpeech);
        assertTrue(control.bytes() * 0.8 <= 1.05 * 1_000 * RedundancyControl.MAX_KBPS,
                control.bytes() + " bytes in 10 s");
    }

    private static PacketBuffer withLevel(int level) {
        PacketBuffer packet = new PacketBuffer();
        RtpHeader.writeFixed(packet.bytes, packet.offset, 109, false, 0, 0, 1);
        new RtpExtensionWriter().begin(packet.bytes, packet.offset)
                .add(HeaderExtension.AUDIO_LEVEL.id(), 0x80 | level, 1).finish();
        return packet;
    }
}
