package starling.api.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import starling.api.archive.RecordingDirectory;
import starling.core.text.TerminalText;

/** {@code scripts/compose-recording}: makes one video of the files of a recording. */
public final class ComposeMain {
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final String STRICT = "--strict";
    /** FFmpeg opens them all at once. */
    private static final int MAX_FILES = 300;
    /** How the result is stored, by its suffix. */
    private static final Map<String, List<String>> FORMATS = Map.of("mp4",
            List.of("-c:v", "libx264", "-preset", "veryfast", "-crf", "23", "-pix_fmt", "yuv420p", "-c:a", "aac",
                    "-b:a", "128k", "-movflags", "+faststart"),
            "webm", List.of("-c:v", "libvpx-vp9", "-deadline", "realtime", "-cpu-used", "8", "-row-mt", "1", "-crf",
                    "33", "-b:v", "0", "-c:a", "libopus", "-b:a", "96k"));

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
        List<String> arguments = commandLine.stream().filter(argument -> !argument.equals(STRICT)).toList();
        if (arguments.isEmpty() || arguments.size() > 2) {
            throw new IllegalArgumentException(
                    arguments.size() + " arguments (expected: [--strict] DIR [OUT.mp4|OUT.webm])");
        }
        Path directory = Path.of(arguments.get(0));
        Path result = arguments.size() == 2 ? Path.of(arguments.get(1)) : directory.resolve("composed.mp4");
        String suffix = result.toString().replaceAll(".*\\.", "");
        if (!FORMATS.containsKey(suffix)) {
            throw new IllegalArgumentException(result + ": not a video (expected: a name with .mp4 or .webm)");
        }
        List<Clip> clips = clips(directory);
        if (commandLine.contains(STRICT) && !problems.isEmpty()) {
            out.println();
            throw new IOException(problems.size() + " problem(s) (expected with --strict: none); nothing was written:"
                    + problemLines());
        }
        Composition composition = Composition.of(clips);
        List<String> command = new ArrayList<>(composition.arguments());
        command.addAll(FORMATS.get(suffix));
        // Whoever waits for the result finds all of it or nothing.
        Path writing = result.resolveSibling("composing-" + result.getFileName());
        try {
            Ffmpeg.write(command, writing, seconds -> show(seconds, composition.endSeconds()));
            Files.move(writing, result, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(writing);
        }
        if (!problems.isEmpty()) {
            out.println("\rIncomplete: " + clips.size() + " file(s) used, " + problems.size() + " problem(s):"
                    + problemLines() + "\nUse --strict to fail instead.");
        }
        out.println("\rWritten: " + result);
    }

    private String problemLines() {
        return problems.stream().map(problem -> "\n  " + problem).collect(Collectors.joining());
    }

    private void report(String problem) {
        String line = TerminalText.line(problem);
        problems.add(line);
        out.println(line);
    }

    private void show(double seconds, double of) {
        int now = (int) Math.min(99, 100 * seconds / of);
        if (now > percent) {
            percent = now;
            out.print("\r" + now + " %");
            out.flush();
        }
    }

    private List<Clip> clips(Path directory) throws IOException {
        RecordingDirectory recording = RecordingDirectory.at(directory);
        List<ObjectNode> files = wanted(recording.files(Integer.MAX_VALUE));
        recording.missingMedia(files).forEach(this::report);
        if (files.isEmpty()) {
            throw new IOException(
                    directory + ": no recording (expected: a directory with archive-*.webm or .mp4 and their .json)");
        }
        if (files.size() > MAX_FILES) {
            throw new IOException(
                    directory + ": " + files.size() + " files (expected: at most " + MAX_FILES + " at once)");
        }
        List<Clip> clips = new ArrayList<>();
        TimeLine line = new TimeLine();
        for (ObjectNode file : files) {
            Path path = directory.resolve(file.path("filename").asText());
            out.print("\rreading " + (clips.size() + 1) + " of " + files.size());
            out.flush();
            double begin = line.beginSeconds(file);
            try {
                clips.add(new Clip(path, file.path("connection_id").asText(), begin, Ffmpeg.look(path)));
            } catch (IOException e) {
                out.print("\r");
                report(path + " is left out: " + e.getMessage());
            }
        }
        if (clips.isEmpty()) {
            throw new IOException(directory + ": nothing in it can be played");
        }
        out.print("\r" + " ".repeat(40));
        return clips;
    }

    /** One file of the whole for each connection and node or, where there is none, its parts. */
    private List<ObjectNode> wanted(List<ObjectNode> files) {
        files.stream().filter(file -> !file.has("filename")).forEach(file -> report(who(file)
                + " is left out: the file lies on " + file.path("node_name").asText()
                + " (copy it into the directory)"));
        files.stream().filter(file -> !file.has("connection_id")).map(file -> file.path("filename").asText())
                .filter(name -> name.contains("archive-")).forEach(name -> report(name
                        + " is left out: its .json is missing or unreadable (copy it into the directory)"));
        List<ObjectNode> media = files.stream().filter(file -> file.has("connection_id") && file.has("filename"))
                .toList();
        Set<String> whole = media.stream().filter(RecordingDirectory::isWhole).map(RecordingDirectory::stay)
                .collect(Collectors.toSet());
        return media.stream()
                .filter(file -> RecordingDirectory.isWhole(file) || !whole.contains(RecordingDirectory.stay(file)))
                .toList();
    }

    private static String who(ObjectNode file) {
        String id = file.path("client_id").asText();
        String name = file.path("name").asText(id);
        return name.equals(id) ? id : name + " (" + id + ")";
    }
}
