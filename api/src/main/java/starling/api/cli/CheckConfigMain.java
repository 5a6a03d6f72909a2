package starling.api.cli;

import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import starling.api.start.Environment;
import starling.api.start.JvmMemory;
import starling.api.start.StartException;
import starling.cluster.node.NodeAddressCheck;
import starling.core.conf.EffectiveSetting;
import starling.core.conf.InvalidSettingException;
import starling.core.conf.LoadedSettings;
import starling.core.conf.SettingProblem;
import starling.core.conf.SettingVariables;
import starling.core.conf.SettingWarnings;
import starling.core.conf.SettingsCheck;
import starling.core.conf.SettingsReader;
import starling.core.conf.UnknownKey;
import starling.core.settings.NodeSettings;
import starling.media.engine.SocketBuffers;

/** {@code scripts/starling check-config}: tells everything that is wrong with a configuration; starts and touches nothing. */
public final class CheckConfigMain {
    static final int GOOD = 0;
    static final int PROBLEMS = 1;
    static final int NOT_READ = 2;
    static final int DOUBTS = 3;

    static final String USAGE = """
            usage: starling check-config [--strict] [FILE]

            Checks a configuration (sora.conf) and the files that it names. Each error shows the line, key, value and
            what was expected. Warnings and ignored keys are listed too. An ignored key is a likely typo, an unsupported
            Sora feature, unknown, or harmless.

            STARLING_* variables apply as they do for a node. If all values are valid, those that are set are listed with the
            line or variable that they came from. Secrets are masked.

              FILE      default: the configuration that a node would use
              --strict  exit code 3 for warnings, and for ignored keys that are not harmless

            Exit codes: 0 no problem, 1 problems, 2 the file cannot be read or wrong arguments, 3 see --strict.
            """;

    private final PrintStream out;
    private final SettingVariables variables;

    CheckConfigMain(PrintStream out, Map<String, String> environment) {
        this.variables = Environment.variables(environment);
        this.out = out;
    }

    /** Arguments: one file, or none for a node without any; {@code --strict}. */
    public static void main(String[] arguments) {
        int code;
        try {
            code = new CheckConfigMain(System.out, System.getenv()).run(List.of(arguments));
        } catch (StartException | InvalidPathException e) {
            System.err.println("starling: " + StartException.of(e).getMessage());
            code = NOT_READ;
        }
        System.exit(code);
    }

    int run(List<String> arguments) throws StartException {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.print(USAGE);
            return GOOD;
        }
        List<String> files = new ArrayList<>(arguments);
        boolean strict = files.remove("--strict");
        for (String word : files) {
            if (word.startsWith("-") || !word.equals(files.get(0))) {
                throw new StartException("check-config: " + word + ": unknown argument (expected: --strict, one file)");
            }
        }
        if (files.isEmpty() && variables.isEmpty()) {
            out.println("no configuration file: every key has its default");
            return GOOD;
        }
        if (!files.isEmpty()) {
            Environment.addDefaults(Path.of(files.get(0)), variables);
        }
        return files.isEmpty()
                ? check("environment", "", strict)
                : check(files.get(0), Environment.read("check-config", Path.of(files.get(0))), strict);
    }

    private int check(String file, String text, boolean strict) {
        SettingsCheck check = SettingsReader.check(text, Environment::exists, variables);
        List<String> problems = new ArrayList<>(check.problems().stream().map(SettingProblem::text).toList());
        List<String> doubts = new ArrayList<>(
                check.doubts().stream().map(warning -> "warning: " + warning.text()).toList());
        boolean complete = problems.isEmpty();
        problems.addAll(NamedFilesCheck.problems(check.files()));
        doubts.addAll(NamedFilesCheck.warnings(check.files(), Instant.now()));
        if (complete) {
            LoadedSettings loaded = load(text);
            loaded.effective().stream().filter(EffectiveSetting::isGiven)
                    .forEach(given -> out
                            .println("  " + given.key() + " = " + given.value() + " (" + given.origin() + ")"));
            NodeSettings settings = loaded.settings();
            checkDirectory("log_dir", settings.logDir(), problems, doubts);
            checkDirectory("data_dir", settings.dataDir(), problems, doubts);
            Environment.directoryProblem("archive_dir", settings.recording().directory())
                    .ifPresent(problem -> doubts.add("warning: no recordings: " + problem));
            SettingWarnings.of(settings).forEach(warning -> doubts.add("warning: " + warning.text()));
            Environment.nodeNameWarning(settings, NodeAddressCheck.SYSTEM)
                    .ifPresent(warning -> doubts.add("warning: " + warning.text()));
            if (problems.isEmpty()) {
                out.println(file + ": memory on this machine: " + memory(settings.maxConnections()));
                SocketBuffers.granted().shortage()
                        .ifPresent(shortage -> out.println(file + ": buffers on this machine: " + shortage));
            }
        }
        check.unknownKeys().stream().filter(UnknownKey::matters).sorted(Comparator.comparing(UnknownKey::meaning))
                .map(UnknownKey::text).forEach(doubts::add);
        List<String> harmless = check.unknownKeys().stream().filter(key -> !key.matters()).map(UnknownKey::text)
                .toList();
        for (List<String> lines : List.of(problems, doubts, harmless)) {
            lines.forEach(line -> out.println(file + ": " + line));
        }
        out.println(file + ": problems: " + problems.size() + ", to look at: " + doubts.size() + ", harmless: "
                + harmless.size() + ", keys given: " + check.given());
        if (!problems.isEmpty()) {
            return PROBLEMS;
        }
        return strict && !doubts.isEmpty() ? DOUBTS : GOOD;
    }

    /** Who checks a file is often not the node's user, or on another machine: what only he may not do is no problem yet. */
    private static void checkDirectory(String key, String directory, List<String> problems, List<String> doubts) {
        Environment.directoryProblem(key, directory).ifPresent(problem -> {
            if (Environment.isForOthers(directory)) {
                doubts.add("warning: " + problem);
            } else {
                problems.add(problem);
            }
        });
    }

    private static String memory(int maxConnections) {
        JvmMemory.Machine machine = JvmMemory.Machine.current();
        return JvmMemory.text(JvmMemory.of(machine, maxConnections).heapMib(), machine, maxConnections);
    }

    private LoadedSettings load(String text) {
        try {
            return SettingsReader.read(text, "", Environment::exists, variables);
        } catch (InvalidSettingException e) {
            throw new IllegalStateException("a configuration without problems has one", e);
        }
    }
}
