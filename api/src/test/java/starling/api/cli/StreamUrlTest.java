package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.child.StreamUrl;

class StreamUrlTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"rtsp://ada:p@ss@127.0.0.1:554/1 | URL: 401 | rtsp://127.0.0.1:554: 401",
            "rtsp://ada:123/x@host | URL: no tcp://ada:123 | rtsp://***: no tcp://***:***",
            "rtsp://ada:0123/x@host | URL: no tcp://ada:123 | rtsp://***: no tcp://***:***",
            "rtsp://ada:p@ss?x@host | URL: cannot resolve ss | rtsp://***: cannot resolve ***",
            "rtmps://[::1]/live/a-b$c | Server error: a-b$c is unknown | Server error: *** is unknown",
            "srt://:9000?streamid=#!::r=x&passphrase=sesame | URL: wrong sesame. | srt://:9000: wrong ***."})
    void shouldKeepSecretsOutOfFfmpegsErrors(String url, String line, String expected) throws CommandException {
        assertEquals(expected, StreamUrl.parse(url, List.of("rtsp", "rtmps", "srt"), CommandException::usage)
                .redact(line.replace("URL", url)));
    }
}
