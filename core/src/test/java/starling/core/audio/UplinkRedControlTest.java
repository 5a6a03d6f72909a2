package starling.core.audio;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UplinkRedControlTest {
    private final UplinkRedControl control = new UplinkRedControl();

    @Test
    void shouldWithdrawRedThatCongestsTheUplinkAndRetryRarely() {
        assertEquals(List.of(0, 4, 34, 38), IntStream.range(0, 60)
                .filter(second -> control.onSecond(!control.isOn(), control.isOn())).boxed().toList());
    }

    @Test
    void shouldKeepRedThroughShortCongestion() {
        assertEquals(1,
                IntStream.range(0, 60).filter(second -> control.onSecond(second % 6 < 3, second % 6 >= 3)).count());
    }
}
