package starling.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** CI runs no trial, so one that {@code scripts/test --area} does not find would be forgotten. */
class TrialAreasTest {
    private static final Pattern SCRIPT = Pattern.compile("(?m)^AREAS='(.*)'$");
    private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\| `([a-z]+)` \\|");
    private static final Pattern TAGS = Pattern.compile("(?m)(?:^ *@Tag\\(\"\\w+\"\\)\\n)+");
    private static final Pattern TAG = Pattern.compile("\"(\\w+)\"");

    private static Set<String> areas() throws IOException {
        return new TreeSet<>(List.of(found(SCRIPT, Files.readString(Document.ROOT.resolve("scripts/test"))).iterator()
                .next().split(" ")));
    }

    private static Set<String> found(Pattern pattern, String text) {
        return new TreeSet<>(pattern.matcher(text).results().map(result -> result.group(1)).toList());
    }

    @Test
    void shouldDocumentEveryArea() throws IOException {
        assertEquals(areas(), found(TABLE_ROW, Files.readString(Document.ROOT.resolve("docs/testing.md"))));
    }

    @Test
    void shouldGiveEveryTrialAnAreaAndEveryAreaATest() throws IOException {
        Set<String> used = new TreeSet<>();
        List<String> withoutArea = new ArrayList<>();
        for (Path file : Document.sources().stream().filter(file -> file.toString().endsWith("Test.java")).toList()) {
            TAGS.matcher(Files.readString(file)).results().forEach(together -> {
                Set<String> tags = found(TAG, together.group());
                tags.remove("slow");
                if (tags.remove("trial") && tags.isEmpty()) {
                    withoutArea.add(file.getFileName().toString());
                }
                used.addAll(tags);
            });
        }

        assertEquals(List.of(), withoutArea, "trials without the tag of an area beside theirs");
        assertEquals(areas(), used);
    }
}
