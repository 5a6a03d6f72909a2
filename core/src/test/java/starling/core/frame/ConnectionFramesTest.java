package starling.core.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import starling.core.buffer.PacketBuffer;
import starling.core.media.Codec;
import starling.core.media.MediaKind;
import starling.core.rtcp.NtpTime;
import starling.core.rtp.RtpHeader;

/** Sound and picture of one connection. Times are in milliseconds; the sender's clock began 1,000 s before the server's. */
class ConnectionFramesTest {
    private static final long MILLIS = 1_000_000L;
    private static final long AHEAD = 1_000_000;
    private static final byte[] KEY = HexFormat.of().parseHex("10909c009d012a80026801");
    private static final byte[] SOUND = {(byte) 0xFC};

    private final ConnectionFrames frames = new ConnectionFrames(List.of(Codec.VP8, Codec.OPUS), true);
    /** What came out: kind and time. */
    private final List<String> out = new ArrayList<>();
    private final int[] numbers = new int[2];

    @Test
    void shouldPlaceSoundAndPictureByTheSendersClock() {
        sound(0, 30);
        picture(10, 130);
        report(MediaKind.AUDIO, 100, 130);
        poll(130);
        assertEquals(List.of(), out);

        report(MediaKind.VIDEO, 110, 140);
        sound(20, 140);
        poll(140);
        assertEquals(List.of("audio 30", "video 40"), out);
    }

    @Test
    void shouldGoByArrivalAfterFiveSecondsWithoutReports() {
        sound(0, 30);
        picture(10, 130);
        poll(5_029);
        assertEquals(List.of(), out);

        poll(5_030);
        poll(5_130);

        assertEquals(List.of("audio 30", "video 130"), out);
    }

    @Test
    void shouldNotLeaveSoundBehindWhenThereIsNoRoomToWait() {
        report(MediaKind.VIDEO, 0, 30);
        sound(0, 35);
        for (int i = 0; i < FrameQueue.MAX_FRAMES; i++) {
            picture(10 + i, 40 + i);
        }
        poll(1_100);

        assertEquals(List.of("audio 35", "video 40"), out.subList(0, 2));
    }

    @Test
    void shouldNotWaitLongerThanTwoSecondsForASilentTrack() {
        report(MediaKind.VIDEO, 0, 30);
        picture(0, 30);
        picture(100, 130);
        poll(2_029);
        assertEquals(List.of(), out);
        poll(2_030);
        assertEquals(List.of("video 30"), out);

        sound(2_050, 2_080);
        report(MediaKind.AUDIO, 2_050, 2_080);
        poll(2_080);
        assertEquals(List.of("video 30", "video 130"), out);
    }

    @Test
    void shouldWaitForNobodyAtTheEnd() {
        sound(0, 30);
        numbers[0]++;
        sound(40, 70);
        picture(10, 130);
        frames.finish();
        poll(130);

        assertEquals(List.of("audio 30", "audio 70", "video 130"), out);
    }

    @Test
    void shouldNeverGoBack() {
        report(MediaKind.AUDIO, 0, 30);
        report(MediaKind.VIDEO, 0, 30);
        sound(0, 30);
        sound(3_000, 3_030);
        poll(5_030);
        assertEquals(List.of("audio 30", "audio 3030"), out);

        picture(2_000, 5_040);
        picture(2_033, 5_040);
        picture(5_033, 5_060);
        frames.finish();
        poll(5_060);

        assertEquals(List.of("audio 30", "audio 3030", "video 3030", "video 3031", "video 5063"), out);
    }

    @Test
    void shouldTakePacketsInTheirForwardForm() {
        PacketBuffer p = new PacketBuffer();
        RtpHeader.writeFixed(p.bytes, p.offset, 96, true, 7, 0, 1);
        System.arraycopy(KEY, 0, p.bytes, p.offset + RtpHeader.FIXED_SIZE, KEY.length);
        p.length = RtpHeader.FIXED_SIZE + KEY.length;
        p.sequence = 65_543;
        p.arrivalNanos = 5 * MILLIS;
        frames.onPacket(MediaKind.VIDEO, p);
        p.sequence++;
        p.length = 0;
        frames.onPacket(MediaKind.VIDEO, p);

        assertNull(frames.poll(6 * MILLIS));
        frames.finish();
        poll(6);
        assertEquals(List.of("video 5"), out);
    }

    @Test
    void shouldBeginAnewWithAnotherClock() {
        report(MediaKind.AUDIO, 0, 30);
        report(MediaKind.VIDEO, 0, 30);
        sound(0, 30);
        picture(0, 30);
        frames.restart(MediaKind.VIDEO);
        frames.onSenderReport(MediaKind.VIDEO, ntp(500), 7_777, 530 * MILLIS);
        packet(MediaKind.VIDEO, 30_000, 7_777 + 9_000, KEY, 630);
        sound(620, 650);
        poll(650);

        assertEquals(List.of("audio 30", "video 30", "video 630"), out);
    }

    private void sound(long captured, long arrival) {
        packet(MediaKind.AUDIO, numbers[0]++, 48 * captured, SOUND, arrival);
    }

    private void picture(long captured, long arrival) {
        packet(MediaKind.VIDEO, numbers[1]++, 90 * captured, KEY, arrival);
    }

    private void packet(MediaKind kind, int number, long timestamp, byte[] payload, long arrival) {
        frames.onPacket(kind, number, timestamp, true, payload, 0, payload.length, arrival * MILLIS);
    }

    private void report(MediaKind kind, long sent, long arrival) {
        long rate = kind == MediaKind.AUDIO ? 48 : 90;
        frames.onSenderReport(kind, ntp(sent), rate * sent, arrival * MILLIS);
    }

    private static long ntp(long millis) {
        return NtpTime.plusNanos(0, (AHEAD + millis) * MILLIS);
    }

    private void poll(long now) {
        for (Frame f = frames.poll(now * MILLIS); f != null; f = frames.poll(now * MILLIS)) {
            out.add(f.kind().text() + " " + Math.round(f.timeNanos() / 1e6));
        }
    }
}
