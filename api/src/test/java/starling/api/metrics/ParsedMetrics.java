package starling.api.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the text format of Prometheus as strictly as its specification allows, version 0.0.4. */
final class ParsedMetrics {
    private static final Pattern HELP = Pattern.compile("# HELP ([a-zA-Z_:][a-zA-Z0-9_:]*) ((?:[^\\\\]|\\\\[\\\\n])+)");
    private static final Pattern TYPE = Pattern.compile("# TYPE ([a-zA-Z_:][a-zA-Z0-9_:]*) (counter|gauge|histogram)");
    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z_:][a-zA-Z0-9_:]*)"
            + "(?:\\{([a-zA-Z_][a-zA-Z0-9_]*)=\"((?:[^\"\\\\]|\\\\[\\\\n\"])*)\"\\})? (\\S+)");

    private static final Set<String> HISTOGRAM = Set.of("_bucket", "_sum", "_count");

    private final Map<String, String> types = new LinkedHashMap<>();
    private final Map<String, String> meanings = new LinkedHashMap<>();
    private final Map<String, String> labels = new LinkedHashMap<>();
    private final Map<String, Double> samples = new LinkedHashMap<>();

    private ParsedMetrics() {}

    static ParsedMetrics of(String text) {
        if (!text.endsWith("\n")) {
            throw new IllegalArgumentException("the last line has no end");
        }
        ParsedMetrics parsed = new ParsedMetrics();
        String helped = "";
        String current = "";
        Set<String> parts = Set.of("");
        for (String line : text.split("\n")) {
            Matcher help = HELP.matcher(line);
            Matcher type = TYPE.matcher(line);
            Matcher sample = SAMPLE.matcher(line);
            if (help.matches()) {
                helped = help.group(1);
                parsed.meanings.put(helped, help.group(2));
            } else if (type.matches()) {
                current = type.group(1);
                check(helped.equals(current), line, "HELP before TYPE");
                check(parsed.types.put(current, type.group(2)) == null, line, "each metric once");
                check(current.endsWith("_total") == type.group(2).equals("counter"), line, "_total means counter");
                parts = type.group(2).equals("histogram") ? HISTOGRAM : Set.of("");
            } else {
                check(sample.matches(), line, "a sample");
                String metric = sample.group(1);
                check(metric.startsWith(current) && parts.contains(metric.substring(current.length())), line,
                        "samples behind their TYPE");
                double value = Double.parseDouble(sample.group(4));
                String name = sample.group(2) == null ? metric : metric + "{" + sample.group(3) + "}";
                check(parsed.samples.put(name, value) == null, line, "each sample once");
                if (sample.group(2) != null && metric.equals(current)) {
                    parsed.labels.put(current, "{" + sample.group(2) + "}");
                }
            }
        }
        return parsed;
    }

    private static void check(boolean good, String line, String expectation) {
        if (!good) {
            throw new IllegalArgumentException(line + " (expected: " + expectation + ")");
        }
    }

    /** A row of a Markdown table for each metric, by name. */
    Map<String, String> tableRows() {
        Map<String, String> rows = new LinkedHashMap<>();
        types.forEach((name, type) -> rows.put(name,
                "| `" + name + labels.getOrDefault(name, "") + "` | " + type + " | " + meanings.get(name) + " |\n"));
        return rows;
    }

    /** Of a histogram also those of its parts. */
    Set<String> names() {
        Set<String> names = new TreeSet<>(types.keySet());
        samples.keySet().forEach(sample -> names.add(sample.replaceFirst("\\{.*", "")));
        return names;
    }

    /** The value of {@code name}, or of {@code name{label value}}; fails if there is none. */
    double value(String name) {
        Double value = samples.get(name);
        if (value == null) {
            throw new IllegalArgumentException(name + ": missing in " + samples.keySet());
        }
        return value;
    }
}
