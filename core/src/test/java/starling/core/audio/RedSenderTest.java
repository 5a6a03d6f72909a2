package starling.core.audio;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RtpHeader;

class RedSenderTest {
    private final Map<Long, PacketBuffer> store = new HashMap<>();
    private final RedBlocks blocks = new RedBlocks(store::get);
    private final RedundancyControl control = new RedundancyControl();
    private final RedSender sender = new RedSender(control, blocks, 63, 10);
    private long now;

    RedSenderTest() {
        secondWithLoss();
    }

    private void secondWithLoss() {
        LossMeter loss = new LossMeter();
        loss.onSecond(200, 20, 0, false);
        control.onSecond(loss, RedundancyControl.Link.withoutVideo(64));
    }

    private PacketBuffer arrives(long sequence, long timestamp, int payloadBytes) {
        PacketBuffer packet = new PacketBuffer();
        RtpHeader.writeFixed(packet.bytes, packet.offset, 109, false, (int) sequence, timestamp, 1);
        packet.length = 12 + payloadBytes;
        packet.sequence = sequence;
        store.put(sequence, packet);
        return packet;
    }

    /** Returns the bytes that RED adds. */
    private int send(long sequence, long timestamp, int payloadBytes) {
        PacketBuffer packet = arrives(sequence, timestamp, payloadBytes);
        now += 20_000_000;
        return sender.wrap(packet, packet.bytes.clone(), packet.offset, packet.length, now) - packet.length;
    }

    private int lengthAgain(long sequence) {
        PacketBuffer packet = store.get(sequence);
        return sender.wrapAgain(packet, packet.bytes.clone(), packet.offset, packet.length);
    }

    @Test
    void shouldRepeatNothingFromBeforeItsFirstPacket() {
        arrives(9, 9 * 960, 100);

        assertEquals(0, send(10, 10 * 960, 100));
        assertEquals(1 + 104, send(11, 11 * 960, 100));
    }

    @Test
    void shouldLeaveOutBlocksThatAreTooOldOrTooLarge() {
        send(10, 0, 100);
        assertEquals(0, send(11, 16_384, 100), "after DTX");
        assertEquals(1 + 104, send(12, 17_344, 600));
        assertEquals(0, send(13, 18_304, 600));
    }

    @Test
    void shouldRetransmitOnlyWhatItCanBuildAsBefore() {
        send(10, 10 * 960, 100);
        send(12, 12 * 960, 100);
        send(11, 11 * 960, 50);
        assertEquals(112 + 1 + 104, lengthAgain(12), "without the packet that came late");

        send(13, 13 * 960, 100);
        store.remove(10L);
        assertEquals(0, lengthAgain(12), "a block has expired");
        send(13 + 128, 200 * 960, 100);
        assertEquals(0, lengthAgain(13), "its blocks are forgotten");
    }

    @Test
    void shouldRepeatOnePacketFromAsFarBackAsTheRequestedBurstsAreLong() {
        for (int sequence = 10; sequence < 20; sequence++) {
            send(sequence, sequence * 960L, sequence);
        }
        assertEquals(5 + 18, send(20, 20 * 960, 20));

        LongStream.of(11, 12, 13, 12, 16, 17, 18, 11).forEach(this::lengthAgain);
        secondWithLoss();

        assertEquals(5 + 18, send(21, 21 * 960, 21));
        assertEquals(12 + 20 + 5 + 18, lengthAgain(20));
    }
}
