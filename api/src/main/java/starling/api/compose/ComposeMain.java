package starling.api.compose;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import starling.api.archive.ArchiveNames;

/** {@code scripts/compose-recording}: makes one video of the files of a recording. */
public final class ComposeMain {
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final String STRICT = "--strict";
    private static final String AUDIO_ONLY = "--audio-only";

    private final PrintStream out;
    /** Media that the result lacks, one line each. */
    private final List<String> problems = new ArrayList<>();
    private int percent = -1;

    ComposeMain(PrintStream out) {
        this.out = out;
    }

    /** Arguments: the recording's directory and, if it is not to be in there, the result. */
    public static void main(String[] arguments) {
        int code = 0;
        try {
            new ComposeMain(System.out).run(List.of(arguments));
        } catch (IllegalArgumentException e) {
            System.err.println("compose-recording: " + e.getMessage());
            code = USAGE;
        } catch (IOException e) {
            System.err.println("compose-recording: " + e.getMessage());
            code = FAILED;
        }
        System.exit(code);
    }

    void run(List<String> commandLine) throws IOException {
        List<String> arguments = commandLine.stream()
                .filter(argument -> !argument.equals(STRICT) && !argument.equals(AUDIO_ONLY)).toList();
        if (arguments.isEmpty() || arguments.size() > 2) {
            throw new IllegalArgumentException(
                    arguments.size() + " arguments (expected: [--strict] [--audio-only] DIR [OUT.mp4|OUT.webm])");
        }
        Path directory = Path.of(arguments.get(0));
        boolean audioOnly = commandLine.contains(AUDIO_ONLY);
        Path result = arguments.size() == 2
                ? Path.of(arguments.get(1))
                : directory.resolve(audioOnly ? ArchiveNames.COMPOSED_AUDIO : ArchiveNames.COMPOSED);
        String suffix = result.toString().replaceAll(".*\\.", "");
        if (!Composition.FORMATS.containsKey(suffix)) {
            throw new IllegalArgumentException(result + ": not a video (expected: a name with .mp4 or .webm)");
        }
        String name = result.getFileName().toString();
        if (List.of(ArchiveNames.COMPOSED, ArchiveNames.COMPOSED_AUDIO).contains(name)
                && Files.exists(result.resolveSibling(ArchiveNames.metadataOf(name)))) {
            // The job may have had more inputs, and the uploader would replace its result in the bucket too.
            throw new IllegalArgumentException(result + " is the result of a job (expected: another name as OUT)");
        }
        Ffmpeg ffmpeg = new Ffmpeg(List.of(), () -> false);
        Composition composition = new Composition(directory, ffmpeg, true, this::report);
        if (commandLine.contains(STRICT) && !problems.isEmpty()) {
            throw new IOException(problems.size() + " problem(s) (expected with --strict: none); nothing was written:"
                    + problemLines());
        }
        // Whoever waits for the result finds all of it or nothing.
        try (WorkDirectory work = WorkDirectory.create(result.resolveSibling("composing-" + result.getFileName()))) {
            Files.move(composition.render(work.path(), suffix, !audioOnly, this::show), result,
                    StandardCopyOption.ATOMIC_MOVE);
        }
        composition.warnings().forEach(warning -> out.println("\rWarning: " + warning));
        if (!problems.isEmpty()) {
            out.println("\rIncomplete: " + composition.files() + " file(s) used, " + problems.size() + " problem(s):"
                    + problemLines() + "\nUse --strict to fail instead.");
        }
        out.println("\rWritten: " + result);
    }

    private String problemLines() {
        return problems.stream().map(problem -> "\n  " + problem).collect(Collectors.joining());
    }

    private void report(String problem) {
        problems.add(problem);
        out.println(problem);
    }

    private void show(int now) {
        if (now > percent) {
            percent = now;
            out.print("\r" + now + " %");
            out.flush();
        }
    }
}
