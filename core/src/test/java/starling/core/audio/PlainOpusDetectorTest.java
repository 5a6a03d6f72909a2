package starling.core.audio;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import starling.core.buffer.PacketBuffer;
import starling.core.rtp.RtpHeader;

class PlainOpusDetectorTest {
    private static final int TOC_20_MS = 0xFC;
    private static final int TOC_10_MS = 0xF4;
    /** Two equal frames do not fit into an odd number of bytes. */
    private static final int TOC_INVALID = 0xFD;

    private final Random random = new Random(1);
    private final PacketBuffer packet = new PacketBuffer();
    private final PlainOpusDetector detector = new PlainOpusDetector(
            sequence -> sequence == packet.sequence ? packet : null);
    private long now;
    private int payloadBytes = 80;

    private IntUnaryOperator oneOf(int values) {
        return i -> random.nextInt(values);
    }

    /** Returns whether the source counted as plain after any of the packets. */
    private boolean everPlain(int packets, int toc, IntUnaryOperator lastByte) {
        boolean plain = false;
        for (int i = 0; i < packets; i++) {
            RtpHeader.writeFixed(packet.bytes, packet.offset, 109, false, 0, 960 * ++packet.sequence, 1);
            packet.length = RtpHeader.FIXED_SIZE + payloadBytes;
            packet.bytes[packet.offset + RtpHeader.FIXED_SIZE] = (byte) toc;
            packet.bytes[packet.offset + packet.length - 1] = (byte) lastByte.applyAsInt(i);
            now += 20_000_000;
            plain |= detector.isPlain(packet.sequence, now);
        }
        return plain;
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/audio/opus-last-bytes.csv")
    void shouldRecognizeOpus(String mode, String hex) {
        byte[] lastBytes = HexFormat.of().parseHex(hex);
        assertTrue(everPlain(lastBytes.length, TOC_20_MS, i -> lastBytes[i]), mode);
    }

    @Test
    void shouldRejectAnHourOfCiphertextWithAClearHeader() {
        assertFalse(everPlain(180_000, TOC_20_MS, oneOf(256)), "seed 1");
    }

    @Test
    void shouldRejectTrailers() {
        assertFalse(everPlain(3_000, TOC_20_MS, oneOf(16)), "flags");
        now += 60_000_000_000L;
        assertFalse(everPlain(3_000, TOC_20_MS, i -> i / 50), "key id");
        assertFalse(everPlain(3_000, TOC_20_MS, i -> 20 * i), "milliseconds");
    }

    @Test
    void shouldRejectDurationsThatDoNotFitTheTimestamps() {
        assertFalse(everPlain(500, TOC_10_MS, oneOf(32)));
    }

    @Test
    void shouldStayPlainThroughSilenceButNotThroughCiphertext() {
        everPlain(100, TOC_20_MS, oneOf(32));
        payloadBytes = 3;
        everPlain(5_000, TOC_20_MS, i -> 0xFE);
        payloadBytes = 80;
        assertTrue(everPlain(1, TOC_20_MS, oneOf(256)));

        everPlain(2 * PlainOpusDetector.WINDOW_PACKETS, TOC_20_MS, oneOf(256));
        assertFalse(everPlain(1, TOC_20_MS, oneOf(256)));
    }

    @Test
    void shouldStartAgainAfterAnInvalidPacketOrAPause() {
        assertTrue(everPlain(100, TOC_20_MS, oneOf(32)));
        assertFalse(everPlain(1, TOC_INVALID, oneOf(32)));

        assertTrue(everPlain(100, TOC_20_MS, oneOf(32)));
        now += 60_000_000_000L;
        assertFalse(everPlain(1, TOC_20_MS, oneOf(32)));
    }
}
