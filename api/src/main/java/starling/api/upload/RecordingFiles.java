package starling.api.upload;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import starling.api.archive.ArchiveNames;
import starling.core.json.JsonText;

/**
 * The finished files of one recording ({@code docs/recording.md}, "When a file is complete"). Whatever else lies there, links included, is neither
 * uploaded nor deleted.
 */
record RecordingFiles(Path archives, String id) {
    static final String LEDGERS = ".upload";
    /** Not .json, which other uploaders would take for a recording's. */
    static final String LEDGER_SUFFIX = ".jsonl";
    private static final String STAY = "(" + ArchiveNames.STAY + ")";
    private static final Pattern WHOLE = Pattern.compile("archive-" + STAY + "\\.json");
    private static final Pattern PART = Pattern.compile("split-archive-" + STAY + "_([0-9]{4,9})\\.json");
    private static final Pattern END = Pattern.compile("split-archive-end-" + STAY + "\\.json");
    /** The report of a recording with ten thousand connections. */
    private static final int MAX_JSON_BYTES = 8 << 20;

    Path directory() {
        return archives.resolve(id);
    }

    Path ledger() {
        return archives.resolve(LEDGERS).resolve(id + LEDGER_SUFFIX);
    }

    boolean isEmpty() throws IOException {
        return names(directory()).isEmpty();
    }

    /** In their order. */
    List<Item> items() throws IOException {
        // A list may lack what comes while it is made: a file that says that all before it is there counts if it was seen before.
        Set<String> before = names(directory());
        List<Item> items = new ArrayList<>();
        for (String name : names(directory())) {
            item(name).filter(item -> item.kind().hasMedia() || before.contains(name)).ifPresent(items::add);
        }
        items.sort(Comparator.comparing(Item::kind).thenComparingInt(Item::index).thenComparing(Item::stay));
        return items;
    }

    private Optional<Item> item(String name) throws IOException {
        Matcher part = PART.matcher(name);
        if (part.matches()) {
            return item(name, Item.Kind.PART, part.group(1), Integer.parseInt(part.group(2)));
        }
        Matcher whole = WHOLE.matcher(name);
        if (whole.matches()) {
            return item(name, Item.Kind.WHOLE, whole.group(1), 0);
        }
        Matcher end = END.matcher(name);
        if (end.matches()) {
            return item(name, Item.Kind.END, end.group(1), 0);
        }
        if (ArchiveNames.COMPOSED_METADATA.contains(name)) {
            return item(name, Item.Kind.COMPOSED, "", 0);
        }
        return name.equals(ArchiveNames.report(id)) ? item(name, Item.Kind.REPORT, "", 0) : Optional.empty();
    }

    private Optional<Item> item(String name, Item.Kind kind, String stay, int index) throws IOException {
        Path json = directory().resolve(name);
        Optional<Path> media = kind.hasMedia() ? Optional.of(media(json)) : Optional.empty();
        Optional<BasicFileAttributes> large = media.isEmpty() ? Optional.empty() : regular(media.get());
        return regular(json).map(small -> new Item(kind, stay, index, json, media.filter(path -> large.isPresent()),
                small.size() + large.map(BasicFileAttributes::size).orElse(0L),
                stamp(small) + large.map(file -> " " + stamp(file)).orElse("")));
    }

    /** Where somebody has converted it and there are two, the one that was recorded. */
    private static Path media(Path json) throws IOException {
        String name = json.getFileName().toString();
        Path webm = json.resolveSibling(name.replace(".json", ".webm"));
        Path mp4 = json.resolveSibling(name.replace(".json", ".mp4"));
        boolean isMp4 = regular(mp4).isPresent() && (regular(webm).isEmpty()
                || read(json).filter(text -> text.tree().path("filename").asText().endsWith(".mp4")).isPresent());
        return isMp4 ? mp4 : webm;
    }

    private static String stamp(BasicFileAttributes file) {
        return file.size() + "@" + file.lastModifiedTime().toMillis();
    }

    /** A disk that fails is not taken for one without the file: that would never be looked for again. */
    private static Optional<BasicFileAttributes> regular(Path path) throws IOException {
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS))
                    .filter(BasicFileAttributes::isRegularFile);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /**
     * What the recorders of this disk, living or dead, have in their work directories; empty: none has one for this recording. After a crash they
     * open a media file again that they have a note of, and write another report if they find none.
     */
    Optional<Set<String>> unfinished() throws IOException {
        Path all = archives.resolve(".unfinished");
        Optional<Set<String>> found = Optional.empty();
        for (String process : names(all)) {
            Path work = all.resolve(process).resolve(id);
            if (Files.isDirectory(work)) {
                Set<String> names = names(work);
                found.ifPresent(names::addAll);
                found = Optional.of(names);
            }
        }
        return found;
    }

    /** The object in a file; empty: there is none, or something else. */
    static Optional<JsonText> read(Path json) throws IOException {
        if (regular(json).isEmpty()) {
            return Optional.empty(); // a pipe would wait for ever
        }
        try (InputStream in = Files.newInputStream(json)) {
            return JsonText.parse(new String(in.readNBytes(MAX_JSON_BYTES), StandardCharsets.UTF_8))
                    .filter(JsonText::isObject);
        }
    }

    private static Set<String> names(Path directory) throws IOException {
        Set<String> names = new HashSet<>();
        eachName(directory, names::add);
        return names;
    }

    /** None if there is no such directory. */
    static void eachName(Path directory, Consumer<String> taker) throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
            all.forEach(path -> taker.accept(path.getFileName().toString()));
        } catch (NoSuchFileException | NotDirectoryException e) {
            // nothing was recorded yet, or all is deleted
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }
}
