package starling.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import starling.browser.MatrixClient.Signaling;

/** The result of the client matrix, as the Markdown tables of docs/compatibility.md. */
record MatrixTable(List<MatrixCell> cells) {
    private static final Pattern TABLE = Pattern.compile("(?m)^\\| scenario \\|.*\n(\n?\\|.*\n)+");

    /** Compares the outcomes of a complete run with the docs. {@code STARLING_WRITE=1} writes them there, with the versions. */
    void compareWithDocs() throws IOException {
        boolean write = System.getenv("STARLING_WRITE") != null;
        if (!isComplete()) {
            assertFalse(write, "the table needs all engines and scenarios");
            return;
        }
        Path file = Directories.root().resolve("docs/compatibility.md");
        Matcher documented = TABLE.matcher(Files.readString(file));
        assertTrue(documented.find(), "no table of scenarios in " + file);
        if (write) {
            Files.writeString(file, documented.replaceFirst(Matcher.quoteReplacement(toString())));
        } else {
            assertEquals(withoutVersions(documented.group()), withoutVersions(toString()),
                    "run again with STARLING_WRITE=1");
        }
    }

    private static List<String> withoutVersions(String tables) {
        return tables.lines().filter(line -> !line.startsWith("| scenario |")).toList();
    }

    private boolean isComplete() {
        return cells.size() == Stream.of(Scenario.values()).flatMap(scenario -> Stream.of(Engine.values())
                .flatMap(engine -> Stream.of(Signaling.values())
                        .filter(signaling -> scenario.appliesTo.test(engine, signaling))))
                .count();
    }

    /** The model has its own table, because it shares no scenario with the real engines. */
    @Override
    public String toString() {
        return Stream.of(false, true)
                .map(model -> cells.stream().filter(cell -> (cell.process.engine() == Engine.MODEL) == model).toList())
                .filter(part -> !part.isEmpty()).map(part -> new MatrixTable(part).markdown())
                .collect(Collectors.joining("\n"));
    }

    private String markdown() {
        List<Engine.Running> engines = cells.stream().map(cell -> cell.process).distinct().toList();
        return row("scenario", engines.stream().map(Engine.Running::title)) + "|---".repeat(engines.size() + 1) + "|\n"
                + cells.stream().map(cell -> cell.scenario).distinct().sorted()
                        .map(scenario -> row(scenario.title,
                                engines.stream().map(engine -> outcomes(scenario, engine))))
                        .collect(Collectors.joining());
    }

    private static String row(String title, Stream<String> columns) {
        return columns.collect(Collectors.joining(" | ", "| " + title + " | ", " |\n"));
    }

    private String outcomes(Scenario scenario, Engine.Running engine) {
        return Stream.of(Signaling.values()).map(signaling -> cells.stream()
                .filter(cell -> cell.scenario == scenario && cell.process.equals(engine) && cell.signaling == signaling)
                .map(cell -> cell.outcome).findAny().orElse("–")).distinct().collect(Collectors.joining(" / "));
    }
}
