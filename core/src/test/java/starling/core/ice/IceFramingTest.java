package starling.core.ice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IceFramingTest {
    /** Behind a byte that belongs to something else. */
    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex("ff" + hex);
    }

    @ParameterizedTest
    @CsvSource({"00640001, true", "006400, false", "000300082112a442, false", "000100002112a442, false",
            "00640101, false", "16030100, false"})
    void shouldTellACheckFromTurn(String hex, boolean check) {
        assertEquals(check, IceFraming.beginsWithCheck(bytes(hex), 1, hex.length() / 2));
    }

    @ParameterizedTest
    @CsvSource({"00, 0", "0000, 2", "0003aabb, 0", "0003aabbcc, 5", "0003aabbcc0001, 5", "0008, 0", "0009, -1",
            "ffff, -1"})
    void shouldFindTheEndOfAFrame(String hex, int length) {
        assertEquals(length, IceFraming.length(bytes(hex), 1, hex.length() / 2, 10));
    }
}
