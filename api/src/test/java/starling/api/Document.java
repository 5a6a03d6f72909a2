package starling.api;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the manual. */
record Document(Path file, String text) {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    /** What builds and running nodes leave, beside what is hidden. */
    private static final Set<String> NO_SOURCES = Set.of("target", "node_modules");
    private static final Set<Path> OF_NODES = Set.of(ROOT.resolve("log"), ROOT.resolve("data"),
            ROOT.resolve("archive"));
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```.*?^```|(?<=\\n\\n)(?: {4}[^\\n]*\\n)+");
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)|<img src=\"([^\"]+)\"");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    static Document read(Path file) throws IOException {
        return new Document(file, Files.readString(file));
    }

    static List<Document> all() throws IOException {
        List<Document> all = new ArrayList<>();
        for (Path file : sources()) {
            if (file.toString().endsWith(".md")
                    && (file.startsWith(ROOT.resolve("docs")) || ROOT.equals(file.getParent()))) {
                all.add(read(file));
            }
        }
        return all;
    }

    /** Every file of the project. */
    static List<Path> sources() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                String name = String.valueOf(directory.getFileName());
                boolean hidden = name.startsWith(".") && !name.equals(".ci") && !directory.equals(ROOT);
                return hidden || NO_SOURCES.contains(name) || OF_NODES.contains(directory)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    /** Commands and examples. */
    Stream<String> blocks() {
        return BLOCK.matcher(text).results().map(block -> block.group());
    }

    private String prose() {
        return BLOCK.matcher(text).replaceAll("");
    }

    Stream<String> quoted() {
        return QUOTED.matcher(prose()).results().map(quote -> quote.group(1).replaceAll("\\s+", " "));
    }

    /** Those within the project. */
    Stream<String> links() {
        return LINK.matcher(QUOTED.matcher(prose()).replaceAll("")).results()
                .map(link -> link.group(1) == null ? link.group(2) : link.group(1))
                .filter(link -> !link.contains("://"));
    }

    /** The file that a link leads to. */
    Path target(String link) {
        String name = link.replaceFirst("#.*", "");
        return name.isEmpty() ? file : file.resolveSibling(name).normalize();
    }

    /** As GitHub makes them of headings. */
    Stream<String> anchors() {
        return HEADING.matcher(prose()).results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'));
    }

    @Override
    public String toString() {
        return ROOT.relativize(file).toString();
    }
}
