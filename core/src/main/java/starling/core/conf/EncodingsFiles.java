package starling.core.conf;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Fields;
import starling.core.json.Json;
import starling.core.terms.SimulcastEncodings;

/** Reads a JSON file with default encodings. A bad file is only a warning, because released versions ignore these keys and start. */
@NullMarked
final class EncodingsFiles {
    private static final String LIST = "encodings";

    private EncodingsFiles() {}

    static Optional<SimulcastEncodings> read(SoraConf conf, SettingKey<String> key) {
        Optional<String> path = conf.find(key).filter(given -> !given.isEmpty());
        if (path.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(conf.readFile(path.get())));
        } catch (IOException e) {
            conf.warn("ENCODINGS-FILE-IGNORED", key, e.getMessage() + "; the default encodings apply",
                    "a readable JSON file with a list of encodings, such as [{\"rid\": \"r0\"}, {\"rid\": \"r1\"}]; see docs/webhooks.md");
            return Optional.empty();
        }
    }

    private static SimulcastEncodings parse(String text) throws IOException {
        Fields fields = Fields.holding(LIST, text)
                .orElseThrow(() -> new IOException("no JSON: " + Json.syntaxError(text).orElse("empty")));
        Optional<SimulcastEncodings> encodings = SimulcastEncodings.read(fields, LIST);
        if (fields.problem().isPresent() || encodings.isEmpty()) {
            throw new IOException(fields.problem().orElse("no list"));
        }
        return encodings.get();
    }
}
