package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * What was written against the release before works with today's nodes, unchanged; a later version may say more, and never less. Builds
 * the release: {@code -Dupgrade.from=COMMIT}.
 */
@EnabledIfSystemProperty(named = "upgrade.from", matches = ".+")
@Tag("trial")
@Tag("cluster")
class ReleasedProgramTest {
    private static final Path TODAY = Directories.root();
    private static final Pattern KEY = Pattern.compile("(?m)^(?:# )?([a-z]\\w+) =");
    private static final Pattern LOG = Pattern.compile("(?m)^\\| `(\\w+\\.jsonl)` \\| .* \\| `(.*)` \\|$");
    private static final Pattern COMMAND = Pattern.compile("scripts/(starling [a-z-]+) ");
    private static final Pattern WORD = Pattern.compile("`([A-Z]+(?:-[A-Z]+)+)");
    private static final Pattern OPTION = Pattern.compile("--[a-z][a-z-]+");

    private static Path release;

    @BeforeAll
    static void build() throws Exception {
        release = ReleaseBefore.build(System.getProperty("upgrade.from"));
    }

    @Test
    void shouldSayWhatTheReleaseSaid() throws Exception {
        Forms before = ReleasedPrograms.run(release, release);
        Forms today = ReleasedPrograms.run(release, TODAY);

        assertEquals(List.of(), before.missingIn(today));
    }

    /** Other tests hold the documents to what the code does. */
    @Test
    void shouldDocumentWhatTheReleaseDocumented() throws Exception {
        assertEquals(List.of(), documented(release).missingIn(documented(TODAY)));
    }

    private static Forms documented(Path tree) throws Exception {
        Forms forms = new Forms();
        all(KEY, tree.resolve("config/sora.conf.sample")).forEach(key -> forms.add("key " + key.group(1), Set.of()));
        all(LOG, logTable(tree)).forEach(log -> forms.add(log.group(1), members(log.group(2))));
        new ObjectMapper().readTree(tree.resolve("docs/openapi.json").toFile()).path("paths")
                .forEach(path -> forms.add(path.at("/post/operationId").asText(), parameters(path)));
        addWords(forms, tree);
        addOptions(forms, tree);
        return forms;
    }

    /** Releases without a page on logs have the table of log files in that on operations. */
    private static Path logTable(Path tree) {
        Path page = tree.resolve("docs/logs.md");
        return Files.exists(page) ? page : tree.resolve("docs/operations.md");
    }

    /** Who is there in every line is there in some lines, too. */
    private static Set<String> members(String listed) {
        Set<String> members = new TreeSet<>(Set.of(listed.split(" ")));
        members.addAll(members.stream().filter(name -> !name.endsWith("?")).map(name -> name + "?").toList());
        return members;
    }

    private static Set<String> parameters(JsonNode path) {
        JsonNode schema = path.at("/post/requestBody/content/application~1json/schema");
        Set<String> needed = new TreeSet<>();
        schema.path("required").forEach(name -> needed.add(name.asText()));
        Set<String> parameters = new TreeSet<>();
        schema.path("properties").properties().forEach(parameter -> {
            String name = parameter.getKey();
            parameters.add(name + " " + parameter.getValue().path("type").asText());
            parameter.getValue().path("enum").forEach(value -> parameters.add(name + " = " + value.asText()));
            if (!needed.contains(name)) {
                parameters.add(name + " may be left out");
            }
        });
        return parameters;
    }

    /** Tags of log lines and reasons that the release documents, as far as the tree's sources know them. */
    private static void addWords(Forms forms, Path tree) throws IOException {
        StringBuilder sources = new StringBuilder();
        for (Path module : list(tree)) {
            Path main = module.resolve("src/main/java");
            if (Files.exists(main)) {
                try (Stream<Path> files = Files.walk(main)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        sources.append(Files.readString(file));
                    }
                }
            }
        }
        for (Path document : list(release.resolve("docs"))) {
            if (document.toString().endsWith(".md")) {
                all(WORD, document).map(word -> word.group(1)).filter(
                        word -> sources.indexOf(word) >= 0 || sources.indexOf(word.replace('-', '_')) >= 0)
                        .forEach(word -> forms.add("word " + word, Set.of()));
            }
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    /** Of the commands that the release has, as the tree's own tell them. */
    private static void addOptions(Forms forms, Path tree) throws Exception {
        Set<String> commands = new TreeSet<>(Set.of("starling", "load", "load stay", "load connects"));
        all(COMMAND, release.resolve("scripts/starling")).forEach(command -> commands.add(command.group(1)));
        for (String command : commands) {
            List<String> words = new ArrayList<>(List.of(command.split(" ")));
            words.set(0, tree.resolve("scripts").resolve(words.get(0)).toString());
            words.add("--help");
            Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
            String help = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.waitFor(), help);
            forms.add("scripts/" + command,
                    OPTION.matcher(help).results().map(MatchResult::group).collect(Collectors.toSet()));
        }
    }

    private static Stream<MatchResult> all(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file)).results();
    }
}
