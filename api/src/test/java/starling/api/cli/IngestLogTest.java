package starling.api.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.child.StreamUrl;

class IngestLogTest {
    @Test
    void shouldPassOnlyErrorsOnWithoutTheirLevel() {
        List<String> errors = new ArrayList<>();
        List.of("[info] Input #0", "  continued", "[tcp @ 0x1] [error] refused", "[warning] late", "[fatal] end")
                .forEach(new IngestLog("", errors::add));
        assertEquals(List.of("[tcp @ 0x1] refused", "end"), errors);
    }

    @ParameterizedTest
    @CsvSource({"/live/key, other, true", "/live/key, live/key, false", "/live, other, false", "'', other, false"})
    void shouldRequireTheKeyAsTheStreamOrInTheApplication(String path, String app, boolean wrong)
            throws CommandException {
        IngestLog log = new IngestLog(
                StreamUrl.parse("rtmp://127.0.0.1" + path, List.of("rtmp"), CommandException::usage).keyPath(),
                line -> {});
        log.accept("[rtmp @ 0x1] [warning] App field don't match up: " + app + " <-> live");
        log.accept("[rtmp @ 0x1] [warning] Unexpected stream x, expecting key");
        assertEquals(wrong, log.hasWrongKey());
    }
}
