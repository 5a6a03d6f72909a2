package starling.core.conf;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import starling.core.settings.SharedSetting;

/**
 * The grammar of {@code sora.conf}: {@code key = value} lines, whole-line comments, no sections ({@code docs/configuration.md}).
 * What the keys mean is {@link SettingsReader}'s business. It remembers every mistake, so that an operator is told all of them at
 * once.
 */
final class SoraConf {
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Set<SettingProblem> problems = new LinkedHashSet<>();
    private final Set<String> badKeys = new HashSet<>();
    private final List<SettingProblem> doubts = new ArrayList<>();
    private final Set<SettingWarning> warnings = new LinkedHashSet<>();
    private final int lines;
    private final SettingVariables variables;

    /** A value and the line it stands in, counted from 1, or the variable that gives it. */
    private record Entry(String value, int line, String variable, boolean masked) {
        Entry(String value, int line) {
            this(value, line, "", false);
        }

        String shown(String key) {
            return masked && !value.isEmpty() ? SharedSetting.MASK : ShownText.value(key, value);
        }
    }

    private SoraConf(int lines, SettingVariables variables) {
        this.variables = variables;
        this.lines = lines;
    }

    /** @param exists whether there is a file or directory of this name */
    static SoraConf parse(String text, Predicate<String> exists, SettingVariables variables) {
        List<String> lines = text.lines().toList();
        SoraConf conf = new SoraConf(lines.size(), variables);
        for (int i = 0; i < lines.size(); i++) {
            String line = PlainValue.strip(lines.get(i));
            if (!line.isEmpty() && line.charAt(0) != '#') {
                conf.add(lines.get(i), i + 1);
            }
        }
        conf.override();
        SettingKeys.all().forEach(key -> conf.settle(key, exists));
        SettingKeys.all().forEach(conf::find);
        return conf;
    }

    private void override() {
        problems.addAll(variables.problems);
        for (SettingVariables.Value value : variables.values) {
            Entry entry = new Entry(value.text(), 0, value.variable(), value.fromFile());
            Entry replaced = entries.put(value.key(), entry);
            if (replaced != null && replaced.line == 0) {
                problems.add(problem(value.key(), entry, "this or " + replaced.variable + ", not both"));
            }
        }
        variables.defaults.forEach(
                value -> entries.putIfAbsent(value.key(), new Entry(value.text(), 0, value.variable(), false)));
    }

    private void add(String line, int number) {
        int equals = line.indexOf('=');
        String key = equals < 0 ? "" : SettingKeys.nameOf(PlainValue.strip(line.substring(0, equals)));
        if (key.isEmpty()) {
            problems.add(new SettingProblem(number, ShownText.line(line.strip()), "key = value"));
            return;
        }
        Entry entry = new Entry(line.substring(equals + 1).strip(), number);
        Entry first = entries.putIfAbsent(key, entry);
        if (first != null) {
            problems.add(problem(key, entry, "each key once, it is in line " + first.line + " already"));
        }
    }

    /**
     * Decides what a value is that may have something around it. There are no comments behind values here and no quotation marks, so
     * what can be meant as it stands is; a path only if it leads somewhere.
     */
    private void settle(SettingKey<?> key, Predicate<String> exists) {
        Entry entry = entries.get(key.name());
        String plain = entry == null ? "" : PlainValue.of(entry.value);
        if (entry == null || entry.masked || plain.equals(entry.value)) {
            return;
        }
        boolean validPlain = key.type().parse(plain).isPresent();
        boolean validWhole = key.type().parse(entry.value).isPresent();
        if (validPlain && (!validWhole || (key.type().path() && !exists.test(entry.value)))) {
            entries.put(key.name(), new Entry(plain, entry.line, entry.variable, false));
        } else if (validWhole && (validPlain || (plain.isEmpty() && entry.line == 0))) {
            doubts.add(new SettingProblem(entry.line, shown(key.name(), entry) + ": is taken whole",
                    "the value alone, without quotation marks, and comments in lines of their own"));
        }
    }

    /** The value of a key, its default (also in place of a bad value, which is remembered), or empty if it has neither. */
    <T> Optional<T> find(SettingKey<T> key) {
        Entry entry = entries.get(key.name());
        if (entry != null) {
            Optional<T> value = key.type().parse(entry.value);
            if (value.isPresent()) {
                return value;
            }
            String detail = key.type().invalidEntry(entry.value).filter(any -> !entry.masked)
                    .map(invalid -> ": the entry " + ShownText.of(invalid) + " is invalid").orElse("");
            problems.add(new SettingProblem(entry.line, shown(key.name(), entry) + detail, key.type().expectation()));
            badKeys.add(key.name());
        }
        return key.standard().isEmpty() ? Optional.empty() : key.type().parse(key.standard());
    }

    /** The value of a key that has a default or must be given. */
    <T> T get(SettingKey<T> key) throws InvalidSettingException {
        Optional<T> value = find(key);
        if (value.isEmpty()) {
            require(key);
            throw new InvalidSettingException(problems());
        }
        return value.get();
    }

    /** Remembers which of these keys are missing. */
    void require(SettingKey<?>... keys) {
        for (SettingKey<?> key : keys) {
            if (!entries.containsKey(key.name()) && key.standard().isEmpty()) {
                String where = variables.values.isEmpty()
                        ? " in " + lines + " lines"
                        : ", and " + SettingVariables.nameOf(key.name()) + " is not set";
                problems.add(new SettingProblem(0, key.name() + ": missing" + where, key.type().expectation()));
            }
        }
    }

