package starling.core.rtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.buffer.PacketBuffer;

class RedReaderTest {
    /** Marker, timestamp 2000, an audio level and a transport-wide number; then blocks of 1920 and 960 ticks ago. */
    static final byte[] TWO_BLOCKS = bytes(
            "90bf0005 000007d0 00000001 bede0002 4085 310007 000000 ed1e0001 ed0f0002 6d aa bbbb cccccc");

    private final RedReader reader = new RedReader();

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    private static PacketBuffer packet(byte[] bytes) {
        PacketBuffer packet = new PacketBuffer();
        System.arraycopy(bytes, 0, packet.bytes, packet.offset, bytes.length);
        packet.length = bytes.length;
        return packet;
    }

    private static void assertBytes(String hex, PacketBuffer packet) {
        assertEquals(hex.replace(" ", ""),
                HexFormat.of().formatHex(packet.bytes, packet.offset, packet.offset + packet.length));
    }

    /** Whatever a valid RTP packet holds, its blocks are valid RTP packets. */
    static void readAll(byte[] input) {
        PacketBuffer packet = packet(input);
        PacketBuffer block = new PacketBuffer();
        RedReader reader = new RedReader();
        if (reader.read(packet, 109)) {
            for (int back = 1; back <= reader.blocks(); back++) {
                reader.recover(packet, back, 1 << 4, block);
                assertTrue(RtpHeader.isValid(block.bytes, block.offset, block.length));
            }
            reader.unwrap(packet);
            assertTrue(RtpHeader.isValid(packet.bytes, packet.offset, packet.length));
        }
    }

    @Test
    void shouldMakeAPlainPacketOfEachBlock() {
        PacketBuffer packet = packet(TWO_BLOCKS);
        PacketBuffer block = new PacketBuffer();
        assertTrue(reader.read(packet, 109));

        reader.recover(packet, 2, 1 << 4, block);
        assertBytes("906d0005 00000050 00000001 bede0001 4085 0000 aa", block);
        reader.recover(packet, 1, 0, block);
        assertBytes("806d0005 00000410 00000001 bbbb", block);
        reader.unwrap(packet);
        assertBytes("90ed0005 000007d0 00000001 bede0002 4085 310007 000000 cccccc", packet);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ed", "ed0f00", "ed0f0002", "ed0f0003 6d aabb", "ed0f03ff 6d aa", "80 0f0001 6d aabb",
            "ed0f0001 00 aabb", "3f aa"})
    void shouldRefuseMalformedBlocksAndOtherCodecs(String payload) {
        assertFalse(reader.read(packet(bytes("803f0005 000007d0 00000001" + payload)), 109));
    }

    @Test
    void shouldRefuseMoreBlocksThanAnySenderMakes() {
        assertFalse(reader.read(packet(bytes("803f0005 000007d0 00000001" + "ed0f0000".repeat(17) + "6d aa")), 109));
    }
}
