package starling.core.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.buffer.BigEndian;
import starling.core.buffer.PacketBuffer;
import starling.core.layer.PacketEdits;
import starling.core.media.Codec;
import starling.core.media.HeaderExtension;
import starling.core.rtp.RtpExtensions;
import starling.core.rtp.RtpHeader;
import starling.core.rtp.Rtx;

/**
 * AV1 with a dependency descriptor, of which a receiver has got frame 1001 and then nothing for a while. Chromium takes each number as the
 * nearest to the one before, and drops a key frame that is older than the last one so.
 */
class FrameNumbersTest {
    private static final int OFF = 64;
    private static final long MINUTE_NANOS = 60_000_000_000L;
    private static final int FRAMES_PER_MINUTE = 1_800;
    private static final int DESCRIPTOR = HeaderExtension.DEPENDENCY_DESCRIPTOR.id();
    /** Behind the first template id: key frames and others of 1280 x 720 points; the same of 640 x 360. */
    private static final String STRUCTURE = "003a4101827f816780";
    private static final String OTHER_STRUCTURE = "003a4101813f80b380";

    private final byte[] out = new byte[2_200];
    private SendStream stream = new SendStream(Tracks.send(Codec.AV1), 100, 200);
    private long seq = 700;
    private long nowNanos;

