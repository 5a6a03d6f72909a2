package starling.api.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartCacheTest {
    @ParameterizedTest
    @CsvSource({"fits, 'mixed mode, sharing', in use", "fits, mixed mode, refused by Java (expected: bin/starling",
            "outdated, 'mixed mode, sharing', 'not used, made for another Java or other jars (expected: bin/starling'",
            "flags, 'mixed mode, sharing', 'not used, the flags'",
            "none, 'mixed mode, sharing', none (bin/starling train"})
    void shouldSayWhatBecameOfIt(String found, String vmInfo, String expected) {
        String text = StartCache.text(found, vmInfo, "bin/starling").orElseThrow();

        assertTrue(text.startsWith(expected), text);
    }

    @Test
    void shouldSayNothingWhereJavaKnowsNoSuchThing() {
        assertEquals(Optional.empty(), StartCache.text(null, "mixed mode, sharing", "bin/starling"));
    }
}
