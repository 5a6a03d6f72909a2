package starling.core.member;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import starling.core.json.Fields;

/** What a job makes of a recording's files after its end. */
@NullMarked
public enum ComposeLayout {
    NONE, GRID, AUDIO;

    public static List<String> texts() {
        return Arrays.stream(values()).map(ComposeLayout::text).toList();
    }

    /** Empty if the member is missing, or is blamed. */
    static Optional<ComposeLayout> read(Fields fields, String key) {
        return fields.word(key, texts()).map(word -> valueOf(word.toUpperCase(Locale.ROOT)));
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
