package starling.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import starling.core.health.Trouble;

/** Every text of the pages has its Japanese, and no Japanese is left of a text that is gone. */
class PageWordsTest {
    private static final Path SOURCES = Path.of(System.getProperty("basedir", "."), "src/main");
    private static final Path SHARED = SOURCES.resolve("pages/shared");
    private static final Pattern IN_SCRIPTS = Pattern.compile("\\bt\\((?:'([^']+)'|\"([^\"]+)\")");
    private static final Pattern IN_PAGES = Pattern.compile(">([^<>]+)<|(?:aria-label|placeholder|title)=\"([^\"]+)\"");
    private static final Pattern VALUE = Pattern.compile("\\{\\w+}");
    /** Of what the node says in English. */
    private static final String FINDING = "finding.";

    @ParameterizedTest
    @ValueSource(strings = {"devtools", "pages/call", "pages/cluster", "pages/front", "pages/recordings", "pages/why",
            "pages/shared"})
    void shouldSayEverythingInJapanese(String page) throws IOException {
        Set<String> texts = texts(SOURCES.resolve(page));
        Map<String, String> own = words(SOURCES.resolve(page));
        Map<String, String> shared = words(SHARED);
        own.keySet().removeIf(key -> key.startsWith(FINDING) || key.equals("Starling"));

        // Figures and abbreviations stay as they are.
        assertEquals(List.of(), texts.stream().filter(text -> text.matches("(?s).*[a-z]{2}.*"))
                .filter(text -> !own.containsKey(text) && !shared.containsKey(text)).toList());
        assertEquals(List.of(), own.keySet().stream().filter(key -> !texts.contains(key)).toList());
        own.forEach((english, japanese) -> assertEquals(values(english), values(japanese), english));
    }

    @ParameterizedTest
    @EnumSource(Trouble.class)
    void shouldHaveASentenceForEveryFinding(Trouble trouble) throws IOException {
        assertTrue(words(SHARED).getOrDefault(FINDING + trouble.text(), "").contains("{who}"));
    }

    private static Set<String> values(String text) {
        return VALUE.matcher(text).results().map(value -> value.group()).collect(Collectors.toSet());
    }

    private static Map<String, String> words(Path directory) throws IOException {
        Map<String, String> words = new TreeMap<>();
        new JsonMapper().readTree(directory.resolve("ja.json").toFile()).properties()
                .forEach(word -> words.put(word.getKey(), word.getValue().textValue()));
        return words;
    }

    private static Set<String> texts(Path directory) throws IOException {
        Set<String> texts = new TreeSet<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(each -> each.toString().matches(".*\\.(js|html)")).toList()) {
                Matcher text = (file.toString().endsWith(".js") ? IN_SCRIPTS : IN_PAGES)
                        .matcher(Files.readString(file));
                while (text.find()) {
                    texts.add((text.group(1) == null ? text.group(2) : text.group(1)).strip());
                }
            }
        }
        return texts;
    }
}
