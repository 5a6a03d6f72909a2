package starling.core.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Vp9Test {
    @ParameterizedTest(name = "{0}")
    @CsvSource({"flexible with two references, fc8123200304aabb, cc8123aabb",
            "not flexible, ec81232007aabb, cc8123aabb",
            "with a structure, ba81230010014000f0aa, 8a812310014000f0aa", "plain, cc23aabb, cc23aabb",
            "cut in its references, fc81232003, fc81232003", "cut in its picture id, ac81, ac81"})
    void shouldLeaveWhatOneLayerNeeds(String what, String before, String after) {
        byte[] packet = HexFormat.of().parseHex("00" + before);

        int shorter = Vp9.dropLayers(packet, 1, packet.length - 1);

        assertEquals(after, HexFormat.of().formatHex(packet, 1, packet.length - shorter), what);
    }
}