    /**
     * A complaint about a value that fits its type but not the rest of the configuration. It is remembered, unless the value
     * of one of these keys is bad already.
     *
     * @param others the keys it contradicts
     */
    InvalidSettingException contradiction(SettingKey<?> key, String expectation, SettingKey<?>... others) {
        boolean known = badKeys.contains(key.name());
        for (SettingKey<?> other : others) {
            known |= badKeys.contains(other.name());
        }
        if (!known) {
            Entry entry = entries.get(key.name());
            problems.add(problem(key.name(), entry == null ? new Entry(key.standard(), 0) : entry, expectation));
        }
        return new InvalidSettingException(problems());
    }

    /** Remembers that the given value of a key is not used, although the node can start. */
    void warn(String tag, SettingKey<?> key, String problem, String expectation) {
        Entry entry = entries.getOrDefault(key.name(), new Entry(key.standard(), 0));
        warnings.add(new SettingWarning(tag,
                new SettingProblem(entry.line, shown(key.name(), entry) + ": " + problem, expectation).text()));
    }

    String readFile(String path) throws IOException {
        return variables.files.read(path);
    }

    /** Every mistake found so far, by line; those in no line at the end. */
    List<SettingProblem> problems() {
        List<SettingProblem> sorted = new ArrayList<>(problems);
        sorted.sort(Comparator.comparingInt(p -> p.line() == 0 ? Integer.MAX_VALUE : p.line()));
        return sorted;
    }

    /** Values that may not do what was meant. */
    List<SettingWarning> doubts() {
        Stream<SettingWarning> whole = doubts.stream().sorted(Comparator.comparingInt(SettingProblem::line))
                .map(doubt -> new SettingWarning("SETTING-TAKEN-WHOLE", doubt.text()));
        SettingWarning open = new SettingWarning("API-OPEN",
                SettingVariables.TOKEN
                        + " alone is only the token that commands send, so the API is open to all who reach api_port"
                        + " (expected: api_token in sora.conf, or " + SettingVariables.TOKEN + "_FILE)");
        return Stream
                .concat(Stream.concat(whole, warnings.stream()),
                        Stream.of(open).filter(any -> variables.ignoresToken && !gives(SettingKeys.API_TOKEN)))
                .toList();
    }

    List<UnknownKey> unknownKeys() {
        Stream<UnknownKey> inFile = entries.entrySet().stream().filter(e -> !SettingKeys.exists(e.getKey()))
                .map(e -> ForeignKeys.explain(e.getKey(),
                        PlainValue.of(e.getValue().value).toLowerCase(Locale.ROOT), e.getValue().line));
        List<UnknownKey> ignored = new ArrayList<>(variables.unknown);
        if (variables.ignoresToken && gives(SettingKeys.API_TOKEN)) {
            ignored.add(new UnknownKey(SettingVariables.TOKEN, 0, UnknownKey.Meaning.HARMLESS,
                    "only commands send it; " + SettingVariables.TOKEN + "_FILE sets the node's api_token"));
        }
        return Stream.concat(inFile, ignored.stream()).toList();
    }

    /** Those that the configuration names, whatever else is wrong with it. */
    List<NamedFile> files() {
        return entries.entrySet().stream().filter(e -> SettingKeys.namesFile(e.getKey()))
                .filter(e -> !badKeys.contains(e.getKey()))
                .map(e -> new NamedFile(e.getKey(), e.getValue().value, e.getValue().line)).toList();
    }

    List<EffectiveSetting> effective() {
        return SettingKeys.all().stream().map(key -> {
            Entry entry = entries.getOrDefault(key.name(), new Entry(key.standard(), 0));
            return new EffectiveSetting(key.name(), entry.shown(key.name()), entry.line, entry.variable);
        }).toList();
    }

    /** Of the keys that all nodes of a cluster must agree on. */
    List<SharedSetting> shared() {
        return SettingKeys.all().stream().filter(key -> key.agreement() != Agreement.NONE)
                .map(key -> shared(key, find(key))).toList();
    }

    private static SharedSetting shared(SettingKey<?> key, Optional<?> value) {
        return key.agreement() == Agreement.ALL_OR_NONE
                ? new SharedSetting(key.name(), value.isPresent() ? "set" : "not set", false)
                : new SharedSetting(key.name(), value.map(SoraConf::sharedText).orElse(""), key.type().secret());
    }

    private static String sharedText(Object value) {
        if (value instanceof Duration time) {
            return time.toMillis() % 1000 == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
        }
        return value.toString();
    }

    boolean gives(SettingKey<?> key) {
        return entries.containsKey(key.name());
    }

    /** How many of the keys that exist have a value. */
    int given() {
        return (int) entries.keySet().stream().filter(SettingKeys::exists).count();
    }

    private static SettingProblem problem(String key, Entry entry, String expectation) {
        return new SettingProblem(entry.line, shown(key, entry), expectation);
    }

    private static String shown(String key, Entry entry) {
        return (entry.variable.isEmpty() ? ShownText.of(key) : entry.variable) + " = " + entry.shown(key);
    }
}
