package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.buffer.PacketBuffer;
import starling.core.layer.PacketEdits;
import starling.core.media.Codec;
import starling.core.media.SendTrack;
import starling.core.rtp.RtpHeader;

/** An outgoing stream goes on at another node. */
class SendStateTest {
    private static final long MILLIS = 1_000_000L;
    /** The next node's clock has nothing to do with the first one's. */
    private static final long THERE = -77_000 * MILLIS;
    private static final SendTrack VIDEO = Tracks.send(Codec.VP8);

    private final SendStream first = new SendStream(VIDEO, 100, 200);
    private final byte[] out = new byte[2_200];

    private static PacketBuffer packet(long sequence, long timestamp, long arrivalNanos) {
        PacketBuffer packet = Tracks.packet(Tracks.VIDEO_PT, Tracks.SSRC, sequence, timestamp, false);
        RtpHeader.setMarker(packet.bytes, packet.offset, true);
        packet.arrivalNanos = arrivalNanos;
        return packet;
    }

    /** The number under which it leaves; -1: it does not. */
    private int send(SendStream stream, PacketBuffer packet) {
        return stream.rewrite(packet, out, 0) == 0 ? -1 : RtpHeader.sequenceNumber(out, 0);
    }

    private SendStream atItsPlace(PacketBuffer near) {
        SendState state = first.state(0);
        SendStream next = new SendStream(VIDEO, state, THERE);
        assertTrue(next.resumeAt(state.place().orElseThrow(), near));
        return next;
    }

    @Test
    void shouldGoOnWithTheOffsetsOfNumbersAndTime() {
        send(first, packet(9, 500_000, 0));
        first.onSourceChanged();
        send(first, packet(1_000, 3_000, 100 * MILLIS));
        first.skip(1_001);

        SendStream next = atItsPlace(packet(1_000, 3_000, 0));

        assertFalse(next.awaitsKeyFrame());
        assertEquals(103, send(next, packet(1_003, 9_000, THERE)));
        assertEquals(515_000, RtpHeader.timestamp(out, 0));
        assertEquals(102, send(next, packet(1_002, 6_000, THERE)));
        assertEquals(4, next.counters().packets());
        assertEquals(16, next.counters().octets());
    }

    @Test
    void shouldSendTheNumbersOfTheNodeBeforeOnlyAsRtx() {
        send(first, packet(1_000, 0, 0));
        send(first, packet(1_002, 0, 0));
        first.rewriteRtx(packet(1_000, 0, 0), PacketEdits.NONE, out, 0);

        SendStream next = atItsPlace(packet(1_000, 0, 0));

        assertEquals(-1, send(next, packet(1_002, 0, THERE)));
        assertEquals(0, next.fill(1_001, out, 0));
        assertEquals(0, next.rewriteAgain(packet(1_002, 0, THERE), PacketEdits.NONE, out, 0));
        assertEquals(1_002, next.onNack(102, 0, THERE));
        assertTrue(next.rewriteRtx(packet(1_002, 0, THERE), PacketEdits.NONE, out, 0) > 0);
        assertEquals(202, RtpHeader.sequenceNumber(out, 0));
        assertEquals(103, send(next, packet(1_003, 0, THERE)));
        assertTrue(next.rewriteAgain(packet(1_003, 0, THERE), PacketEdits.NONE, out, 0) > 0);
    }

    @Test
    void shouldNotTakeItsPlaceInASourceWithAnotherTime() {
        send(first, packet(1_000, 0, 0));
        SendState state = first.state(0);
        SendStream next = new SendStream(VIDEO, state, THERE);

        assertFalse(next.resumeAt(state.place().orElseThrow(), packet(1_000, 90_001, 0)));
        assertTrue(next.awaitsKeyFrame());
    }

    @ParameterizedTest
    @CsvSource({"true,101", "false,102"})
    void shouldGoOnWithoutItsPlaceAndLeaveANumberOutBehindHalfAFrame(boolean ended, int number) {
        PacketBuffer last = packet(1_000, 9_000, 0);
        RtpHeader.setMarker(last.bytes, last.offset, ended);
        send(first, last);

        SendStream next = new SendStream(VIDEO, first.state(30 * MILLIS), THERE);

        assertEquals(number, send(next, packet(5, 777, THERE + 70 * MILLIS)));
        assertEquals(18_000, RtpHeader.timestamp(out, 0));
    }

    @Test
    void shouldHaveNoPlaceForSoundOrBeforeTheFirstPicture() {
        SendStream sound = new SendStream(Tracks.send(Codec.OPUS), 100, 0);
        send(sound, Tracks.packet(Tracks.AUDIO_PT, Tracks.SSRC, 1_000, 0, false));

        assertEquals(Optional.empty(), sound.state(0).place());
        assertEquals(Optional.empty(), first.state(0).place());
        assertEquals(101, send(new SendStream(sound.track(), sound.state(0), THERE), packet(5, 0, THERE)));
        assertEquals(100, send(new SendStream(VIDEO, first.state(0), THERE), packet(5, 0, THERE)));
    }
}
