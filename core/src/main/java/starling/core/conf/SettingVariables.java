package starling.core.conf;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import starling.core.conf.UnknownKey.Meaning;

/**
 * The settings in a process's environment: {@code STARLING_KEY} has a value, and {@code STARLING_KEY_FILE} names a file with one.
 * {@code scripts/starling} has the same rules.
 */
@NullMarked
public final class SettingVariables {
    static final SettingVariables NONE = new SettingVariables(Map.of(), path -> "");

    private static final String PREFIX = "STARLING_";
    static final String TOKEN = "STARLING_API_TOKEN";
    private static final String FILE = "_file";
    /** Those of our scripts and tests, and those that Kubernetes sets for a Service whose name begins with "starling". */
    private static final Pattern NO_SETTING = Pattern
            .compile(PREFIX + "(ACCESS_TOKEN|COMMAND|CONF|JAVA_OPTS|PID_FILE|WRITE"
                    + "|(.*_)?(SERVICE_HOST|SERVICE_PORT|PORT_\\d+_(TCP|UDP|SCTP))(_.*)?)");
    /** For a Service "starling-api" Kubernetes also sets STARLING_API_PORT, which only its value tells from the setting. */
    private static final Pattern SERVICE_LINK = Pattern.compile("\\w+_PORT=(tcp|udp|sctp)://.*");

    final List<Value> values = new ArrayList<>();
    /** These apply where neither a variable nor the configuration gives the key. */
    final List<Value> defaults = new ArrayList<>();
    final List<SettingProblem> problems = new ArrayList<>();
    final List<UnknownKey> unknown = new ArrayList<>();
    /** Whether {@code STARLING_API_TOKEN} is set, but does not configure the node. */
    final boolean ignoresToken;

    final ValueFiles files;

    /** @param fromFile such a value is treated as a secret, whatever its key */
    record Value(String key, String text, String variable, boolean fromFile) {}

    /** Reads the file that a variable or a setting names. */
    public interface ValueFiles {
        /** @throws IOException with the reason in a few words */
        String read(String path) throws IOException;
    }

    /** An empty variable counts as unset, because templates produce them for values that were left out. */
    public SettingVariables(Map<String, String> environment, ValueFiles files) {
        this.files = files;
        new TreeMap<>(environment).forEach((name, value) -> {
            if (name.startsWith(PREFIX) && !value.isBlank() && !NO_SETTING.matcher(name).matches()
                    && !SERVICE_LINK.matcher(name + "=" + value).matches()) {
                add(name, value.strip());
            }
        });
        // Shells export the token for commands, perhaps that of another node. Alone it does not configure this one.
        ignoresToken = (values.size() == 1
                || values.stream().anyMatch(value -> value.variable().equals(TOKEN + "_FILE")))
                && values.removeIf(value -> value.variable().equals(TOKEN));
    }

    /** Adds the defaults that a package has chosen for one installation. Other keys are refused, because the start script would not see them. */
    public void addDefaults(String file, String text) {
        text.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#")).forEach(line -> {
            String[] pair = line.split("\\s*=\\s*", 2);
            if (pair.length == 2 && pair[0].startsWith("default_") && SettingKeys.exists(pair[0])) {
                defaults.add(new Value(pair[0], pair[1], file + ": " + pair[0], false));
            } else {
                problems.add(new SettingProblem(0, file + ": " + ShownText.line(line),
                        "a key that begins with default_; put others into sora.conf"));
            }
        });
    }

    /** Whether there is nothing to apply or to report. */
    public boolean isEmpty() {
        return values.isEmpty() && problems.isEmpty() && unknown.isEmpty() && !ignoresToken;
    }

    static String nameOf(String key) {
        return PREFIX + key.toUpperCase(Locale.ROOT);
    }

    private void add(String name, String value) {
        String spelling = name.substring(PREFIX.length()).toLowerCase(Locale.ROOT);
        boolean fromFile = spelling.endsWith(FILE) && !SettingKeys.exists(spelling);
        String key = SettingKeys.nameOf(fromFile ? spelling.substring(0, spelling.length() - FILE.length()) : spelling);
        String path = value.startsWith("/") ? value : PlainValue.of(value);
        if (!SettingKeys.exists(key) && ForeignKeys.has(spelling)) {
            UnknownKey ofSora = ForeignKeys.explain(spelling, PlainValue.of(value).toLowerCase(Locale.ROOT), 0);
            unknown.add(new UnknownKey(ShownText.of(name), 0, ofSora.meaning(), ofSora.why()));
        } else if (!SettingKeys.exists(key) || !name.equals(nameOf(spelling))) {
            Optional<String> meant = fromFile
                    ? SimilarKey.to(key).map(near -> near.endsWith(FILE) ? near : near + FILE)
                    : Optional.empty();
            unknown.add(explain(ShownText.of(name), meant.or(() -> SimilarKey.to(spelling))));
        } else if (fromFile && !path.startsWith("/")) {
            // Not shown: it may be the secret itself.
            problems.add(new SettingProblem(0, name + ": not an absolute path", "a file with the value of " + key));
        } else {
            try {
                values.add(new Value(key, fromFile ? files.read(path).strip() : value, name, fromFile));
            } catch (IOException e) {
                problems.add(new SettingProblem(0, name + " = " + ShownText.of(value) + ": " + e.getMessage(),
                        "a readable file with the value of " + key));
            }
        }
    }

    /** The environment is shared with other programs, so a name that resembles no key is no reason for a warning. */
    private static UnknownKey explain(String name, Optional<String> meant) {
        return meant.map(key -> new UnknownKey(name, 0, Meaning.MISTYPED, "did you mean " + nameOf(key) + "?"))
                .orElseGet(() -> new UnknownKey(name, 0, Meaning.HARMLESS, "no key in docs/configuration.md"));
    }
}
