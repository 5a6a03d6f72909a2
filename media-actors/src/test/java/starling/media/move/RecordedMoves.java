package starling.media.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Bodies of steps as versions have written them, oldest first: a line for each, with the name of its {@link MoveForm}. */
public final class RecordedMoves {
    static final Path FILE = Path.of("src/test/resources/forms/moves.jsonl");
    static final ObjectMapper JSON = new ObjectMapper();

    private RecordedMoves() {}

    /** With something in every part of it. */
    public static Handover handover() {
        return MoveForm.HANDOVER.read(bytes(latest("HANDOVER")));
    }

    /** Likewise. */
    public static Preparation preparation() {
        return MoveForm.PREPARATION.read(bytes(latest("PREPARATION")));
    }

    static JsonNode latest(String name) {
        List<JsonNode> all = all(name);
        return all.get(all.size() - 1);
    }

    static List<JsonNode> all(String name) {
        try {
            List<JsonNode> forms = new ArrayList<>();
            for (String text : Files.readAllLines(FILE)) {
                JsonNode line = JSON.readTree(text);
                if (line.get("name").textValue().equals(name)) {
                    forms.add(line.get("form"));
                }
            }
            return forms;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static byte[] bytes(JsonNode form) {
        return form.toString().getBytes(StandardCharsets.UTF_8);
    }
}
