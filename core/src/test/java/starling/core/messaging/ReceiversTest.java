package starling.core.messaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.Mutations;
import starling.core.id.ConnectionId;

class ReceiversTest {
    private static final long SEED = 40;

    private final Random random = new Random(SEED);
    private final List<ConnectionId> ids = Stream.generate(() -> ConnectionId.random(random, 1)).limit(1000).toList();

    private static byte[] list(List<?> listed) {
        return ((char) (listed.size() & 0xFF) + listed.stream().map(Object::toString).collect(Collectors.joining()))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private List<ConnectionId> included(Receivers receivers) {
        return ids.stream().filter(receivers::include).toList();
    }

    @Test
    void shouldIncludeAllUnlessSomeAreChosen() {
        assertEquals(ids, included(Receivers.ALL));
        assertFalse(Receivers.ALL.areChosen());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 127, 128, 255})
    void shouldIncludeWhoIsListedAndNobodyElse(int count) {
        Receivers receivers = Receivers.read(list(ids.subList(0, count)), 0);

        assertEquals(ids.subList(0, count), included(receivers));
        assertEquals(count, receivers.count());
    }

    @Test
    void shouldTakeEachOnceAndPassOverWhatIsNoId() {
        byte[] list = list(List.of(ids.get(1), "\u00ff".repeat(26), ids.get(0), ids.get(1)));

        Receivers receivers = Receivers.read(list, 0);

        assertEquals(ids.subList(0, 2), included(receivers));
        assertEquals(2, receivers.count());
        assertEquals(list.length, Receivers.end(list, 0));
    }

    /** Of 1000, a byte keeps 232. */
    @Test
    void shouldReadNoMoreThanTheCountSays() {
        assertEquals(ids.subList(0, 232), included(Receivers.read(list(ids), 0)));
    }

    @Test
    void shouldRefuseAListThatIsCutShortOrHasNobody() {
        byte[] whole = list(ids.subList(0, 2));

        for (int length = 0; length < whole.length; length++) {
            assertNull(Receivers.read(Arrays.copyOf(whole, length), 0), length + " bytes");
        }
        assertNull(Receivers.read(list(List.of()), 0));
        assertNull(Receivers.read(list(List.of("?".repeat(26))), 0));
    }

    @Test
    void shouldNeverMakeEverybodyOfDamage() {
        Mutations.forEach(List.of(list(ids.subList(0, 3))), 20_000, SEED, input -> {
            Receivers read = Receivers.read(input, 0);
            assertTrue(read == null || !read.include(ids.get(3)), () -> Arrays.toString(input));
        });
    }
}
