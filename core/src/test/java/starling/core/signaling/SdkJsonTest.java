package starling.core.signaling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.client.ClientQuirks;

@NullMarked
class SdkJsonTest {
    private static final UnaryOperator<String> CPP = SdkJson
            .of(ClientQuirks.of("WebRTC Native Client Momo 2025.1.0 (abc1234)"));

    @ParameterizedTest
    @CsvSource({"a\\uD83D\\ude00b, a\uD83D\uDE00b", "a\\ud83d, a\uFFFD", "\\ude00\\ud83d\\n, \uFFFD\uFFFD\\n",
            "\\ud83d\\ud83d\\ude00, \uFFFD\uD83D\uDE00", "\\\\ud83d, \\\\ud83d", "\\\\\\ud83d, \\\\\uFFFD",
            "\\ud7ff\\u0022$1, \\ud7ff\\u0022$1"})
    void shouldUnescapeOnlySurrogates(String text, String expected) {
        assertEquals('"' + expected + '"', CPP.apply('"' + text + '"'));
    }

    @Test
    void shouldReplaceOnlyWhatIsTooDeep() {
        assertEquals(nested(32, "null,1,null"), CPP.apply(nested(32, "{\"]\":[[]]},1,[]")));
    }

    @Test
    void shouldKeepTheSameObjectIfNothingChanges() {
        String json = nested(32, "\"\\\"[{\\r\\n\"");

        assertSame(json, CPP.apply(json));
    }

    @Test
    void shouldRewriteOnceForAllReceivers() {
        String json = '"' + "\\ud83d\\ude00".repeat(100) + '"';

        assertSame(CPP.apply(json), SdkJson.of(ClientQuirks.of("Sora Unity SDK 2025.2.0")).apply(json));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sora JavaScript SDK 2025.2.0", "Sora Android SDK 2025.2.0", ""})
    void shouldChangeNothingForOtherClients(String soraClient) {
        String json = nested(40, "\"\\ud83d\"");

        assertSame(json, SdkJson.of(ClientQuirks.of(soraClient)).apply(json));
    }

    private static String nested(int depth, String json) {
        return "[".repeat(depth) + json + "]".repeat(depth);
    }
}
