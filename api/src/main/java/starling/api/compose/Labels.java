package starling.api.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import starling.core.text.TerminalText;

/** Draws names on tiles. Clients choose their names, so FFmpeg reads each from a file, without expansion, and never from a filter expression. */
@NullMarked
final class Labels {
    private static final int MAX_CHARACTERS = 40;
    /** Needs no escaping between quotation marks. */
    private static final Pattern FONT_PATH = Pattern.compile("/[^':\\\\]+");

    private final Ffmpeg ffmpeg;
    private final Path work;
    private final boolean supported;
    /** The options of drawtext for each name; empty if it cannot be drawn. */
    private final Map<String, String> options = new HashMap<>();
    private final Set<String> problems = new TreeSet<>();

    Labels(Ffmpeg ffmpeg, Path work) throws IOException {
        this.ffmpeg = ffmpeg;
        this.work = work;
        supported = lines("ffmpeg", "-v", "error", "-h", "filter=drawtext").contains("Filter drawtext");
    }

    Set<String> problems() {
        return problems;
    }

    /** Returns what follows the tile's other filters. FFmpeg must run in the work directory. */
    String filter(Scene.Tile tile) throws IOException {
        String name = TerminalText.line(tile.source().name()).codePoints().limit(MAX_CHARACTERS)
                .mapToObj(Character::toString).collect(Collectors.joining());
        if (!options.containsKey(name)) {
            options.put(name, name.isBlank() ? "" : prepare(name, "label-" + options.size()));
        }
        String drawn = options.getOrDefault(name, "");
        int size = Math.max(12, Math.min(24, tile.height() / 14));
        return drawn.isEmpty()
                ? ""
                : ",drawtext=" + drawn + ":expansion=none:fontcolor=white:box=1:boxcolor=black@0.6:fontsize=" + size
                        + ":boxborderw=" + size / 4 + ":x=" + size / 2 + ":y=h-th-" + size / 2;
    }

    /** The filter takes one font and has no fallback, so fontconfig picks the best one for these characters. */
    private String prepare(String name, String file) throws IOException {
        String pattern = ":charset=" + name.codePoints().distinct().mapToObj(Integer::toHexString)
                .collect(Collectors.joining(" "));
        List<String> fonts = supported ? fonts("fc-match", "sans-serif" + pattern) : List.of();
        if (fonts.isEmpty()) {
            problems.add("names are not drawn (expected: FFmpeg with drawtext, fontconfig and a font)");
            return "";
        }
        if (fonts("fc-list", pattern).isEmpty()) {
            problems.add("no font has all characters of a name (for Japanese, install fonts-ipaexfont-gothic)");
        }
        Files.writeString(work.resolve(file + ".txt"), name);
        return "textfile=" + file + ".txt:fontfile='" + fonts.get(0) + "'";
    }

    private List<String> fonts(String program, String pattern) {
        try {
            return lines(program, "-f", "%{file}\\n", pattern).stream().filter(FONT_PATH.asMatchPredicate()).toList();
        } catch (IOException e) {
            return List.of(); // fontconfig is not installed
        }
    }

    private List<String> lines(String... command) throws IOException {
        List<String> lines = new ArrayList<>();
        ffmpeg.run(List.of(command), work, lines::add);
        return lines;
    }
}