    private String sendFirst() {
        return send(keyFrame(0, 1_001, 0, STRUCTURE));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 17, 19, 25, 36, 40, 60, 600})
    void shouldGoOnAfterAPause(int minutes) {
        assertEquals("0 1001 0", sendFirst());
        stream.onSourceChanged();
        nowNanos += minutes * MINUTE_NANOS;
        int number = 1_001 + minutes * FRAMES_PER_MINUTE;

        assertEquals("0 1002 0", send(keyFrame(0, number, 0, STRUCTURE)));
        assertEquals("1 1003", send(frame(1, number + 1)));
        assertEquals("2 1005", send(frame(2, number + 3)));
    }

    @Test
    void shouldGoOnWithAnotherEncoding() {
        sendFirst();
        stream.onEncodingChanged();

        assertEquals("32 1002 32", send(keyFrame(0, 40_000, 0, OTHER_STRUCTURE)));
        assertEquals("33 1003", send(frame(1, 40_001)));
        assertEquals("35 1004 34", send(keyFrame(3, 40_002, 2, STRUCTURE)), "the sender has changed it");

        stream.onEncodingChanged();
        assertEquals("34 1005 34", send(keyFrame(0, 7, 0, STRUCTURE)), "the same structure under the same ids");
    }

    @Test
    void shouldFindKeyFramesOfEncryptedVp8AndContinueItsNumbers() {
        ReceiveStream incoming = new ReceiveStream(Tracks.receive(Codec.VP8), 7);
        stream = new SendStream(Tracks.send(Codec.VP8), 100, 200);
        sendFirst();
        PacketBuffer key = keyFrame(0, 40_000, 0, OTHER_STRUCTURE);
        PacketBuffer delta = frame(1, 40_001);
        key.bytes[key.offset + key.length - 1] |= 1; // now each payload claims the opposite
        for (PacketBuffer p : new PacketBuffer[]{key, delta}) {
            RtpHeader.setPayloadType(p.bytes, p.offset, Tracks.VIDEO_PT);
            incoming.onRtp(p, nowNanos);
        }

        assertTrue(stream.canSwitchTo(key));
        assertFalse(delta.keyFrame);
        stream.onEncodingChanged();
        assertEquals("32 1002 32", send(key));
        assertEquals("33 1003", send(delta));
    }

    @Test
    void shouldGoOnWithAnotherSender() {
        sendFirst();
        stream.follow(Tracks.send(Codec.AV1));

        assertEquals("32 1002 32", send(keyFrame(60, 65_535, 60, OTHER_STRUCTURE)));
        assertEquals("35 1003", send(frame(63, 0)));
        assertEquals("36 1004", send(frame(0, 1)));
    }

    /** All of one picture, so they have the same time. */
    @Test
    void shouldGoOnBehindTheLastLayer() {
        sendFirst();
        send(frame(1, 1_002));
        send(layer(2, 1_003));
        send(layer(3, 1_004));
        stream.onSourceChanged();

        assertEquals("0 1005 0", send(keyFrame(0, 30_000, 0, STRUCTURE)));
    }

    @Test
    void shouldGoOnBehindTheNewestWhenOthersComeLate() {
        sendFirst();
        PacketBuffer late = frame(1, 1_002);
        send(frame(1, 1_003));
        assertEquals("1 1002", send(late));
        stream.onSourceChanged();

        assertEquals("0 1004 0", send(keyFrame(0, 30_000, 0, STRUCTURE)));
    }

    @Test
    void shouldRepeatAsItWasSent() {
        sendFirst();
        stream.onSourceChanged();
        PacketBuffer first = keyFrame(0, 47_000, 0, STRUCTURE);
        send(first);
        PacketBuffer second = frame(1, 47_001);
        send(second);

        int length = stream.rewriteRtx(second, PacketEdits.NONE, out, OFF);
        assertTrue(length > 0);
        assertEquals("1 1003", sent(OFF));
        assertEquals(102, BigEndian.u16(out, RtpHeader.payloadOffset(out, OFF)), "before " + Rtx.OSN_SIZE + " bytes");
        assertTrue(stream.rewriteAgain(first, PacketEdits.NONE, out, OFF) > 0);
        assertEquals("0 1002 0", sent(OFF));
    }

    @Test
    void shouldLeaveOutWhatTheReceiverDoesNotKnow() {
        stream = new SendStream(Tracks.send(Codec.AV1, 0), 100, 200);
        PacketBuffer p = keyFrame(0, 1_001, 0, STRUCTURE);
        assertEquals(RtpHeader.FIXED_SIZE + 2, stream.rewrite(p, out, OFF));
        stream.onSourceChanged();

        assertEquals(RtpHeader.FIXED_SIZE + 2, stream.rewrite(keyFrame(0, 9, 0, STRUCTURE), out, OFF));
        assertEquals(-1, RtpExtensions.find(out, OFF, DESCRIPTOR));
    }

    /** What goes out: template id, frame number, and the first template id of the structure if there is one. */
    private String send(PacketBuffer p) {
        int length = stream.rewrite(p, out, OFF);
        assertEquals(p.length, length);
        int same = RtpExtensions.position(RtpExtensions.find(out, OFF, DESCRIPTOR)) + 5;
        assertEquals(HexFormat.of().formatHex(p.bytes, p.offset + same - OFF, p.offset + length),
                HexFormat.of().formatHex(out, same, OFF + length));
        return sent(OFF);
    }

    private String sent(int off) {
        int found = RtpExtensions.find(out, off, DESCRIPTOR);
        int at = RtpExtensions.position(found);
        String frame = (out[at] & 0x3F) + " " + BigEndian.u16(out, at + 1);
        assertEquals(0x80, out[at] & 0xC0);
        if (RtpExtensions.length(found) == 3) {
            return frame;
        }
        assertEquals(0x8000, BigEndian.u16(out, at + 3) & 0xF81F);
        return frame + " " + (BigEndian.u16(out, at + 3) >> 5 & 0x3F);
    }

    private PacketBuffer keyFrame(int template, int number, int firstTemplate, String structure) {
        nowNanos += MINUTE_NANOS / FRAMES_PER_MINUTE;
        return packet(template, number, "%02x%02x".formatted(0x80 | firstTemplate >> 3, firstTemplate << 5 & 0xFF)
                + structure.substring(2));
    }

    private PacketBuffer frame(int template, int number) {
        nowNanos += MINUTE_NANOS / FRAMES_PER_MINUTE;
        return layer(template, number);
    }

    private PacketBuffer layer(int template, int number) {
        return packet(template, number, "");
    }

    /** In the two-byte form, as descriptors with a structure are too long for the other one. */
    private PacketBuffer packet(int template, int number, String structure) {
        byte[] descriptor = HexFormat.of()
                .parseHex("%02x%04x".formatted(0x80 | template, number & 0xFFFF) + structure);
        PacketBuffer p = new PacketBuffer();
        RtpHeader.writeFixed(p.bytes, p.offset, 96, true, (int) seq, nowNanos / 100_000 * 9, 7);
        p.bytes[p.offset] |= 0x10;
        int words = (descriptor.length + 2 + 3) / 4;
        BigEndian.put32(p.bytes, p.offset + 12, (long) RtpExtensions.TWO_BYTE_PROFILE << 16 | words);
        BigEndian.put16(p.bytes, p.offset + 16, DESCRIPTOR << 8 | descriptor.length);
        System.arraycopy(descriptor, 0, p.bytes, p.offset + 18, descriptor.length);
        p.length = 16 + 4 * words + 2;
        BigEndian.put16(p.bytes, p.offset + p.length - 2, 0x180A);
        p.sequence = seq++;
        p.arrivalNanos = nowNanos;
        return p;
    }
}
