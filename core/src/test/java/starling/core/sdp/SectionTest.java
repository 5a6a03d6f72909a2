package starling.core.sdp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SectionTest {
    /** These words cross nodes, and never change. */
    @ParameterizedTest
    @ValueSource(strings = {"DATA_CHANNELS", "OWN", "REMOTE", "INACTIVE", "STOPPED"})
    void shouldGoOnAsAnotherNodeHasLeftIt(String use) {
        NegotiationState.Use left = new NegotiationState.Use(Optional.empty(), "7", use, List.of(), false, true,
                Optional.empty(), 1, 2);

        assertEquals(left, new Section(left).state());
    }
}
