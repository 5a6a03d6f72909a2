package starling.media.recording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.frame.Frame;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.member.RecordingFormat;
import starling.media.engine.MediaTap;

class TappedFramesTest {
    private static final long MILLI = 1_000_000;

    private final TestSender sender = new TestSender(new Random(1), "room", Codec.VP8);
    private final TappedFrames frames = new TappedFrames(sender.member, RecordingFormat.WEBM, new AtomicLong());
    private long nanos = 1_000 * MILLI;

    @BeforeEach
    void listen() {
        sender.tap = new MediaTap() {
            @Override
            public void onPacket(MediaKind kind, PacketBuffer packet) {
                frames.onPacket(kind, packet);
            }

            @Override
            public void onClock(MediaKind kind, long ntp, long rtp, long arrivalNanos) {
                frames.onClock(kind, ntp, rtp, arrivalNanos);
            }
        };
        sendPicture();
    }

    private void sendPicture() {
        for (int i = 0; i < 5; i++) {
            nanos += TestSender.STEP_MS * MILLI;
            sender.send(nanos);
        }
    }

    /** An encoding that takes over comes with its clock, told before its first packet. */
    @Test
    void shouldKnowAtOnceWhenPicturesOfAnotherClockWereTaken() {
        assertNotNull(frames.poll(nanos));
        sender.restart();
        sender.report(nanos);

        sendPicture();

        Frame frame = frames.poll(nanos);
        assertNotNull(frame);
        assertEquals(nanos, frame.timeNanos(), MILLI);
    }

    @Test
    void shouldNotMixPicturesOfTwoClocks() {
        assertNotNull(frames.poll(nanos));
        sender.restart();

        sendPicture();

        assertNull(frames.poll(nanos), "its time is not known yet");
        assertEquals(nanos, frames.poll(nanos + 5_000 * MILLI).timeNanos());
    }

    @Test
    void shouldTakeNoSoundOfWhoSendsNone() {
        sender.send(MediaKind.AUDIO, false, new byte[10], nanos);

        assertEquals(72, frames.stats(0).path("total_received_bytes").asInt());
    }
}
