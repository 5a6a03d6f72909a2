package starling.media.streaming;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.media.MediaKind;
import starling.core.rtp.RtpHeader;

class SoundQueueTest {
    private final SoundQueue queue = new SoundQueue();
    private final PacketBuffer packet = new PacketBuffer();

    /** Each byte of its payload is its number. */
    private void send(int sequence, int length, long nanos) {
        RtpHeader.writeFixed(packet.bytes, packet.offset, 111, false, sequence, 0, 1);
        packet.length = RtpHeader.FIXED_SIZE + length;
        Arrays.fill(packet.bytes, packet.offset + RtpHeader.FIXED_SIZE, packet.offset + packet.length, (byte) sequence);
        packet.sequence = sequence;
        packet.arrivalNanos = nanos;
        queue.onPacket(MediaKind.AUDIO, packet);
    }

    private String takeAll(boolean header) {
        ByteBuffer out = ByteBuffer.allocate(2 * SoundQueue.BYTES);
        while (!queue.isEmpty()) {
            assertTrue(queue.take(out, header, 1_000_000));
        }
        return HexFormat.of().formatHex(out.array(), 0, out.position());
    }

    @Test
    void shouldPutMicrosecondsNumberAndLengthBeforeAPacket() {
        send(7, 3, 24_000);

        assertEquals("0000000000000400" + "0000000000000001" + "00000003" + "070707", takeAll(true));
    }

    @Test
    void shouldLeaveOutWhatIsLateTwiceOrSilentButFollowANewSender() {
        send(5, 3, 0);
        send(5, 3, 0);
        send(4, 3, 0);
        send(6, 1, 0);
        packet.generation = 1;
        send(2, 3, 0);

        assertEquals("050505020202", takeAll(false));
    }

    @Test
    void shouldWaitForARetransmissionUntilItsDeadlineOrTheEnd() {
        send(1, 3, 0);
        send(3, 3, 0);
        send(4, 0, 0);
        send(5, 3, 0);
        send(7, 3, 0);
        send(2, 3, 50_000_000);
        send(9, 3, 50_000_000);
        assertEquals("010101020202030303050505", takeAll(false));
        queue.onTime(400_000_000);
        assertEquals("070707", takeAll(false));
        queue.onClosed(400_000_000);
        assertEquals("090909", takeAll(false));
    }

    @Test
    void shouldDropTheOldAndWhatFindsNoRoom() {
        for (int i = 1; i <= 40; i++) {
            send(i, 1004, i); // 32 fit
        }

        assertEquals(8 + 31, queue.dropBefore(32));
        assertFalse(queue.take(ByteBuffer.allocate(1000), false, 0));
        assertEquals("20".repeat(1004), takeAll(false));
    }

    @Test
    void shouldKeepPacketsWholeAroundTheEndOfItsRing() {
        for (int i = 1; i < 2_000; i++) {
            send(i, 3 + i % 300, 0);

            assertEquals(HexFormat.of().toHexDigits((byte) i).repeat(3 + i % 300), takeAll(false));
        }
    }
}
