package starling.core.terms;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.json.JsonText;
import starling.core.member.ComposeLayout;
import starling.core.member.FilterReader;
import starling.core.member.RecordingFormat;
import starling.core.member.RecordingTerms;
import starling.core.member.SessionSpotlight;
import starling.core.member.SessionTerms;

class SessionAnswerTest {
    private static SessionAnswer read(String body) {
        return SessionAnswer.read(body, new RecordingTerms.Limits(100, 10, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n", "{}", "[]", "[ ]\n", "{\"trial_max_connections\":null}",
            "{\"recording\":false}"})
    void shouldBeContentWithAnAnswerThatSaysNothing(String body) {
        assertEquals(new SessionAnswer(SessionTerms.NONE, Optional.empty(), "", List.of()), read(body));
    }

    @Test
    void shouldReadEveryItemThatExistsHere() {
        assertEquals(new SessionAnswer(new SessionTerms(3, "{\"a\":[1.10,null]}"), Optional.empty(), "", List.of()),
                read("{\"trial_max_connections\":3,\"session_metadata\":{\"a\":[1.10,null]}}"));
        assertEquals(FilterReader.parse("[{\"action\":\"allow\"}]").orElseThrow().text(),
                read("{\"forwarding_filter\":{},\"forwarding_filters\":[{\"action\":\"allow\"}]}").terms().filters());
        assertEquals(Optional.of(new SessionSpotlight(3, true, 0)),
                read("{\"spotlight_number\":3}").terms().spotlight());
        assertEquals("null", read("{\"session_metadata\":null}").terms().metadata());
    }

    @Test
    void shouldNameWhatItIgnores() {
        assertEquals(List.of("spotlight_rid"),
                read("{\"recording\":true,\"spotlight_rid\":3,\"audio_streaming\":false}").ignored());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"ok | the answer is no JSON object: line 1, column 1",
            "[1] | the answer is no JSON object",
            "{\"a\":1,\"a\":1} | the answer is no JSON object: line 1, column 11",
            "null | the answer is no JSON object",
            "{\"trial_max_connections\":0} | trial_max_connections has a wrong type or value",
            "{\"forwarding_filters\":[{\"rules\":5}]} | forwarding_filters[0].rules has a wrong type or value",
            "{\"spotlight_number\":9} | spotlight_number has a wrong type or value",
            "{\"trial_max_connections\":-1} | trial_max_connections has a wrong type or value",
            "{\"trial_max_connections\":1000001} | trial_max_connections has a wrong type or value",
            "{\"trial_max_connections\":1e400} | trial_max_connections has a wrong type or value",
            "{\"trial_max_connections\":2.5} | trial_max_connections has a wrong type or value",
            "{\"trial_max_connections\":\"2\"} | trial_max_connections has a wrong type or value",
            "{\"trial_max_connections\":[2]} | trial_max_connections has a wrong type or value"})
    void shouldSayWhatIsWrong(String body, String problem) {
        SessionAnswer answer = read(body);

        assertEquals(problem, answer.problem());
        assertEquals(SessionTerms.NONE, answer.terms());
    }

    @Test
    void shouldReadTheRecordingThatBeginsWithTheSession() {
        assertEquals(Optional.of(new RecordingTerms(7, 0, false, JsonText.parse("[1]").orElseThrow())),
                read("{\"recording\":true,\"recording_expire_time\":7,\"recording_metadata\":[1]}").recording());
        assertEquals(Optional.empty(), read("{\"recording\":false,\"recording_expire_time\":0}").recording());
        assertEquals("recording_expire_time: 101 (expected: 1 to 100)",
                read("{\"recording\":true,\"recording_expire_time\":101}").problem());
    }

    @Test
    void shouldTakeTheFormatOfTheAnswerOrOfTheOperator() {
        RecordingTerms.Limits mp4 = new RecordingTerms.Limits(1, 1, false, RecordingFormat.MP4, ComposeLayout.NONE);

        assertEquals(RecordingFormat.MP4,
                read("{\"recording\":true,\"recording_format\":\"mp4\"}").recording().orElseThrow().format());
        assertEquals(RecordingFormat.MP4,
                SessionAnswer.read("{\"recording\":true}", mp4).recording().orElseThrow().format());
        assertEquals(RecordingFormat.WEBM, SessionAnswer.read("{\"recording\":true,\"recording_format\":\"webm\"}", mp4)
                .recording().orElseThrow().format());
    }

    @Test
    void shouldTakeTheLayoutOfTheAnswerOrOfTheOperator() {
        RecordingTerms.Limits grid = new RecordingTerms.Limits(1, 1, false, RecordingFormat.WEBM, ComposeLayout.GRID);

        assertEquals(List.of(ComposeLayout.GRID, ComposeLayout.NONE, ComposeLayout.AUDIO),
                Stream.of("", ",\"recording_compose\":\"none\"", ",\"recording_compose\":\"audio\"")
                        .map(more -> SessionAnswer.read("{\"recording\":true" + more + "}", grid).recording()
                                .orElseThrow().compose())
                        .toList());
    }

    @Test
    void shouldBoundTheMetadata() {
        String longest = "\"" + "m".repeat(SessionTerms.MAX_METADATA_CHARS - 2) + "\"";

        assertEquals(longest, read("{\"session_metadata\":" + longest + "}").terms().metadata());
        assertEquals("session_metadata has a wrong type or value",
                read("{\"session_metadata\":[" + longest + "]}").problem());
        assertEquals("the answer is no JSON object: longer or deeper than allowed",
                read("{\"session_metadata\":" + "[".repeat(65) + "]".repeat(65) + "}").problem());
    }
}
