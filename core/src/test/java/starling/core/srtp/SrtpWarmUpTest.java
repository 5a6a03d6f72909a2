package starling.core.srtp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SrtpWarmUpTest {
    /** A refused packet would train the compiler on the error path. */
    @ParameterizedTest
    @EnumSource
    void shouldDecryptEveryPacket(SrtpProfile profile) {
        assertEquals(400, new SrtpWarmUp(profile).run(400));
    }
}
