package starling.core.terms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.core.member.Capabilities;
import starling.core.member.RecordingTerms;
import starling.core.member.SpeechTerms;

class SpeechTermsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"ja-JP | '' | en-US | ja-JP", "'' | '' | en-US | en-US", "'' | '' | '' |",
            "ja-JP | ,\"audio_streaming_language_code\":\"de-DE\" | '' | de-DE",
            "ja-JP | ,\"audio_streaming\":true | '' | ja-JP",
            "ja-JP | ,\"audio_streaming\":false | en-US |", "ja-JP | ,\"audio_streaming\":\"false\" | en-US |",
            "ja-JP | ,\"audio_streaming_language_code\":1 | '' | ja-JP"})
    void shouldLetTheWebhookBeatConnectAndThatTheDefault(String asked, String items, String standard, String expected) {
        AuthVerdict.Allowed allowed = (AuthVerdict.Allowed) AuthAnswer.read("{\"allowed\":true" + items + "}")
                .verdict();

        Capabilities has = allowed.overrides().service()
                .applyTo(Capabilities.NONE.withSpeech(Optional.of(asked), Optional.empty()))
                .withSimulcast(true).withSpotlight(true).withDataChannels(true, true);

        assertEquals(Optional.ofNullable(expected), has.speech().orElse(SpeechTerms.NONE).streamedIn(standard));
    }

    @ParameterizedTest
    @CsvSource({"audio_streaming, true", "audio_streaming_auto, true", "audio_streaming, false",
            "audio_streaming_auto, 0"})
    void shouldBeginWithTheSession(String key, String value) {
        SessionAnswer answer = SessionAnswer.read("{\"" + key + "\":" + value + "}",
                new RecordingTerms.Limits(100, 10, true));

        assertEquals("", answer.problem());
        assertEquals(value.equals("true"), answer.terms().begunWith(Optional.empty()).audioStreaming());
        assertEquals(List.of(), answer.ignored());
    }
}
